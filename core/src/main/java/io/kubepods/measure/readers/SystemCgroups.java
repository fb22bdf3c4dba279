package io.kubepods.measure.readers;

import io.kubepods.linux.cgroup.Cgroup;
import io.kubepods.linux.cgroup.CgroupFile;
import io.kubepods.linux.cgroup.CgroupName;
import io.kubepods.linux.cgroup.CgroupReader;
import io.kubepods.linux.cgroup.CpuStat;
import io.kubepods.linux.cgroup.FlatKeyed;
import io.kubepods.linux.kernel.KernelFile;
import io.kubepods.linux.kernel.Recheck;
import io.kubepods.linux.kernel.ValueReader;
import io.kubepods.linux.procfs.InitProcessReader;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Selects the cgroups outside of the kubepods trees to export: the top level, such as {@code /system.slice}, and the services of the kubelet and
 * the container runtime. The kubelet exports its own cgroup, whatever its name, and those in its settings runtimeCgroups and systemCgroups.
 */
final class SystemCgroups {
    /** The most cgroups that are exported. A privileged pod can create any number. */
    private static final int MAX_SELECTED = 32;

    /** The kubelet gives this to its own process (KubeletOOMScoreAdj of pkg/kubelet/qos/policy.go), also as a part of another program. */
    private static final int KUBELET_OOM_SCORE_ADJ = -999;

    /** The number of services with the most CPU time that are exported in place of a kubelet that is not found. */
    private static final int MAX_KUBELET_CANDIDATES = 4;

    private static final Pattern USUAL_KUBELET =
            Pattern.compile("/[^/]+/(kubelet|k3s|k3s-agent|rke2-server|rke2-agent)(\\.service)?");
    private static final Pattern USUAL_RUNTIME =
            Pattern.compile("/[^/]+/(containerd|crio|docker|cri-docker|runtime)(\\.service)?");
    private static final KernelFile.Name CPU_STAT = new KernelFile.Name(CgroupFile.CPU_STAT.fileName());

    /** The role of a cgroup, in the order of preference for the export. */
    private enum Kind {
        KUBELET,
        RUNTIME,
        TOP_LEVEL,
        OTHER
    }

    private static final class Service {
        final Cgroup cgroup;
        final Kind kindByName;
        final Recheck recheck;
        private Kind kind;
        private int reads;
        private boolean isEmpty;
        private long cpuMicros;

        Service(Cgroup cgroup) {
            this.cgroup = cgroup;
            kindByName = kindOf(cgroup.path());
            kind = kindByName;
            recheck = new Recheck(cgroup.id());
        }
    }

    private final ValueReader values;
    private final CgroupReader cgroups;
    private final InitProcessReader processes;
    private final FlatKeyed<CpuStat> cpuStat = new FlatKeyed<>(new FlatKeyed.Keys<>(CpuStat.class));
    private final Map<Cgroup, Service> all = new LinkedHashMap<>();
    private List<Cgroup> selected = List.of();

    SystemCgroups(ValueReader values, CgroupReader cgroups, InitProcessReader processes) {
        this.values = values;
        this.cgroups = cgroups;
        this.processes = processes;
    }

    private static Kind kindOf(String path) {
        if (path.lastIndexOf('/') == 0) {
            return Kind.TOP_LEVEL;
        }
        if (USUAL_KUBELET.matcher(path).matches()) {
            return Kind.KUBELET;
        }
        return USUAL_RUNTIME.matcher(path).matches() ? Kind.RUNTIME : Kind.OTHER;
    }

    void add(Cgroup cgroup) {
        if (cgroup.role() == CgroupName.Role.OUTSIDE && !cgroup.path().endsWith(".mount")) {
            all.put(cgroup, new Service(cgroup));
        }
    }

    void remove(Cgroup cgroup) {
        all.remove(cgroup);
    }

    /** Returns the cgroups to export. The list is the same object until the selection changes. */
    List<Cgroup> select(long now) {
        boolean hasKubelet = false;
        for (Service service : all.values()) {
            // A new service may not have started its kubelet yet.
            if (service.recheck.isDue(service.reads < 2 ? Recheck.MINUTE : Recheck.FIVE_MINUTES, now)) {
                classify(service, now);
            }
            hasKubelet |= service.kind == Kind.KUBELET && !service.isEmpty;
        }
        Stream<Service> known = all.values().stream()
                .filter(each -> each.kind != Kind.OTHER && !containsKubepods(each.cgroup))
                .sorted(Comparator.comparing((Service each) -> each.isEmpty).thenComparing(each -> each.kind));
        Set<Cgroup> chosen = Stream.concat(hasKubelet ? Stream.empty() : busiest(), known)
                .limit(MAX_SELECTED)
                .map(each -> each.cgroup)
                .collect(Collectors.toSet());
        if (chosen.size() != selected.size() || !chosen.containsAll(selected)) {
            selected = all.keySet().stream().filter(chosen::contains).toList();
        }
        return selected;
    }

    /** Updates the service's kind, and reads its CPU time if it may be an unrecognised kubelet. */
    private void classify(Service service, long now) {
        Cgroup cgroup = service.cgroup;
        service.reads++;
        service.isEmpty = cgroups.isEmpty(cgroup.directory());
        service.kind = service.kindByName;
        service.cpuMicros = 0;
        if (service.isEmpty || service.kindByName == Kind.KUBELET || service.kindByName == Kind.RUNTIME) {
            return;
        }
        if (processes.hasProcessWith(KUBELET_OOM_SCORE_ADJ, cgroup, now)) {
            service.kind = Kind.KUBELET;
        } else if (service.kindByName == Kind.OTHER && cgroup.children().isEmpty()) {
            values.read(new KernelFile(cgroup.directory(), CPU_STAT, KernelFile.Use.RARELY), cpuStat, now);
            service.cpuMicros = cpuStat.get(CpuStat.USAGE_USEC);
        }
    }

    /** Returns the unrecognised services with the most CPU time, because one of them may be the kubelet. */
    private Stream<Service> busiest() {
        return all.values().stream()
                .filter(each -> each.cpuMicros > 0)
                .sorted(Comparator.comparingLong(each -> -each.cpuMicros))
                .limit(MAX_KUBELET_CANDIDATES);
    }

    /** True for the kubelet's cgroup root, whose values include the pods'. */
    private static boolean containsKubepods(Cgroup cgroup) {
        return cgroup.children().stream().anyMatch(child -> child.role() == CgroupName.Role.KUBEPODS);
    }
}
