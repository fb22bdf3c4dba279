package io.kubepods.sampler;

import io.kubepods.OpenDescriptors;
import io.kubepods.SimulatedNode;
import io.kubepods.linux.cgroup.HeapCapacity;
import io.kubepods.linux.kernel.Errno;
import io.kubepods.linux.kernel.ErrorCounts;
import io.kubepods.linux.kernel.ErrorCounts.Kind;
import io.kubepods.linux.kernel.Inotify;
import io.kubepods.linux.kernel.KernelFile;
import io.kubepods.linux.kernel.PosixFiles;
import io.kubepods.measure.node.ContainerState;
import io.kubepods.measure.node.NodeModel;
import io.kubepods.measure.readers.Extra;
import io.kubepods.model.kubelet.NodeStatus;
import io.kubepods.model.kubelet.Pod;
import io.kubepods.model.kubelet.PodResources;
import io.kubepods.model.kubelet.PodSource;
import io.kubepods.model.kubelet.PodSpec;
import io.kubepods.model.kubelet.PodText;
import io.kubepods.model.kubelet.Workload;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A simulated node with one sampler, whose reads it records and fails. The test sets the pods' names. */
public final class SampledNode extends SimulatedNode implements PodSource {
    static final Set<Extra> CADVISOR = Set.of(Extra.OTHER_CGROUPS, Extra.DISKS, Extra.INTERFACES);

    /** Shared, because a user may have only 128. {@code -Dkubepods.unwatched=true} disables inotify, so that all files are read each time. */
    private static final Inotify.Opened WATCHES = Inotify.open();

    public NodeSampler sampler;
    PosixFiles posix;
    public final Map<String, Pod> pods = new HashMap<>();
    public final List<String> reads = new ArrayList<>();
    /** A cgroup that is removed when one of its files is read; "" for none. */
    public String goesWhenRead = "";

    /** A cgroup whose files cannot be opened; "" for none. */
    public String unreadable = "";

    /** True if no directory can be opened. */
    public boolean isBlind;

    /** Runs before each read. */
    public Runnable beforeRead = () -> {};

    private NodeStatus status = NodeStatus.UNKNOWN;
    public long generation;

    public SampledNode(Path directory, Consumer<NodeSampler> setUp) {
        super(directory, setUp);
        clock.setNanos(Long.MAX_VALUE - 5_000_000_000L); // tests the overflow of nanoTime
        start(Long.MAX_VALUE);
    }

    public void restart() {
        restart(Long.MAX_VALUE);
    }

    /** Replaces the sampler by a new one, whose heap has room for this many pods and containers. */
    public void restart(long room) {
        sampler.close();
        reads.clear();
        start(room);
    }

    private void start(long room) {
        SamplerBuilder builder = samplerBuilder().room(new HeapCapacity(room));
        posix = builder.posix;
        sampler = builder.files(_ -> this::read)
                .directories(real -> (which, each) -> isBlind ? -Errno.EMFILE : real.list(which, each))
                .build(this);
        if (!Boolean.getBoolean("kubepods.unwatched")) {
            sampler.settings()
                    .watch(Objects.requireNonNull(WATCHES.watches(), "no inotify: fs.inotify.max_user_instances"));
        }
    }

    private int read(KernelFile file, long offset, byte[] into) {
        String path = file.toString().substring(root.toString().length() + 1).replace("sys/fs/", "");
        reads.add(path);
        beforeRead.run();
        if (!goesWhenRead.isEmpty() && path.startsWith("cgroup/" + goesWhenRead + "/")) {
            if (Files.exists(cgroupfs.resolve(goesWhenRead))) {
                remove(goesWhenRead);
            }
            return -Errno.ENODEV; // plain files do not return this
        }
        if (!unreadable.isEmpty() && path.startsWith("cgroup/" + unreadable + "/")) {
            return -Errno.EMFILE;
        }
        return posix.read(file, offset, into);
    }

    @Override
    public @Nullable Pod find(String uid) {
        return pods.get(uid);
    }

    @Override
    public long generation() {
        return generation;
    }

