package io.kubepods.alert;

import io.kubepods.diagnosis.Acceptance;
import io.kubepods.diagnosis.Alert;
import io.kubepods.diagnosis.Course;
import io.kubepods.diagnosis.checks.host.CpuHog;
import io.kubepods.diagnosis.checks.host.MemoryHog;
import io.kubepods.diagnosis.checks.memory.NodeMemoryShort;
import io.kubepods.linux.cgroup.CgroupSample;
import io.kubepods.linux.cgroup.MemoryStat;
import io.kubepods.measure.needs.Resource;
import io.kubepods.measure.node.Consumption;
import io.kubepods.measure.node.ContainerState;
import io.kubepods.measure.node.NodeMemory;
import io.kubepods.measure.node.NodeModel;
import io.kubepods.measure.node.PodState;
import io.kubepods.model.kubelet.Pod;
import io.kubepods.model.kubelet.PodResources;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Joins the harms of the pods that wait for one resource of their node into one harm, which names the cause. */
public final class CrowdedNode {
    public static final String LOW_REQUESTS = "low_requests";

    /** A culprit's use above its requests is at least this share of all use. */
    private static final double LEAST_SHARE = 0.1;

    /** A system service has no request, so all of its use is an excess. */
    private static final double LEAST_SHARE_OF_SERVICE = 0.25;

    /** A suspect with this share of another one's excess is about as much to blame. */
    private static final double ALIKE = 0.5;

    /** A workload that waits is only a victim if another one uses so many times as much. A limit would starve it. */
    private static final double MUCH_MORE = 1.5;

    /** A log shipper or an exporter uses less, and no client waits for it. */
    private static final double IDLE_CORES = 0.02;

    private final NodeModel model;
    private final Resource resource;
    private final Alert alert;

    /** It stays the culprit while another suspect is only slightly worse, because a new culprit is a new alert. */
    private String lastCulprit = "";

    private record Victim(Harm.Lasting harm, PodState state, Pod pod) {}

    public CrowdedNode(NodeModel model, Resource resource) {
        this.model = model;
        this.resource = resource;
        alert = resource == Resource.CPU ? Alert.NODE_CPU_CONTENTION : Alert.NODE_MEMORY_STALL;
    }

    /** Replaces the victims' harms for the node's alert by one harm, or by none. */
    public void join(List<Harm> harms) {
        List<Victim> victims =
                harms.stream().flatMap(this::victim).filter(this::matters).toList();
        harms.removeIf(harm -> harm.trigger().alert() == alert);
        if (victims.isEmpty()) {
            return;
        }
        List<Consumption> uses = resource == Resource.CPU ? model.cpuUsers.all(model.shownContainers()) : memoryUses();
        double total = uses.stream()
                .mapToDouble(each -> each.presence() * each.amount())
                .sum();
        double ofStarts = Suspect.all(uses.stream().filter(CrowdedNode::isStartOfServer), resource).stream()
                .mapToDouble(each -> Math.max(0, each.excess()))
                .sum();
        Suspect culprit = culprit(uses, victims, total, ofStarts);
        lastCulprit = culprit == null ? "" : culprit.name();
        if (culprit == null) {
            boolean isRollout = ofStarts > LEAST_SHARE * total;
            if (!isRollout) {
                harms.add(harm(victims, null));
            }
            return;
        }
        List<Victim> others = victims.stream()
                .filter(victim -> !culprit.includes(victim.pod.namespace(), victim.pod.workload()))
                .toList();
        if (!others.isEmpty()) {
            harms.add(harm(others, isAccepted(culprit) ? null : culprit));
            String problem = others.get(0).harm.labels().problem();
            harms.removeIf(harm -> !harm.podUid().isEmpty()
                    && harm.labels().problem().equals(problem)
                    && culprit.includes(harm.labels().namespace(), harm.labels().workload()));
        }
    }

    private Stream<Victim> victim(Harm harm) {
        PodState state = harm.trigger().alert() == alert ? model.findPod(harm.podUid()) : null;
        Pod pod = state == null ? null : state.pod();
        return state != null && pod != null && harm instanceof Harm.Lasting lasting
                ? Stream.of(new Victim(lasting, state, pod))
                : Stream.empty();
    }

