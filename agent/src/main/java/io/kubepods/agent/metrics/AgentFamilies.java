package io.kubepods.agent.metrics;

import io.kubepods.agent.metrics.exposition.Families;
import io.kubepods.linux.cgroup.CgroupFile;
import io.kubepods.linux.cgroup.CgroupReader;
import io.kubepods.sampler.Status;
import java.util.Objects;

/** The families about the agent's own work: the cgroups that it has found, and the files that it reads. */
final class AgentFamilies {
    private AgentFamilies() {}

    static Families<Status> all(Profile profile) {
        Families<Status> all = new Families<>();
        all.add("kubepods_agent_cgroups", Status::cgroups).help("Known cgroups, inside and outside of kubepods.");
        all.add("kubepods_agent_kubepods_trees", Status::kubepodsTrees)
                .help("Root cgroups of kubelets. 0 until a kubelet has created one.");
        all.add("kubepods_agent_cgroups_unknown", Status::unknownCgroups)
                .help("Directories below kubepods whose names are not recognised.");
        all.add("kubepods_agent_cgroups_unnamed", Status::unnamedContainers)
                .help("Containers exported under their id, because neither the API nor the pods file has named them"
                        + " yet.");
        all.add("kubepods_agent_capped_pods", Status::cappedPods)
                .help("Pods with more than 256 cgroups directly below their own. The oldest 256 are exported.");
        if (profile.has("kubepods_container_oom_rank")) { // otherwise the processes are not read
            all.add("kubepods_agent_capped_containers", Status::cappedContainers)
                    .help(
                            "Containers with too many processes or cgroups to read them all. Their OOM rank considers only"
                                    + " the first ones found.");
        }
        all.add("kubepods_agent_containers_left_out", Status::containersLeftOut)
                .help("Containers that do not fit into the heap. Only their pods' values include them. Increase -Xmx"
                        + " and the memory limit.");
        all.add("kubepods_agent_pods_qos_mismatched", Status::podsQosMismatched)
                .help("Pods whose cgroup belongs to another QoS class than their status says.");
        all.add("kubepods_agent_open_files", Status::openFiles).help("Open descriptors of interface files.");
        all.add("kubepods_agent_open_files_limit", Status::openFilesLimit)
                .help("Maximum number of interface files kept open. The others are opened for each read.");
        all.add("kubepods_agent_open_directories", Status::openDirectories)
                .help("Open descriptors of cgroup directories.");
        all.add("kubepods_agent_watched_directories", Status::watchedDirectories)
                .help("Cgroup directories watched with inotify. The others are read in every tick.");
        all.add("kubepods_agent_hidden", "by")
                .help("1 if the agent's own namespace of this kind hides the node's pods or processes.")
                .with("cgroup_namespace", status -> status.hiddenByCgroupNamespace() ? 1 : 0)
                .with("pid_namespace", status -> status.hiddenByPidNamespace() ? 1 : 0);
        all.add("kubepods_agent_psi_up", status -> status.hasPressure() ? 1 : 0)
                .help(
                        "1 if the kernel has pressure files (PSI). Without them, waits for CPUs and memory are not measured.");
        all.add("kubepods_agent_reads_total", "file").help("Reads of an interface file, over all cgroups.");
        for (CgroupFile file : CgroupFile.values()) {
            all.with(file.fileName(), status -> readTotals(status, file).reads());
        }
        all.add("kubepods_agent_read_seconds_total", "file")
                .help("Time the kernel took to open and read an interface file, over all cgroups.");
        for (CgroupFile file : CgroupFile.values()) {
            all.with(file.fileName(), status -> readTotals(status, file).nanos() / 1e9);
        }
        all.add("kubepods_agent_unknown_keys", "file")
                .help("Highest number of keys in one interface file that this version does not know.");
        for (CgroupFile file : CgroupFile.values()) {
            if (file.hasKeys()) {
                all.with(file.fileName(), status -> readTotals(status, file).unknownKeys());
            }
        }
        return all;
    }

    private static CgroupReader.Totals readTotals(Status status, CgroupFile file) {
        return Objects.requireNonNull(status.files().get(file));
    }
}