    /** Adds a pod with containers by id. A name that ends in ~ is that of an earlier instance. */
    public void name(String uid, String name, Map<String, String> containers) {
        put(uid, name, named(containers), Pod.Info.UNKNOWN);
    }

    private static Map<String, Pod.Container> named(Map<String, String> containers) {
        Map<String, Pod.Container> named = new HashMap<>();
        containers.forEach((id, container) -> named.put(
                id, new Pod.Container(container.replace("~", ""), !container.endsWith("~"), "", "", "", null, 0)));
        return named;
    }

    /** Adds a pod with one container in its spec. */
    public void onlyContainer(String uid, String name, String id, String container) {
        put(uid, name, named(Map.of(id, container)), PodText.info("Burstable", container, false, null));
    }

    private void put(String uid, String name, Map<String, Pod.Container> containers, Pod.Info info) {
        pods.put(uid, new Pod(uid, "shop", name, containers, info));
        generation++;
    }

    /** Adds a pod with its complete spec, and containers by id. */
    public void spec(String uid, String name, PodSpec spec, Map<String, String> containers) {
        put(uid, name, named(containers), info(spec, false));
    }

    private static Pod.Info info(PodSpec spec, boolean hasEnded) {
        return new Pod.Info("", "", hasEnded, null, PodResources.of(spec), spec, hasEnded, Workload.NONE, Map.of());
    }

    @Override
    public Collection<Pod> all() {
        return pods.values();
    }

    /** Sets the API's description of the node. */
    public void status(NodeStatus said) {
        status = said;
        generation++;
    }

    @Override
    public NodeStatus node() {
        return status;
    }

    /** Adds a pod whose containers are all stopped according to the API. */
    void waiting(String uid, String name) {
        put(uid, name, Map.of(), PodText.info("", "", true, null));
    }

    /** Adds a pod that has succeeded or failed. */
    void ended(String uid, String name) {
        put(uid, name, Map.of(), info(PodSpec.NONE, true));
    }

    /** Adds a pod with a QoS class in its status. */
    void qosClass(String uid, String name, String qosClass) {
        put(uid, name, Map.of(), PodText.info(qosClass, "", false, null));
    }

    /** Returns true if this file of this cgroup is being read. */
    public boolean isReading(String cgroup, String file) {
        return reads.getLast().equals("cgroup/" + cgroup + "/" + file);
    }

    /** Returns how often this file of this cgroup is in {@link #reads}. */
    long readsOf(String cgroup, String file) {
        return reads.stream().filter(("cgroup/" + cgroup + "/" + file)::equals).count();
    }

    /** Runs a tick one second later. */
    public void tick() {
        ticks(1);
    }

    public void ticks(int count) {
        ticks(sampler, count);
    }

    /** Takes a sample one second later. */
    public <R> R sample(Function<NodeModel, R> look) {
        clock.advanceSeconds(1);
        return sampler.sample(look);
    }

    /** Takes a sample one second later, and returns a number. */
    public int count(Function<NodeModel, Integer> look) {
        return sample(look);
    }

    /** Returns the exported containers by name. */
    public Map<String, ContainerState> shown() {
        return sample(model -> {
            Map<String, ContainerState> shown = new HashMap<>();
            for (ContainerState container : model.shownContainers()) {
                shown.put(container.toString(), container);
            }
            return shown;
        });
    }

    /** Returns the only container. */
    public ContainerState only() {
        Map<String, ContainerState> shown = shown();
        if (shown.size() != 1) {
            throw new AssertionError("not one: " + shown.keySet());
        }
        return shown.values().iterator().next();
    }

    Map<Kind, Long> errors() {
        Map<Kind, Long> all = new HashMap<>();
        for (ErrorCounts errors :
                List.of(sampler.status().readErrors(), sampler.status().malformedFiles())) {
            errors.forEach(all::put);
        }
        return all;
    }

    long openDescriptors() {
        return OpenDescriptors.under(root);
    }

    /** Returns the agent's own count. */
    int keptDescriptors() {
        return posix.keptFiles() + posix.keptDirectories();
    }
}
