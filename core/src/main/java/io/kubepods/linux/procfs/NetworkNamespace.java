package io.kubepods.linux.procfs;

import io.kubepods.linux.cgroup.Value;
import io.kubepods.linux.kernel.Recheck;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The counters of a pod's network namespace, which its containers share, as {@link NetworkReader} read them last.
 */
public final class NetworkNamespace {
    /** A pod has one interface, or a few with Multus. Its processes may create any number. */
    private static final int MOST_INTERFACES = 64;

    /**
     * The counters of connections are read again after so long: in every fourth scrape, if there are four in a minute. For a pod, the kernel
     * needs about 45 µs, as much as for a tenth of everything else (250 pods, two CPUs, Linux 6.18).
     */
    private static final long CONNECTIONS_AGAIN_NANOS = 55_000_000_000L;

    private static final int IN_SEGS = 0;
    private static final int OUT_SEGS = 1;
    private static final int RETRANS_SEGS = 2;
    private static final int LISTEN_OVERFLOWS = 0;
    private static final int LISTEN_DROPS = 1;
    private static final int SYN_RETRANS = 2;
    static final int TCP_SOCKETS = 0;
    static final int UDP_SOCKETS = 1;
    static final int TIME_WAIT = 2;

    final NetDev devices = new NetDev(MOST_INTERFACES);
    final ProtocolCounters tcp = new ProtocolCounters("Tcp", "InSegs", "OutSegs", "RetransSegs");
    final ProtocolCounters listening =
            new ProtocolCounters("TcpExt", "ListenOverflows", "ListenDrops", "TCPSynRetrans");
    /**
     * /proc/PID/net/sockstat and sockstat6 (net/ipv4/proc.c and net/ipv6/proc.c, Linux 6.12). Only {@code inuse} and {@code tw} belong to the
     * namespace; the other numbers are the whole machine's.
     */
    final LabelledNumbers sockets = new LabelledNumbers("TCP: inuse #", "UDP: inuse #", "TCP: inuse # orphan # tw #");

    final LabelledNumbers sockets6 = new LabelledNumbers("TCP6: inuse #", "UDP6: inuse #");

    /** The process whose connections were read last; null if they must be read in any case. */
    private @Nullable InitProcess connectionsOf;

    private long connectionsDueAt;
    private long connectionsReadAt;
    private long lastOverflows = Value.ABSENT;

    /** The time of the read before the one in which the overflows last rose; {@link Value#ABSENT} if none has shown a rise. */
    private long overflowedAfter = Value.ABSENT;

    /** A process in this namespace, and the pod's first process when it was found. */
    @Nullable
    InitProcess member;

    @Nullable
    InitProcess foundFor;

    final Recheck search = new Recheck(0);

    /** A new list if there is another interface, or one less. */
    public List<NetDev.Interface> interfaces() {
        return devices.interfaces();
    }

    /** TCP segments sent, without retransmitted ones; {@link Value#ABSENT} if the kernel does not handle the pod's connections. */
    public long sentSegments() {
        return ifUsed(tcp.get(OUT_SEGS));
    }

    public long retransmittedSegments() {
        return ifUsed(tcp.get(RETRANS_SEGS));
    }

    /** Like {@link #retransmittedSegments}, without attempts to connect: those are also repeated if nothing has this address. */
    public long retransmittedInConnections() {
        long attempts = listening.get(SYN_RETRANS);
        return attempts == Value.ABSENT ? Value.ABSENT : ifUsed(Math.max(0, tcp.get(RETRANS_SEGS) - attempts));
    }

    /**
     * Attempts to connect that were dropped because the program did not accept connections fast enough. Clients repeat them, so that one
     * connection may count several times.
     */
    public long listenOverflows() {
        return ifUsed(listening.get(LISTEN_OVERFLOWS));
    }

    /** True if an overflow is known to have happened within this time before the last read. */
    public boolean hasOverflowedWithin(Duration time) {
        return overflowedAfter != Value.ABSENT && connectionsReadAt - overflowedAfter <= time.toNanos();
    }

    /** Attempts to connect that were dropped for any reason, overflows included. */
    public long listenDrops() {
        return ifUsed(listening.get(LISTEN_DROPS));
    }

    /** Open TCP sockets, without connections in TIME_WAIT. */
    public long tcpSockets() {
        return ifUsed(sockets(TCP_SOCKETS));
    }

    public long timeWaitSockets() {
        return ifUsed(sockets.get(TIME_WAIT));
    }

    public long udpSockets() {
        return ifUsed(sockets(UDP_SOCKETS));
    }

    /** The sockets of both versions of IP. */
    private long sockets(int protocol) {
        long ofIpv4 = sockets.get(protocol);
        long ofIpv6 = sockets6.get(protocol);
        return ofIpv4 == Value.ABSENT || ofIpv6 == Value.ABSENT ? Value.ABSENT : ofIpv4 + ofIpv6;
    }

    /**
     * gVisor and Kata have their own TCP. Then the kernel's counters stay 0, which says nothing about the pod. The same applies to a pod
     * that has no socket and never had a connection.
     */
    private long ifUsed(long value) {
        boolean isUsed =
                tcp.get(IN_SEGS) > 0 || tcp.get(OUT_SEGS) > 0 || sockets(TCP_SOCKETS) > 0 || sockets(UDP_SOCKETS) > 0;
        return isUsed ? value : Value.ABSENT;
    }

    /** True if the counters of connections are this process's and recent enough. */
    boolean areConnectionsKnown(InitProcess process, long now) {
        return connectionsOf == process && now - connectionsDueAt < 0;
    }

    /** Call after they were read without an error. */
    void connectionsWereRead(InitProcess process, long now) {
        // The first time by the process's number, so that the pods take turns.
        long delay = connectionsOf == process
                ? CONNECTIONS_AGAIN_NANOS
                : CONNECTIONS_AGAIN_NANOS / 64 * (process.pid() % 64);
        connectionsOf = process;
        connectionsDueAt = now + delay;
        long overflows = listening.get(LISTEN_OVERFLOWS);
        if (lastOverflows != Value.ABSENT && overflows > lastOverflows) {
            overflowedAfter = connectionsReadAt;
        }
        lastOverflows = overflows;
        connectionsReadAt = now;
    }

    void clearConnections() {
        connectionsOf = null;
        tcp.clear();
        listening.clear();
        sockets.clear();
        sockets6.clear();
    }
}
