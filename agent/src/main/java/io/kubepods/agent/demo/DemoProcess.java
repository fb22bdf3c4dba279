package io.kubepods.agent.demo;

import java.util.Map;

/**
 * A simulated process.
 *
 * @param namespacePid its pid inside the container; 0 for a process of the node
 */
record DemoProcess(String name, int pid, int namespacePid, int parentPid, int threads, int oomScoreAdj) {

    static final int MAX_OPEN_FILES = 1_024;

    /** Returns the content of the files in /proc/PID that the agent reads. See Documentation/filesystems/proc.rst. */
    Map<String, String> files(DemoCgroup cgroup) {
        long rss = cgroup.get("memory.stat anon") / cgroup.processes.size() + cgroup.get("memory.stat file_mapped");
        String status =
                """
                Name:\t%s
                PPid:\t%d
                NSpid:\t%d%s
                VmRSS:\t%d kB
                Threads:\t%d
                """.formatted(name, parentPid, pid, namespacePid == 0 ? "" : "\t" + namespacePid, rss >> 10, threads);

        return Map.of(
                "oom_score",
                oomScore(rss) + "\n",
                "oom_score_adj",
                oomScoreAdj + "\n",
                "status",
                status,
                "limits",
                "Max open files  " + MAX_OPEN_FILES + "  524288  files\n",
                "fd",
                " ".repeat(cgroup.openFiles)); // a directory in Linux, whose size is the number of open files
    }

    /** Returns the oom_score, from 0 to about 2000, as fs/proc/base.c computes it. The RSS is in bytes. */
    private long oomScore(long rss) {
        return (1000 + oomScoreAdj + rss * 1000 / DemoHost.MEMORY_BYTES) * 2 / 3;
    }
}
