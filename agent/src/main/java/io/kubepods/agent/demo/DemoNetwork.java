package io.kubepods.agent.demo;

import java.util.Map;

/** The simulated network of a pod or of the node: eth0, and connections with steady traffic. */
final class DemoNetwork {
    private static final int REQUEST_BYTES = 640;
    private static final int RESPONSE_BYTES = 2_900;
    private static final int REQUESTS_PER_RETRANSMISSION = 400;
    /** A program that is throttled longer than this in a period does not accept all connections. */
    private static final int SLOW_USEC = 60_000;

    private final int requestsPerPeriod;
    private long requests;
    private long refused;

    DemoNetwork(int requestsPerPeriod) {
        this.requestsPerPeriod = requestsPerPeriod;
    }

    /** Simulates one period of the CPU quota, in which the pod was throttled for this long. */
    void advance(long stalledUsec) {
        requests += requestsPerPeriod;
        boolean refusesConnection = stalledUsec > SLOW_USEC && requests % 50 == 0;
        refused += refusesConnection ? 1 : 0;
    }

    /** Returns the content of the files in /proc/PID/net that the agent reads. See net/core/net-procfs.c and net/ipv4/proc.c. */
    Map<String, String> files() {
        long packets = 4 * requests;
        return Map.of(
                "dev",
                "  eth0: %d %d 0 0 0 0 0 0 %d %d 0 0 0 0 0 0\n"
                        .formatted(requests * REQUEST_BYTES, packets, requests * RESPONSE_BYTES, packets),
                "snmp",
                "Tcp: InSegs OutSegs RetransSegs\nTcp: %d %d %d\n"
                        .formatted(packets, packets, requests / REQUESTS_PER_RETRANSMISSION),
                "netstat",
                "TcpExt: ListenOverflows ListenDrops TCPSynRetrans\nTcpExt: %d %d 0\n".formatted(refused, refused),
                "sockstat",
                "TCP: inuse %d orphan 0 tw %d alloc 0 mem 0\nUDP: inuse 0 mem 0\n"
                        .formatted(2 + requestsPerPeriod, 20 * requestsPerPeriod),
                "sockstat6",
                "TCP6: inuse 1\nUDP6: inuse 0\n");
    }
}
