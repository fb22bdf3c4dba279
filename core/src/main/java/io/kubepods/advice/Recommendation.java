package io.kubepods.advice;

import io.kubepods.advice.Basis.Kind;
import io.kubepods.cgroup.Value;
import io.kubepods.kubelet.ContainerSpec;
import io.kubepods.kubelet.Pod;
import io.kubepods.kubelet.PodSpec;
import io.kubepods.kubelet.QosClass;
import io.kubepods.kubelet.Quantities;
import io.kubepods.kubelet.Resources;
import io.kubepods.procfs.AdaptiveRuntime;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The requests and limits that a container should have, in round units, beside those of its spec.
 *
 * @param settings one for each line of {@code resources}. Those that are not known yet, or that the pod's own resources replace, are missing.
 * @param podSettings those of the pod's own resources that must rise too
 * @param observedMinutes at most 60; 0 if the container was OOM-killed before it could be observed
 * @param notes what else changes with these values
 */
public record Recommendation(
        String namespace,
        String pod,
        String container,
        List<ResourceSetting> settings,
        List<ResourceSetting> podSettings,
        int observedMinutes,
        List<SideEffect> notes) {
    /** One core is worth as much as this memory. Clouds rent out general machines in this proportion. */
    private static final long BYTES_PER_CORE = 4L << 30;

    private static final int MILLIS = 1_000;
    private static final double MUCH_CACHE = 0.1;
    private static final long MIN_RAISE_AFTER_OOM = 100L << 20;
    /** CRI-O does not start containers with a lower memory limit (VerifyMemoryIsEnough). */
    private static final long LEAST_NEW_MEMORY_LIMIT = 12 << 20;

    private static final String OF_POD = "spec.resources.";
    private static final Basis THROTTLED = new Basis(Kind.THROTTLED);

    public String name() {
        return namespace + "/" + pod + "/" + container;
    }

    /**
     * A higher memory limit for a container that was OOM-killed at its limit. Such a container may never run long enough to be observed. The
     * limit is raised as by Kubernetes' Vertical Pod Autoscaler: by a fifth, but at least by 100 MiB.
     */
    public static Recommendation afterOom(Pod pod, String container) {
        PodSpec spec = pod.info().spec();
        ContainerSpec now = spec.container(container);
        long limit = now.limits().memoryBytes();
        List<ResourceSetting> settings = new ArrayList<>();
        settings.add(asNow("requests.cpu", now.requests().cpuMillis()));
        settings.add(asNow("requests.memory", now.requests().memoryBytes()));
        settings.add(asNow("limits.cpu", now.limits().cpuMillis()));
        settings.removeIf(ResourceSetting::isUnknown);
        settings.add(new ResourceSetting(
                "limits.memory",
                limit,
                limit + Math.max(limit / 5, MIN_RAISE_AFTER_OOM),
                true,
                new Basis(Kind.OOM_KILL)));
        return new Recommendation(
                pod.namespace(),
                pod.name(),
                container,
                List.copyOf(settings),
                podSettings(container, settings, spec, List.of()),
                0,
                notes(settings, pod.info().qosClass(), null));
    }

    /** The same values, but with the memory of a recommendation after an OOM kill. This container may not have had its peak yet. */
    public Recommendation withMemoryOf(Recommendation afterOom) {
        List<ResourceSetting> all = new ArrayList<>();
        for (ResourceSetting setting : settings) {
            ResourceSetting other = afterOom.settings.stream()
                    .filter(each -> !each.isCpu() && each.name().equals(setting.name()))
                    .findFirst()
                    .orElse(setting);
            all.add(other.need() > setting.need() ? other : setting);
        }
        List<ResourceSetting> ofPod = highest(Stream.concat(podSettings.stream(), afterOom.podSettings.stream()));
        List<SideEffect> allNotes = Stream.concat(notes.stream(), afterOom.notes.stream())
                .distinct()
                .toList();
        return new Recommendation(namespace, pod, container, List.copyOf(all), ofPod, observedMinutes, allNotes);
    }

    /** Keeps a value, so that the settings can replace those of the spec as a whole. */
    private static ResourceSetting asNow(String name, long now) {
        return new ResourceSetting(name, now, now, false, new Basis(Kind.UNCHANGED));
    }

    /** Returns null until the container was observed long enough. */
    public static @Nullable Recommendation of(ObservedContainer container, List<ObservedContainer> othersOfPod) {
        List<ResourceSetting> settings = settings(container);
        if (settings.isEmpty()) {
            return null;
        }
        PodSpec spec = container.spec();
        // If several containers should request more, the pod must allow it for all of them.
        List<ResourceSetting> ofOthers =
                othersOfPod.stream().flatMap(other -> settings(other).stream()).toList();
        List<ResourceSetting> podSettings = podSettings(container.name(), settings, spec, ofOthers);
        long ofPod = spec.podLevel().limits().rounded().cpuMillis();
        if (container.isHeldByPod() && ofPod != Quantities.ABSENT) {
            long requested = settings.stream()
                    .filter(setting -> setting.name().equals("requests.cpu"))
                    .mapToLong(setting -> requestOfAll(container.name(), setting, spec, ofOthers))
                    .sum();
            ResourceSetting higher = new ResourceSetting(
                    OF_POD + "limits.cpu",
                    ofPod,
                    Math.max(requested, roundUp(ofPod * 6 / 5)),
                    true,
                    new Basis(Kind.THROTTLED_BY_POD));
            podSettings = highest(Stream.concat(Stream.of(higher), podSettings.stream()));
        }
        return new Recommendation(
                container.namespace(),
                container.pod(),
                container.name(),
                settings,
                podSettings,
                container.advice().observedMinutes(),
                notes(settings, container.qosClass(), container.runtime()));
    }

    /** Returns an empty list until the container was observed long enough. */
    private static List<ResourceSetting> settings(ObservedContainer container) {
        Advice advice = container.advice();
        long memory = advice.memoryLimitBytes();
        if (Double.isNaN(advice.cpuRequestCores()) || memory == Value.ABSENT) {
            return List.of();
        }
        PodSpec spec = container.spec();
        Quantities requests = spec.container(container.name()).requests();
        Quantities limits = spec.container(container.name()).limits();
        ResourceSetting cpuLimit = cpuLimit(container, limits.cpuMillis());
        long memoryRequest = roundMemory(advice.memoryRequestBytes());
        ResourceSetting memoryLimit = new ResourceSetting(
                "limits.memory",
                limits.memoryBytes(),
                newMemoryLimit(advice, limits.memoryBytes(), memoryRequest),
                advice.isMemoryLowerBound(),
                advice.isMemoryLowerBound()
                        ? new Basis(Kind.MEMORY_PRESSURE)
                        : advice.peakMemoryBytes() > advice.memoryRequestBytes()
                                ? new Basis(Kind.MEMORY_PEAK, advice.peakMemoryBytes())
                                : new Basis(Kind.MEMORY_NEED));
        List<ResourceSetting> settings = new ArrayList<>();
        // With fewer or other than whole cores, it could lose CPUs of its own.
        boolean keepsCpus = container.qosClass().equals("Guaranteed")
                && requests.cpuMillis() > 0
                && requests.cpuMillis() % MILLIS == 0;
        settings.add(new ResourceSetting(
                "requests.cpu",
                requests.cpuMillis(),
                Math.max(
                        within(cpuLimit, roundUp(millis(advice.cpuRequestCores()))),
                        keepsCpus ? requests.cpuMillis() : 0),
                false,
                advice.isCpuLowerBound() ? THROTTLED : busiest(Kind.USUAL_CPU, advice.highestMinuteCores())));
        settings.add(new ResourceSetting(
                "requests.memory",
                requests.memoryBytes(),
                within(memoryLimit, memoryRequest),
                false,
                workingSet(advice.unneededCacheBytes(), memory)));
        settings.add(cpuLimit);
        settings.add(memoryLimit);
        settings.removeIf(setting ->
                setting.isUnknown() || (setting.now() == Quantities.ABSENT && isSetForPod(setting, spec.podLevel())));
        return List.copyOf(settings);
    }

    /** Keeps the limit if the need is unknown, or if only the pod's limit holds the container back. */
    private static ResourceSetting cpuLimit(ObservedContainer container, long now) {
        Advice advice = container.advice();
        if (container.isHeldOnlyByPod() || Double.isNaN(advice.cpuLimitCores())) {
            return asNow("limits.cpu", now);
        }
        double need = now == Quantities.ABSENT ? advice.newCpuLimitCores() : advice.cpuLimitCores();
        boolean isThrottled = advice.isCpuLowerBound();
        Basis reason = isThrottled ? THROTTLED : busiest(Kind.CPU_BURSTS, advice.highestPeriodCores());
        return new ResourceSetting("limits.cpu", now, roundUp(millis(need)), isThrottled, reason);
    }

    /** @param now the limit in the spec; {@link Quantities#ABSENT} if there is none */
    private static long newMemoryLimit(Advice advice, long now, long request) {
        long limit = roundMemory(advice.memoryLimitBytes());
        if (now == Quantities.ABSENT) {
            return Math.max(LEAST_NEW_MEMORY_LIMIT, Math.max(limit, request));
        }
        return advice.isEnoughMemory(now) ? Math.min(limit, now) : limit;
    }

    /** The API server rejects a request above the limit. */
    private static long within(ResourceSetting limit, long request) {
        return limit.now() == Quantities.ABSENT ? request : Math.min(request, limit.recommended());
    }

    /** True if {@code spec.resources} of the pod sets this resource. A container's own value might exceed it. */
    private static boolean isSetForPod(ResourceSetting setting, Resources pod) {
        return setting.in(pod.requests().replacedBy(pod.limits())) != Quantities.ABSENT;
    }

    private static Basis busiest(Kind kind, double cores) {
        return new Basis(kind, Double.isNaN(cores) ? Value.ABSENT : Math.round(cores * MILLIS));
    }

    private static Basis workingSet(long cache, long need) {
        return new Basis(Kind.WORKING_SET, cache < MUCH_CACHE * need ? Value.ABSENT : cache);
    }

    /** The API server rejects a pod whose containers request more than the pod, or have a higher limit. */
    private static List<ResourceSetting> podSettings(
            String container, List<ResourceSetting> settings, PodSpec spec, List<ResourceSetting> ofOthers) {
        List<ResourceSetting> podSettings = new ArrayList<>();
        for (ResourceSetting setting : settings) {
            Resources pod = spec.podLevel();
            long ofPod = setting.in(setting.isLimit() ? pod.limits() : pod.requests());
            long least = setting.isLimit() ? setting.recommended() : requestOfAll(container, setting, spec, ofOthers);
            if (ofPod != Quantities.ABSENT && least > ofPod && setting.recommended() > setting.now()) {
                Basis reason = new Basis(setting.isLimit() ? Kind.HIGHEST_CONTAINER_LIMIT : Kind.SUM_OF_REQUESTS);
                podSettings.add(new ResourceSetting(OF_POD + setting.name(), ofPod, least, true, reason));
            }
        }
        return List.copyOf(podSettings);
    }

    /** Keeps the highest value of each setting. */
    private static List<ResourceSetting> highest(Stream<ResourceSetting> settings) {
        Map<String, ResourceSetting> byName = new LinkedHashMap<>();
        settings.forEach(setting ->
                byName.merge(setting.name(), setting, (one, other) -> other.need() > one.need() ? other : one));
        return List.copyOf(byName.values());
    }

    private static List<SideEffect> notes(
            List<ResourceSetting> settings, String qosClass, @Nullable AdaptiveRuntime runtime) {
        List<SideEffect> notes = new ArrayList<>();
        if (qosClass.equals("Guaranteed")
                && settings.stream().anyMatch(setting -> setting.recommended() != setting.now())) {
            notes.add(new SideEffect.BecomesBurstable(QosClass.GUARANTEED));
        } else if (qosClass.equals("BestEffort")) {
            notes.add(new SideEffect.BecomesBurstable(QosClass.BESTEFFORT));
        }
        if (runtime != null) {
            notes.add(new SideEffect.RuntimeAdapts(runtime));
        }
        return List.copyOf(notes);
    }

    /** What the pod's containers request together if this one gets the recommended value, and others too if they should request more. */
    private static long requestOfAll(
            String container, ResourceSetting setting, PodSpec spec, List<ResourceSetting> ofOthers) {
        long now = spec.containers().stream()
                .filter(other -> !other.name().equals(container))
                .mapToLong(other -> Math.max(0, setting.in(other.resources().requests())))
                .sum();
        long more = ofOthers.stream()
                .filter(other -> other.name().equals(setting.name()))
                .mapToLong(other -> Math.max(0, other.recommended() - Math.max(0, other.now())))
                .sum();
        return setting.recommended() + now + more;
    }

    private static long millis(double cores) {
        return Math.max(1, (long) Math.ceil(cores * MILLIS));
    }

    /** Rounds up to two digits. */
    static long roundUp(long amount) {
        long unit = 1;
        while (amount / unit >= 100) {
            unit *= 10;
        }
        return (amount + unit - 1) / unit * unit;
    }

    /** Rounds up to two digits in Mi. */
    static long roundMemory(long bytes) {
        long mebibytes = (bytes + (1 << 20) - 1) >> 20;
        return roundUp(Math.max(1, mebibytes)) << 20;
    }

    /**
     * How urgently the container needs more: above 2 if it is OOM-killed or waits for memory, above 1 if a limit is too low, at most 1 if a
     * request is, 0 if nothing is.
     */
    public double risk() {
        double most = 0;
        for (ResourceSetting setting :
                Stream.concat(settings.stream(), podSettings.stream()).toList()) {
            double shortage = setting.shortage();
            int weight = !setting.isLimit() ? 0 : !setting.isCpu() && setting.isHeldBack() ? 2 : 1;
            most = Math.max(most, shortage > 0 ? weight + shortage : 0);
        }
        return most;
    }

    /** How much more the container would request with these values, in the setting's unit. Negative for less. */
    public long requestChange(String name) {
        return sum(name, setting -> setting.recommended() - Math.max(0, setting.now()));
    }

    /** What is requested without need, in the setting's unit. */
    public long surplus(String name) {
        return sum(name, ResourceSetting::surplus);
    }

    private long sum(String name, ToLongFunction<ResourceSetting> amount) {
        return settings.stream()
                .filter(setting -> setting.name().equals(name))
                .mapToLong(amount)
                .sum();
    }

    /** What lower requests would free, CPU and memory together, in cores. */
    public double savings() {
        return (double) surplus("requests.cpu") / MILLIS + (double) surplus("requests.memory") / BYTES_PER_CORE;
    }
}
