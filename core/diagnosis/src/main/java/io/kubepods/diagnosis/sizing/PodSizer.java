package io.kubepods.diagnosis.sizing;

import static io.kubepods.model.kubelet.Quantities.ABSENT;
import static io.kubepods.model.kubelet.Resource.CPU;
import static io.kubepods.model.kubelet.Resource.MEMORY;

import io.kubepods.diagnosis.needs.Basis;
import io.kubepods.diagnosis.needs.Basis.Kind;
import io.kubepods.diagnosis.needs.Needs;
import io.kubepods.diagnosis.needs.Needs.Need;
import io.kubepods.diagnosis.sizing.ResourceSetting.Change;
import io.kubepods.linux.procfs.AdaptiveRuntime;
import io.kubepods.model.kubelet.ContainerSpec;
import io.kubepods.model.kubelet.PodResources;
import io.kubepods.model.kubelet.PodSpec;
import io.kubepods.model.kubelet.QosClass;
import io.kubepods.model.kubelet.Quantities;
import io.kubepods.model.kubelet.Resource;
import io.kubepods.model.kubelet.Resources;
import io.kubepods.model.kubelet.Workload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Turns the {@link Needs} of a pod's containers into round values that the API server accepts. The pod keeps its QoS class
 * and fits the node, whichever of the containers are changed.
 *
 * <p>A request and its limit are always equal or always different, so the highest needs of many hours and replicas keep the class too.
 */
public final class PodSizer {
    private static final long UNLIMITED = Long.MAX_VALUE / 4;

    private final PodSpec spec;
    private final QosClass qos;
    private final Quantities allocatable;
    private final long memoryCapacity;
    private final Map<String, Sized> sized = new LinkedHashMap<>();

    private record Sized(
            Needs needs,
            Pair cpu,
            Pair memory,
            Set<Resource> heldByPod,
            @Nullable AdaptiveRuntime runtime) {
        Pair of(Resource resource) {
            return resource == CPU ? cpu : memory;
        }
    }

    private record Pair(ResourceSetting request, ResourceSetting limit) {}

    /**
     * Creates a sizer without containers. Call {@link #add} for each, and then {@link #result}.
     *
     * @param allocatable the CPU and memory that the node has for this pod; absent if unknown
     * @param memoryCapacity the node's memory in bytes; not positive if unknown
     */
    public PodSizer(PodSpec spec, Quantities allocatable, long memoryCapacity) {
        this.spec = spec;
        this.allocatable = allocatable;
        this.memoryCapacity = memoryCapacity;
        qos = QosClass.of(spec);
    }

    /**
     * Adds a container. If the node is too small for all, the first ones get what they need.
     *
     * @param heldByPod the resources whose limit in the pod's own resources throttled or killed the container
     */
    public void add(String name, Needs needs, Set<Resource> heldByPod, @Nullable AdaptiveRuntime runtime) {
        ContainerSpec container = spec.container(name);
        sized.put(
                name,
                new Sized(needs, size(container, CPU, needs), size(container, MEMORY, needs), heldByPod, runtime));
    }

    /** Returns the container's request and limit of one resource. */
    private Pair size(ContainerSpec container, Resource resource, Needs needs) {
        Resources inSpec = container.resources();
        Need request = needs.request(resource);
        Need limit = needs.limit(resource).atLeast(request);
        long maxRequest = room(container, resource);
        return areEqual(inSpec, resource) && (resource == MEMORY || qos == QosClass.GUARANTEED)
                ? sizeAsOne(resource, resource.limit(inSpec), request, limit, maxRequest)
                : sizeApart(resource, inSpec, request, limit, maxRequest);
    }

