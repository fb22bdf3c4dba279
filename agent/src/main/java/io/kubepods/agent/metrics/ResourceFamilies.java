package io.kubepods.agent.metrics;

import io.kubepods.agent.metrics.exposition.Families;
import io.kubepods.agent.metrics.exposition.Family;
import io.kubepods.agent.metrics.exposition.MetricUnits;
import io.kubepods.agent.metrics.exposition.Scrape;
import io.kubepods.agent.metrics.exposition.Table;
import io.kubepods.linux.cgroup.CgroupFile;
import io.kubepods.measure.node.ContainerState;
import io.kubepods.measure.node.NodeModel;
import io.kubepods.measure.node.PodState;
import io.kubepods.model.kubelet.PodSpec;
import io.kubepods.model.kubelet.Quantities;
import io.kubepods.model.kubelet.Workload;
import io.prometheus.metrics.model.snapshots.Labels;
import java.lang.ref.SoftReference;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The requests and limits of each container. A container that does not run has no cgroup, but the node still reserves its request. So its series
 * have the values of its spec, and sums do not change during a crash loop.
 *
 * <p>An init container that is not a sidecar has no request, because it never runs beside the others.
 *
 * <pre>
 * kubepods_container_cpu_request_cores{container="api",namespace="shop",pod="order-api-0",…} 0.25
 * kubepods_container_memory_limit_bytes{container="api",namespace="shop",pod="order-api-0",…} 2.68435456E8
 * </pre>
 */
final class ResourceFamilies {
    private static final String ABOUT_REQUESTS = " as granted by the kubelet. A stopped container has a series too."
            + " No series without a request, or for an init container that is not a sidecar.";
    private static final String ABOUT_LIMITS =
            " A stopped container has the limit of its spec. No series if only the pod has a limit.";

    static final List<Family<Row>> ALL = new Families<Row>()
            .add("kubepods_container_cpu_request_cores", row -> MetricUnits.cores(row.requests()))
            .help("CPU request of the container" + ABOUT_REQUESTS)
            .add("kubepods_container_cpu_limit_cores", Row::cpuLimit)
            .help("CPU limit of the container: quota divided by period (cpu.max)." + ABOUT_LIMITS)
            .amount(
                    "kubepods_container_memory_request_bytes",
                    row -> row.requests().memoryBytes())
            .help("Memory request of the container" + ABOUT_REQUESTS)
            .add("kubepods_container_memory_limit_bytes", Row::memoryLimit)
            .help("Memory limit of the container (memory.max)." + ABOUT_LIMITS)
            .toList();

    private record Name(String namespace, String pod, Workload workload, String container) {
        Name(PodState pod, String container) {
            this(pod.namespace(), pod.name(), pod.workload(), container);
        }

        Labels labels() {
            return PodLabels.of(namespace, pod, workload, container);
        }
    }

    /** One container. If it has no cgroup, {@code running} is null, and {@code limits} are those to export. */
    record Row(
            Name name,
            Quantities requests,
            Quantities limits,
            @Nullable Running running) {
        double cpuLimit() {
            if (running == null) {
                return MetricUnits.cores(limits);
            }
            return running.hasPodsCpuLimit
                    ? Double.NaN
                    : running.container.cpuMax().cores();
        }

        double memoryLimit() {
            if (running == null) {
                return MetricUnits.of(limits.memoryBytes());
            }
            return running.hasPodsMemoryLimit
                    ? Double.NaN
                    : MetricUnits.limit(running.container.limit(CgroupFile.MEMORY_MAX));
        }
    }

    /** A container with a cgroup. A flag is true if that limit is not the container's own, and so gets no series. */
    private record Running(ContainerState container, boolean hasPodsCpuLimit, boolean hasPodsMemoryLimit) {}

    /** The rows of one pod, which are valid while the pod has this revision. */
    private record PodRows(int revision, List<Row> rows) {}

    private record Rows(List<PodState> shownPods, Map<PodState, PodRows> byPod, List<Row> all) {}

    private final Table<Row> table;

    /** The rows of the last scrape. Held softly, because the containers may be deleted before the next scrape. */
    private SoftReference<Rows> cachedRows = new SoftReference<>(null);

    ResourceFamilies(MetricSettings settings) {
        table = settings.table(ALL, row -> row.name.labels(), Row::name);
    }

    @SuppressWarnings("ReferenceEquality") // the model makes a new list if any pod or container has changed
    void collect(NodeModel model, Scrape scrape) {
        if (!table.isWanted(scrape)) {
            return;
        }
        Rows rows = cachedRows.get();
        if (rows == null || rows.shownPods != model.shownPods()) {
            rows = allRows(model, rows == null ? Map.of() : rows.byPod);
            cachedRows = new SoftReference<>(rows);
        }
        table.collect(rows.all, scrape);
    }

    /**
     * Returns the rows of all pods, and reuses those of unchanged pods. If two pods have one name, the table takes the
     * later row, which is the newer pod's.
     */
    private static Rows allRows(NodeModel model, Map<PodState, PodRows> previous) {
        Map<PodState, PodRows> byPod = new HashMap<>();
        List<Row> all = new ArrayList<>();
        for (PodState pod : model.pods()) {
            PodRows cached = previous.get(pod);
            PodRows rows = cached != null && cached.revision == pod.revision()
                    ? cached
                    : new PodRows(pod.revision(), rowsOf(pod, model.shownContainersOf(pod)));
            byPod.put(pod, rows);
            all.addAll(rows.rows);
        }
        return new Rows(model.shownPods(), byPod, all);
    }

    /** Returns the rows of a pod's containers: from the cgroup for a running one, and from the spec for the others. */
    private static List<Row> rowsOf(PodState pod, List<ContainerState> running) {
        PodSpec spec = pod.spec();
        Map<String, Row> rows = new HashMap<>();
        if (pod.isShown() && spec.isKnown()) {
            // Stopped containers have no limit while an init container runs, or a sum would count both.
            // The same holds while a container has no name, because it may be one of the stopped ones.
            boolean omitsStoppedLimits =
                    running.stream().anyMatch(each -> !each.isNamed() || spec.runsOnce(each.name()));
            spec.allContainers()
                    .filter(each -> !spec.runsOnce(each.name()))
                    .forEach(each -> rows.put(
                            each.name(),
                            new Row(
                                    new Name(pod, each.name()),
                                    each.requests(),
                                    omitsStoppedLimits ? Quantities.NONE : each.limits(),
                                    /* running= */ null)));
        }
        for (ContainerState container : running) {
            String name = container.name();
            Row fromSpec = rows.get(name);
            Running state = new Running(container, spec.inheritsCpuLimit(name), !spec.hasOwnMemoryLimit(name));
            rows.put(
                    name,
                    new Row(
                            new Name(pod, name),
                            fromSpec == null ? Quantities.NONE : fromSpec.requests,
                            Quantities.NONE,
                            state));
        }
        return List.copyOf(rows.values());
    }
}
