package io.kubepods.sampler;

import io.kubepods.linux.cgroup.CgroupRoot;
import io.kubepods.linux.cgroup.CgroupTree;
import io.kubepods.linux.procfs.InitProcessReader;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects if the agent runs in its own cgroup or pid namespace and therefore cannot see the node. Logs each problem once.
 *
 * <p>Used by the thread that holds the sampler's lock.
 */
final class NamespaceCheck {
    private static final Logger log = LoggerFactory.getLogger(NamespaceCheck.class);

    private final CgroupTree tree;
    private final InitProcessReader processes;
    private final boolean isInCgroupNamespace;
    private boolean loggedCgroupsHidden;
    private boolean loggedProcessesHidden;
    private boolean loggedNoPods;

    NamespaceCheck(Path cgroupfs, CgroupTree tree, InitProcessReader processes) {
        this.tree = tree;
        this.processes = processes;
        isInCgroupNamespace = CgroupRoot.isNamespaced(cgroupfs);
    }

    /** Returns true if the agent is in a cgroup namespace without pods. The namespace of a kind node has all pods. */
    boolean areCgroupsHidden() {
        return isInCgroupNamespace && tree.kubepodsTrees() == 0;
    }

    void logProblems() {
        if (areCgroupsHidden() && !loggedCgroupsHidden) {
            loggedCgroupsHidden = true;
            log.warn(
                    "{} is the root of a cgroup namespace without pods, so the agent sees only its own cgroups."
                            + " Mount the node's /sys/fs/cgroup into the agent's pod with a hostPath volume.",
                    tree.root().directory());
        }
        if (tree.kubepodsTrees() == 0 && !isInCgroupNamespace && !loggedNoPods) {
            loggedNoPods = true;
            log.info(
                    "There are no pod cgroups below {} yet. The kubelet has not created any.",
                    tree.root().directory());
        }
        if (processes.areHidden() && !loggedProcessesHidden) {
            loggedProcessesHidden = true;
            log.warn("The agent runs in its own pid namespace and cannot see the containers' processes, so"
                    + " oom_score_adj and oom_score are not available. Set hostPID: true in the agent's pod"
                    + " spec.");
        }
    }
}