    /** Sizes a request and a limit that are both {@code inSpec}, and must stay equal. */
    private Pair sizeAsOne(Resource resource, long inSpec, Need request, Need limit, long maxRequest) {
        Need both = limit.doubted(request.doubt());
        if (request.basis().kind().isLowerBound() && !both.basis().kind().isLowerBound()) {
            both = new Need(both.amount(), request.basis(), both.doubt());
        }
        if (resource == CPU && inSpec % Resource.CORE == 0) { // the static CPU manager may have given it its own CPUs
            both = both.atLeast(inSpec, Kind.EXCLUSIVE_CPUS);
            maxRequest -= maxRequest % Resource.CORE;
        }
        both = fit(both, roundBoth(resource, both.amount(), inSpec), inSpec, maxRequest);
        return new Pair(setting(resource, false, inSpec, both), setting(resource, true, inSpec, both));
    }

    /** Sizes a request and a limit separately. The request stays at least {@code gap} below the limit. */
    private Pair sizeApart(Resource resource, Resources inSpec, Need request, Need limit, long maxRequest) {
        long requestInSpec = resource.request(inSpec);
        long limitInSpec = resource.limit(inSpec);
        long gap = mustDiffer(inSpec, resource) ? 1 : 0;
        // An alert can name this request only as "the old limit", so it is not rounded.
        boolean isOldLimit = request.basis().kind() == Kind.OOM_KILL && request.amount() == limitInSpec;
        request =
                fit(request, isOldLimit ? limitInSpec : resource.roundUp(request.amount()), requestInSpec, maxRequest);
        if (limitInSpec == ABSENT) {
            ResourceSetting requested = setting(resource, false, requestInSpec, request);
            return new Pair(requested, optionalLimit(limit, requested, gap));
        }
        long requested = isWithheld(request, requestInSpec) ? requestInSpec : request.amount();
        limit = limit.withAmount(Math.max(limit.amount(), Math.min(limitInSpec, requested + gap)));
        limit = fit(limit, resource.roundLimit(limit.amount()), limitInSpec, resource.roundDown(nodeSize(resource)));
        long ceiling = (isWithheld(limit, limitInSpec) ? limitInSpec : limit.amount()) - gap;
        if (request.amount() > ceiling) {
            request = request.withAmount(
                    gap == 0 ? ceiling : Math.max(resource.roundDown(ceiling), Math.min(requestInSpec, ceiling)));
        }
        return new Pair(setting(resource, false, requestInSpec, request), setting(resource, true, limitInSpec, limit));
    }

    /** Rounds a limit that is also the request. A request reserves its CPUs, so it gets whole cores only if it has them now. */
    private static long roundBoth(Resource resource, long amount, long inSpec) {
        return inSpec % Resource.CORE == 0 ? resource.roundLimit(amount) : resource.roundUp(amount);
    }

    private static boolean areEqual(Resources resources, Resource resource) {
        return resource.limit(resources) != ABSENT && resource.request(resources) == resource.limit(resources);
    }

    /** True for the one resource whose difference of request and limit keeps the pod from becoming Guaranteed. */
    private static boolean mustDiffer(Resources resources, Resource resource) {
        return !areEqual(resources, resource) && (resource == CPU || areEqual(resources, CPU));
    }

    /** Returns the need as {@code rounded}, and at most {@code highest}. Neither crosses the spec's value. */
    private static Need fit(Need need, long rounded, long inSpec, long highest) {
        if (need.amount() <= inSpec) {
            return need.amount() == ABSENT ? need : need.withAmount(Math.min(rounded, inSpec));
        }
        Basis basis = need.amount() > highest ? new Basis(Kind.NODE_SIZE, highest) : need.basis();
        return rounded <= highest ? need.withAmount(rounded) : new Need(Math.max(inSpec, highest), basis, need.doubt());
    }

    /** Returns true if there is no advice, because the need may be too low, and does not exceed the spec's value. */
    private static boolean isWithheld(Need need, long inSpec) {
        return need.doubt() != null && need.amount() <= inSpec;
    }

