package io.kubepods.linux.procfs;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The listening sockets in /proc/PID/net/tcp and tcp6 (Documentation/networking/proc_net_tcp.rst). They come before all connections.
 *
 * <pre>
 *   sl  local_address rem_address   st …
 *    0: 0100007F:1F90 00000000:0000 0A …
 * </pre>
 */
final class TcpListeners {
    /** With more listeners, the list may be incomplete: one read returns a page, which holds 22 lines of tcp6. */
    static final int MOST = 20;

    private static final Pattern LISTENER =
            Pattern.compile("(?m)^ *\\d+: (\\p{XDigit}{8}|\\p{XDigit}{32}):(\\p{XDigit}{4}) \\S+ 0A ");

    private TcpListeners() {}

    /** Returns addresses such as 127.0.0.1:8080, with * for all addresses. */
    static List<String> parse(byte[] text, int length) {
        return LISTENER.matcher(new String(text, 0, length, ISO_8859_1))
                .results()
                .map(each -> host(each.group(1)) + ":" + Integer.parseInt(each.group(2), 16))
                .toList();
    }

    /** Formats an address, such as 0100007F as 127.0.0.1. The kernel prints each 32 bits in the machine's order. */
    private static String host(String hex) {
        ByteBuffer bytes = ByteBuffer.allocate(hex.length() / 2).order(ByteOrder.nativeOrder());
        for (int i = 0; i < hex.length(); i += 8) {
            bytes.putInt(Integer.parseUnsignedInt(hex, i, i + 8, 16));
        }
        String digits =
                HexFormat.of().formatHex(bytes.array()).replaceFirst("^0{20}ffff", ""); // IPv4 on a socket for IPv6
        if (digits.matches("0+")) {
            return "*";
        }
        if (digits.length() == 8) {
            return IntStream.of(0, 2, 4, 6)
                    .mapToObj(i -> String.valueOf(Integer.parseInt(digits, i, i + 2, 16)))
                    .collect(Collectors.joining("."));
        }
        return digits.matches("0+1") ? "[::1]" : "[" + digits.replaceAll("(.{4})(?!$)", "$1:") + "]";
    }
}