    private boolean matters(Victim victim) {
        boolean isIdleDaemon = victim.pod.workload().kind().equals("DaemonSet") && cores(victim) < IDLE_CORES;
        return resource == Resource.MEMORY
                || model.thresholds.of(victim.pod).isOwnDelay()
                || !(victim.pod.runsToCompletion() || isIdleDaemon);
    }

    private double cores(Victim victim) {
        return model.shownContainersOf(victim.state).stream()
                .mapToDouble(each -> each.history().coresLastMinute())
                .filter(Double::isFinite)
                .sum();
    }

    /** Most programs are busy while they start. For a Job, that time may be its whole work. */
    private static boolean isStartOfServer(Consumption use) {
        return use.isStart() && use.pod() != null && !use.pod().workload().runsToCompletion();
    }

    private @Nullable Suspect culprit(List<Consumption> uses, List<Victim> victims, double total, double ofStarts) {
        List<Suspect> all = Suspect.all(uses.stream().filter(each -> !isStartOfServer(each)), resource);
        double most = all.stream().mapToDouble(Suspect::used).max().orElse(0);
        List<Suspect> large = all.stream()
                .filter(each -> each.excess() > (each.pod() == null ? LEAST_SHARE_OF_SERVICE : LEAST_SHARE) * total)
                .filter(each -> MUCH_MORE * each.used() > most
                        || victims.stream()
                                .noneMatch(victim -> each.includes(victim.pod.namespace(), victim.pod.workload())))
                .toList();
        double worst = Math.max(ofStarts, large.isEmpty() ? 0 : large.get(0).excess());
        return large.stream()
                .filter(each -> each.excess() >= ALIKE * worst)
                .min(Comparator.comparing(each -> !each.name().equals(lastCulprit)))
                .orElse(null);
    }

    private boolean isAccepted(Suspect suspect) {
        Pod pod = suspect.pod();
        return pod != null
                && Acceptance.isAccepted(resource == Resource.CPU ? CpuHog.ID : MemoryHog.ID, pod.accepted());
    }

    /** Without page cache. Services are no cause while the machine has room, because the pods have then reached a limit of their own. */
    private List<Consumption> memoryUses() {
        List<Consumption> uses = new ArrayList<>();
        for (ContainerState container : model.shownContainers()) {
            CgroupSample sample = container.cgroup().sample();
            long held = sample.workingSet() - Math.max(0, sample.memoryStat(MemoryStat.ACTIVE_FILE));
            if (container.pod().pod() != null && sample.workingSet() > 0) {
                uses.add(new Consumption(container.pod().pod(), container.name(), (double) held, 1, false));
            }
        }
        NodeMemory memory = model.node().get(0).memory();
        if (memory.available() < NodeMemoryShort.LITTLE_AVAILABLE * memory.total()) {
            model.serviceWorkingSets()
                    .forEach((path, bytes) -> uses.add(new Consumption(null, path, bytes.doubleValue(), 1, false)));
        }
        return uses;
    }

    private Harm harm(List<Victim> victims, @Nullable Suspect culprit) {
        Harm.Lasting first = victims.get(0).harm;
        String problem = first.labels().problem();
        boolean requestTooLittle = resource == Resource.CPU
                && victims.stream()
                        .anyMatch(each -> 1e3 * cores(each)
                                > PodResources.of(each.pod.info().spec())
                                        .requests()
                                        .cpuMillis());
        AlertLabels labels = culprit == null
                ? AlertLabels.ofNode(alert, problem, requestTooLittle ? LOW_REQUESTS : "node_full")
                : culprit.labels(alert, problem);
        List<Course> courses = victims.stream().map(each -> each.harm.course()).toList();
        Course course = new Course(
                Collections.max(
                                courses,
                                Comparator.comparing(Course::lasted, Comparator.nullsLast(Comparator.naturalOrder())))
                        .lasted(),
                (double) victims.stream().map(Victim::state).distinct().count(),
                true,
                Collections.min(courses, Comparator.comparing(Course::quietFor)).quietFor());
        return new Harm.Lasting(first.trigger(), labels, first.severity(), course);
    }
}
