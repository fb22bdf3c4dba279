package io.kubepods.agent.server.http;

import io.netty.channel.Channel;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The sender of a request, as far as the server's limits distinguish senders. Only the connection counts, because headers can be forged.
 *
 * @param isScrape true if the request asks for metrics
 */
record Client(InetAddress address, boolean isScrape) {
    private static final InetAddress UNKNOWN = new InetSocketAddress(0).getAddress();

    /** The loopback addresses. Not all of 127.0.0.0/8: Istio's sidecar forwards other pods' requests from 127.0.0.6. */
    private static final Set<String> LOOPBACK = Set.of("127.0.0.1", "0:0:0:0:0:0:0:1");

    static InetAddress addressOf(Channel channel) {
        return channel.remoteAddress() instanceof InetSocketAddress peer ? peer.getAddress() : UNKNOWN;
    }

    /** True for 127.0.0.1 and ::1. The port forwarding of containerd and CRI-O connects to localhost, inside the pod. */
    static boolean isLoopback(@Nullable SocketAddress endpoint) {
        return endpoint instanceof InetSocketAddress socket
                && LOOPBACK.contains(socket.getAddress().getHostAddress().replaceFirst("%.*", ""));
    }

    /** Finds the address with the most of these connections, and returns its first one. In a tie, the earlier wins. */
    static Optional<Channel> firstOfBusiest(List<Channel> channels) {
        Map<InetAddress, Long> counts =
                channels.stream().collect(Collectors.groupingBy(Client::addressOf, Collectors.counting()));
        Function<Channel, Long> count = channel -> counts.getOrDefault(addressOf(channel), 0L);
        return channels.stream().reduce((first, next) -> count.apply(next) > count.apply(first) ? next : first);
    }
}