    private ResourceSetting setting(Resource resource, boolean isLimit, long inSpec, Need need) {
        long amount = need.amount();
        boolean sharesPodValue = inSpec == ABSENT && resource.isSetIn(spec.podLevel());
        if (isWithheld(need, inSpec) || (sharesPodValue && need.doubt() != null)) {
            return withheld(resource, isLimit, inSpec, need);
        }
        if (sharesPodValue) {
            return new ResourceSetting(resource, isLimit, inSpec, amount, ABSENT, null, need.basis());
        }
        boolean isCrowdedOut = !isLimit && need.basis().kind() == Basis.Kind.CPU_CONTENTION;
        boolean isOptional = inSpec <= 0 && ((qos == QosClass.BESTEFFORT && !isCrowdedOut) || !spec.isKnown());
        long recommended = Math.max(inSpec, amount); // only a history can show that less is enough
        Change change = amount > inSpec ? Change.RAISE : Change.LOWER;
        if (isOptional || amount == inSpec || (isLimit && recommended == inSpec)) {
            change = null; // a limit is never too high, because it costs nothing
        }
        return new ResourceSetting(
                resource, isLimit, inSpec, amount, isOptional && inSpec == 0 ? 0 : recommended, change, need.basis());
    }

    private static ResourceSetting withheld(Resource resource, boolean isLimit, long inSpec, Need need) {
        return ResourceSetting.withheld(resource, isLimit, inSpec, Objects.requireNonNull(need.doubt()));
    }

    /** Returns the setting for a limit that the spec lacks. It has no value if the pod or the node bounds it anyway. */
    private ResourceSetting optionalLimit(Need limit, ResourceSetting request, long gap) {
        Resource resource = request.resource();
        if (limit.doubt() != null) {
            return withheld(resource, true, ABSENT, limit);
        }
        long need = resource.roundLimit(
                Math.max(limit.amount(), (request.isWithheld() ? request.inSpec() : request.need()) + gap));
        long value = resource.roundLimit(Math.max(need, request.recommended() + gap));
        boolean isUseless = resource.isSetIn(spec.podLevel()) || value > nodeSize(resource);
        return new ResourceSetting(resource, true, ABSENT, need, isUseless ? ABSENT : value, null, limit.basis());
    }

    private long nodeSize(Resource resource) {
        long size = resource.in(allocatable);
        return size <= 0
                ? UNLIMITED
                : Math.max(0, size - Math.max(0, resource.in(spec.overhead().rounded())));
    }

    /** Returns the container's highest round request with which the pod still fits an empty node. */
    private long room(ContainerSpec container, Resource resource) {
        long otherRequests = podTotal(each ->
                        each.name().equals(container.name()) ? UNLIMITED : request(each, resource, PodSizer::higher))
                - UNLIMITED;
        return resource.roundDown(Math.max(0, nodeSize(resource) - otherRequests));
    }

    private static long higher(ResourceSetting setting) {
        return Math.max(setting.inSpec(), setting.recommended());
    }

    /** Returns the chosen value of a sized container's request, or else the request in the spec; at least 0. */
    private long request(ContainerSpec container, Resource resource, ToLongFunction<ResourceSetting> valueOf) {
        Sized known = sized.get(container.name());
        return Math.max(
                0,
                known == null
                        ? resource.request(container.resources())
                        : valueOf.applyAsLong(known.of(resource).request));
    }

    /** The most that containers request at the same time, as in {@link PodResources}. */
    private long podTotal(ToLongFunction<ContainerSpec> request) {
        long running = 0;
        long most = 0;
        for (ContainerSpec init : spec.initContainers()) {
            long amount = request.applyAsLong(init);
            most = Math.max(most, running + amount);
            running += init.sidecar() ? amount : 0;
        }
        for (ContainerSpec container : spec.containers()) {
            running += request.applyAsLong(container);
        }
        return Math.max(most, running);
    }

