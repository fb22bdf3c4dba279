package io.kubepods.linux.procfs;

import io.kubepods.linux.cgroup.Value;
import io.kubepods.linux.kernel.Recheck;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The counters of a pod's network namespace, which its containers share. {@link NetworkReader} fills them. A counter is
 * {@link Value#ABSENT} if it is unknown, or if the kernel does not handle the pod's connections.
 */
public final class NetworkNamespace {
    /** A pod has one interface, or a few with Multus. Its processes may create any number. */
    private static final int MAX_INTERFACES = 64;

    /**
     * The interval between reads of the connections' counters: every fourth scrape, if there are four in a minute. For
     * a pod, the kernel needs about 45 µs, as much as for a tenth of everything else (250 pods, two CPUs, Linux 6.18).
     */
    private static final long CONNECTIONS_INTERVAL_NANOS = 55_000_000_000L;

    // The positions of the counters in tcp, listening and sockets below.
    private static final int IN_SEGS = 0;
    private static final int OUT_SEGS = 1;
    private static final int RETRANS_SEGS = 2;
    private static final int LISTEN_OVERFLOWS = 0;
    private static final int LISTEN_DROPS = 1;
    private static final int SYN_RETRANS = 2;
    static final int TCP_SOCKETS = 0;
    static final int UDP_SOCKETS = 1;
    static final int TIME_WAIT = 2;

    final NetDev devices = new NetDev(MAX_INTERFACES);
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

    /** A process in this namespace, through which its files are read; null if none was found. */
    @Nullable
    InitProcess member;

    /** The pod's first process at the time when {@link #member} was searched. */
    @Nullable
    InitProcess foundFor;

    final Recheck search = new Recheck(0);

    /** Returns the interfaces. The list is replaced only if an interface was added or removed. */
    public List<NetDev.Interface> interfaces() {
        return devices.interfaces();
    }

    /** Returns the number of TCP segments sent, without retransmitted ones. */
    public long sentSegments() {
        return absentIfUnused(tcp.get(OUT_SEGS));
    }

    public long retransmittedSegments() {
        return absentIfUnused(tcp.get(RETRANS_SEGS));
    }

    /** Returns the retransmitted segments without attempts to connect, which also repeat if no host answers. */
    public long retransmittedInConnections() {
        long attempts = listening.get(SYN_RETRANS);
        return attempts == Value.ABSENT ? Value.ABSENT : absentIfUnused(Math.max(0, tcp.get(RETRANS_SEGS) - attempts));
    }

    /**
     * Attempts to connect that were dropped because the program did not accept connections fast enough. Clients repeat them, so that one
     * connection may count several times.
     */
    public long listenOverflows() {
        return absentIfUnused(listening.get(LISTEN_OVERFLOWS));
    }

    /** True if an overflow is known to have happened within this time before the last read. */
    public boolean hasOverflowedWithin(Duration time) {
        return overflowedAfter != Value.ABSENT && connectionsReadAt - overflowedAfter <= time.toNanos();
    }

    /** Attempts to connect that were dropped for any reason, overflows included. */
    public long listenDrops() {
        return absentIfUnused(listening.get(LISTEN_DROPS));
    }

    /** Open TCP sockets, without connections in TIME_WAIT. */
    public long tcpSockets() {
        return absentIfUnused(socketCount(TCP_SOCKETS));
    }

    public long timeWaitSockets() {
        return absentIfUnused(sockets.get(TIME_WAIT));
    }

    public long udpSockets() {
        return absentIfUnused(socketCount(UDP_SOCKETS));
    }

    /** The sockets of both versions of IP. */
    private long socketCount(int protocol) {
        long ofIpv4 = sockets.get(protocol);
        long ofIpv6 = sockets6.get(protocol);
        return ofIpv4 == Value.ABSENT || ofIpv6 == Value.ABSENT ? Value.ABSENT : ofIpv4 + ofIpv6;
    }

    /**
     * Returns the value, or {@link Value#ABSENT} if the kernel has seen no socket and no TCP segment of the pod. gVisor
     * and Kata have their own TCP, so the kernel's counters stay 0 and say nothing about such a pod.
     */
    private long absentIfUnused(long value) {
        boolean hasSegments = tcp.get(IN_SEGS) > 0 || tcp.get(OUT_SEGS) > 0;
        boolean isUsed = hasSegments || socketCount(TCP_SOCKETS) > 0 || socketCount(UDP_SOCKETS) > 0;
        return isUsed ? value : Value.ABSENT;
    }

    /** Returns true if the connections' counters were read through this process, and are not due yet. */
    boolean areConnectionsKnown(InitProcess process, long now) {
        return connectionsOf == process && now - connectionsDueAt < 0;
    }

    /** Records a successful read of the connections' counters: schedules the next, and notes new overflows. */
    void connectionsWereRead(InitProcess process, long now) {
        // The first delay depends on the pid, so that the pods take turns.
        long delayNanos = connectionsOf == process
                ? CONNECTIONS_INTERVAL_NANOS
                : CONNECTIONS_INTERVAL_NANOS / 64 * (process.pid() % 64);
        connectionsOf = process;
        connectionsDueAt = now + delayNanos;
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
