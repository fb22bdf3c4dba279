package io.kubepods.agent.metrics;

import io.kubepods.PlainNode;
import java.io.IOException;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

/** Writes the counters of cgroups and networks. In a second, periods rise by 10, and all others by at most 1 in the unit of their metric. */
final class RisingFiles {
    private final PlainNode node;
    private final Random random;
    private final boolean isNewKernel;
    private final Map<String, Integer> ages = new HashMap<>();
    private final Map<String, Integer> pids = new HashMap<>();

    RisingFiles(PlainNode node, Random random, boolean isNewKernel) throws IOException {
        this.node = node;
        this.random = random;
        this.isNewKernel = isNewKernel;
        node.network(1, "dev", "");
        Files.writeString(node.procfs.resolve("partitions"), "major minor  #blocks  name\n\n 8 0 1000 sda\n");
    }

    /** Adds a second to the containers, and to the cgroups above them. */
    void advance(List<String> containers) {
        containers.stream()
                .flatMap(each -> PlainNode.upwards(each).stream())
                .distinct()
                .forEach(cgroup -> write(cgroup, containers.contains(cgroup)));
        containers.forEach(this::writeNetwork);
    }

    private void write(String cgroup, boolean isContainer) {
        int age = ages.merge(cgroup, 1, Integer::sum);
        // A container counts less throttled time than its pod.
        write(
                cgroup,
                "cpu.stat",
                "usage_usec #000000,user_usec #000000,system_usec #000000,nr_periods #0,nr_throttled #0,nr_bursts #,burst_usec #000000,throttled_usec "
                        + age * (isContainer ? 800_000L : 1_000_000L));
        if (isNewKernel) {
            write(cgroup, "cpu.stat.local", "throttled_usec #000000");
        }
        for (String resource : List.of("cpu", "memory", "io")) {
            write(
                    cgroup,
                    resource + ".pressure",
                    "some avg10=0.00 avg60=0.00 avg300=0.00 total=#000000,full avg10=0.00 avg60=0.00 avg300=0.00 total=#000000");
        }
        write(
                cgroup,
                "memory.stat",
                "workingset_refault_anon #,workingset_refault_file #,pgscan #,pgsteal #,pgfault #,pgmajfault "
                        + (age / 2 + random.nextInt(1 + age % 2)));
        write(cgroup, "memory.swap.events", "high #,max #,fail #");
        write(cgroup, "io.stat", "8:0 rbytes=# wbytes=# rios=# wios=# dbytes=0 dios=0");
    }

    private void write(String cgroup, String file, String lines) {
        node.write(cgroup, file, text(cgroup, lines));
    }

    /** A # stands for the cgroup's age, and a comma ends a line. */
    private String text(String cgroup, String lines) {
        return lines.replace("#", String.valueOf(ages.get(cgroup))).replace(',', '\n') + "\n";
    }

    private void writeNetwork(String container) {
        int pid = pids.getOrDefault(container, 100 + pids.size());
        if (pids.put(container, pid) == null) {
            node.init(container, pid, "server");
        }
        String pod = container.substring(0, container.lastIndexOf('/'));
        node.network(pid, "dev", text(pod, "Inter-|, face |,  eth0:" + " #".repeat(16)));
        node.network(pid, "snmp", text(pod, "Tcp: CurrEstab OutSegs RetransSegs,Tcp: 1 # #"));
        node.network(pid, "netstat", text(pod, "TcpExt: ListenOverflows ListenDrops,TcpExt: # #"));
    }
}