    /** Returns the values of spec.resources that must rise; they never fall. */
    private List<ResourceSetting> podSettings(Resource resource) {
        // The API server rejects a pod whose containers request more than the pod, or have a higher limit.
        Resources pod = spec.podLevel();
        if (!resource.isSetIn(pod)) {
            return List.of();
        }
        long requestInSpec = resource.request(pod);
        long limitInSpec = resource.limit(pod);
        long nodeMax = resource.roundDown(nodeSize(resource));
        // Containers without a request share the pod's. Their page cache must not raise its limit.
        long needed = podTotal(each -> request(each, resource, one -> Math.max(one.inSpec(), one.need())));
        long belowLimit = limitInSpec == ABSENT ? nodeMax : Math.min(nodeMax, resource.roundDown(limitInSpec - 1));
        long sum = Math.max(Math.min(needed, belowLimit), podTotal(each -> request(each, resource, PodSizer::higher)));
        Need request = new Need(sum, Kind.SUM_OF_REQUESTS);
        Need limit = raisedForContainers(request, resource, limitInSpec, nodeMax);
        request = fit(request, resource.roundUp(sum), requestInSpec, Math.max(nodeMax, sum));
        if (requestInSpec != ABSENT && !areEqual(pod, resource)) {
            limit = limit.atLeast(request.amount() + (mustDiffer(pod, resource) ? 1 : 0), Kind.SUM_OF_REQUESTS);
        }
        boolean staysEqual = areEqual(pod, resource);
        long amount = limit.amount();
        long rounded = staysEqual ? roundBoth(resource, amount, limitInSpec) : resource.roundLimit(amount);
        long highestLimit = staysEqual || amount <= nodeMax ? Math.max(nodeMax, amount) : rounded;
        limit = fit(limit, rounded, limitInSpec, highestLimit);
        return Stream.of(
                        raised(resource, false, requestInSpec, staysEqual ? limit : request),
                        raised(resource, true, limitInSpec, limit))
                .filter(setting -> setting.inSpec() != ABSENT && setting.need() > setting.inSpec())
                .toList();
    }

    /** Raises the pod's limit for each container that it has held back, or that needs or gets more than it allows. */
    private Need raisedForContainers(Need limit, Resource resource, long limitInSpec, long nodeMax) {
        for (Sized each : sized.values()) {
            if (each.heldByPod.contains(resource)) {
                long next = nextPodLimit(resource, each.needs.limit(resource), limitInSpec);
                limit = limit.atLeast(Math.min(nodeMax, next), resource == CPU ? Kind.THROTTLED_BY_POD : Kind.OOM_KILL);
            }
            if (resource == MEMORY && exceedsPodsMemory(each)) {
                Need need = each.needs.memoryLimit();
                limit = limit.atLeast(need.withAmount(Math.min(nodeMax, need.amount())));
            }
            ResourceSetting own = each.of(resource).limit;
            limit = own.change() == Change.RAISE ? limit.atLeast(own.need(), Kind.HIGHEST_CONTAINER_LIMIT) : limit;
        }
        return limit;
    }

    /** The next value for the pod's limit. Takes a first estimate unless the container's need is known, because its own limit may hide that need. */
    private static long nextPodLimit(Resource resource, Need ofContainer, long inSpec) {
        boolean isKnown = ofContainer.amount() > inSpec || ofContainer.basis().kind() == Kind.NODE_SIZE;
        return inSpec == ABSENT || (resource == CPU && isKnown)
                ? ofContainer.amount()
                : FirstEstimate.of(resource, inSpec);
    }

    private boolean exceedsPodsMemory(Sized container) {
        long ofPod = MEMORY.limit(spec.podLevel());
        return container.memory.limit.inSpec() == ABSENT
                && ofPod != ABSENT
                && container.needs.memoryLimit().amount() > ofPod;
    }

    private static ResourceSetting raised(Resource resource, boolean isLimit, long inSpec, Need need) {
        return new ResourceSetting(resource, isLimit, inSpec, need.amount(), need.amount(), Change.RAISE, need.basis());
    }

    /** The amount that the scheduler reserves for the pod. */
    private long podRequest(
            Resource resource, List<ResourceSetting> podSettings, ToLongFunction<ResourceSetting> valueOf) {
        long own = resource.request(spec.podLevel());
        for (ResourceSetting setting : podSettings) {
            own = setting.resource() == resource && !setting.isLimit() ? valueOf.applyAsLong(setting) : own;
        }
        long overhead = Math.max(0, resource.in(spec.overhead().rounded()));
        return overhead + (own != ABSENT ? own : podTotal(each -> request(each, resource, valueOf)));
    }

    /** Splits the pod's savings among its containers. There are none if an init container or spec.resources sets the pod's request. */
    private long surplus(Sized container, Resource resource) {
        long ownUnused = unused(container.of(resource).request);
        if (ownUnused == 0) {
            return 0;
        }
        long allUnused = 0;
        for (Sized each : sized.values()) {
            allUnused += unused(each.of(resource).request);
        }
        long freed = podRequest(resource, List.of(), ResourceSetting::inSpec)
                - podRequest(resource, List.of(), each -> each.inSpec() - unused(each));
        return Math.round((double) freed / allUnused * ownUnused);
    }

    private static long unused(ResourceSetting request) {
        return request.change() == Change.LOWER ? request.inSpec() - request.need() : 0;
    }

    public PodRecommendation result(String namespace, String pod, Workload workload) {
        List<ResourceSetting> ofPod = new ArrayList<>(podSettings(CPU));
        ofPod.addAll(podSettings(MEMORY));
        List<Recommendation> containers = new ArrayList<>();
        sized.forEach((name, each) -> {
            List<ResourceSetting> settings =
                    List.of(each.cpu.request, each.memory.request, each.cpu.limit, each.memory.limit);
            boolean needsMore = ofPod.stream()
                            .anyMatch(one -> each.of(one.resource()).request.inSpec() == ABSENT)
                    || !each.heldByPod.isEmpty()
                    || exceedsPodsMemory(each)
                    || settings.stream().anyMatch(one -> one.change() == Change.RAISE);
            containers.add(new Recommendation(
                    name,
                    settings,
                    needsMore ? List.copyOf(ofPod) : List.of(),
                    each.needs.observed(),
                    perResource(resource -> surplus(each, resource)),
                    notes(name, each)));
        });
        Duration observed = Stream.concat(
                        spec.initContainers().stream().filter(ContainerSpec::sidecar), spec.containers().stream())
                .map(each -> sized.get(each.name()))
                .map(each -> each == null ? Duration.ZERO : each.needs.observed())
                .min(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
        return new PodRecommendation(
                namespace,
                pod,
                workload,
                List.copyOf(containers),
                observed,
                perResource(each -> podRequest(each, ofPod, ResourceSetting::confirmed)),
                perResource(each -> podRequest(each, ofPod, ResourceSetting::applied)
                        - podRequest(each, ofPod, ResourceSetting::inSpec)));
    }

    private static Quantities perResource(ToLongFunction<Resource> amount) {
        return new Quantities(amount.applyAsLong(CPU), amount.applyAsLong(MEMORY));
    }

    private List<SideEffect> notes(String name, Sized container) {
        List<SideEffect> notes = new ArrayList<>();
        if (qos == QosClass.BESTEFFORT && spec.isKnown()) {
            notes.add(new SideEffect.BecomesBurstable());
        }
        if (container.runtime != null && container.runtime != AdaptiveRuntime.HIDDEN) {
            notes.add(new SideEffect.RuntimeAdapts(container.runtime));
        }
        if (container.needs.cpuLimit().basis().kind() == Kind.THROTTLED
                && container.cpu.limit.inSpec() != ABSENT
                && CPU.limit(spec.podLevel()) == ABSENT
                && memoryCapacity > 0) {
            notes.add(SideEffect.WithoutCpuLimit.of(spec, spec.container(name), memoryCapacity));
        }
        return List.copyOf(notes);
    }
}
