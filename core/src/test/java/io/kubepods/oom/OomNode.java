package io.kubepods.oom;

import static io.kubepods.PlainNode.containerPath;
import static io.kubepods.PlainNode.podPath;

import io.kubepods.PlainNode;
import io.kubepods.cgroup.HeapCapacity;
import io.kubepods.sampler.SampledNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A node in plain files whose memory.events follow the kernel's rules. */
public final class OomNode {
    public static final String KUBEPODS = "kubepods.slice";
    static final String BURSTABLE = "kubepods.slice/kubepods-burstable.slice";
    /** The root cgroup. The kernel counts the node's own OOMs nowhere. */
    static final String MACHINE = "";

    public SampledNode node;
    private final Path directory;

    @Nullable
    OomState kept;

    private final Map<String, long[]> events = new HashMap<>();

    public OomNode(Path directory) {
        this(directory, new HeapCapacity(Long.MAX_VALUE));
    }

    public OomNode(Path directory, HeapCapacity room) {
        this.directory = directory;
        node = new SampledNode(directory, room);
    }

    /** Creates a container with memory.oom.group and the limits of its pod and its own. */
    public String container(int pod, int container, String podLimit, String limit) {
        String path = containerPath(pod, container);
        node.files.cgroup(path);
        for (String at = path; !at.isEmpty(); at = above(at)) {
            events.computeIfAbsent(at, created -> new long[5]);
            write(at);
        }
        node.files.write(podPath(pod), "memory.max", podLimit + "\n");
        node.files.write(path, "memory.max", limit + "\n");
        node.files.write(path, "memory.oom.group", "1\n");
        return path;
    }

    /** Creates a cgroup inside a container, as Docker or systemd in it does. */
    String inner(String container, String name) {
        String path = container + "/" + name;
        node.files.cgroup(path);
        events.put(path, new long[5]);
        write(path);
        return path;
    }

    /** Creates a sandbox that is a virtual machine. */
    void kata(int pod, int container) {
        String path = podPath(pod) + "/kata_" + PlainNode.id(container);
        node.files.cgroup(path);
        events.put(path, new long[5]);
        write(path);
    }

    private static String above(String path) {
        int end = path.lastIndexOf('/');
        return end < 0 ? "" : path.substring(0, end);
    }

    /** An OOM at the limit of {@code domain} with a victim in {@code container}, and optionally its group. */
    public void oom(String domain, String container, int processes, boolean group) {
        if (!domain.isEmpty()) {
            ooms(domain, 1);
        }
        victims(container, 1);
        if (group) {
            groupKill(container);
            victims(container, processes);
        }
    }

    /** An OOM at the container's own limit that kills all its processes. */
    public void ownLimit(String container, int processes) {
        oom(container, container, processes, true);
    }

    /** Creates a container that the API does not name, and kills it. */
    void killUnnamed(int pod, int number) {
        String path = container(pod, number, "max", "20971520");
        node.files.init(path, 300 + number, "java"); // not a sandbox, whatever its inode
        shown();
        ownLimit(path, 1);
        settle();
    }

    /** Counts OOM events at the limit, with or without a victim. */
    void ooms(String domain, int times) {
        counts(domain)[0] += times;
        count(domain, 1, times);
    }

    void victims(String container, int processes) {
        count(container, 2, processes);
    }

    void groupKill(String container) {
        count(container, 3, 1);
    }

    /** Memory is reclaimed at the limit. This changes memory.events, so that the next tick reads it. */
    void reclaim(String cgroup) {
        count(cgroup, 4, 1);
    }

    /** Counts in memory.events of the cgroup and its parents, and in memory.events.local of the cgroup only. */
    private void count(String cgroup, int event, int by) {
        for (String at = cgroup; !at.isEmpty(); at = above(at)) {
            counts(at)[event] += by;
            write(at);
        }
    }

    private long[] counts(String cgroup) {
        return Objects.requireNonNull(events.get(cgroup));
    }

    private void write(String cgroup) {
        long[] counts = counts(cgroup);
        String text = "low 0\nhigh 0\nmax %d\noom %d\noom_kill %d\noom_group_kill %d\n";
        node.files.write(
                cgroup, "memory.events", String.format(Locale.ROOT, text, counts[4], counts[1], counts[2], counts[3]));
        node.files.write(cgroup, "memory.events.local", String.format(Locale.ROOT, text, 0, counts[0], 0, 0));
    }

    /** Returns the cgroup's id, which is its inode. */
    long idOf(String cgroup) {
        try {
            return (long) Files.getAttribute(node.files.cgroupfs.resolve(cgroup), "unix:ino");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Creates a pod with the containers api and log, each with a limit of 20 MiB. */
    void twoContainers(String podLimit) {
        container(1, 1, podLimit, "20971520");
        container(1, 2, podLimit, "20971520");
        nameTwoContainers();
        tick();
    }

    void nameTwoContainers() {
        node.name(PlainNode.uid(1), "shop-0", Map.of(PlainNode.id(1), "api", PlainNode.id(2), "log"));
    }

    public void remove(String cgroup) {
        node.files.remove(cgroup);
        events.keySet().removeIf(path -> path.equals(cgroup) || path.startsWith(cgroup + "/"));
    }

    public void tick() {
        node.tick();
        OomState state = node.sampler.takeState("boot");
        kept = state == null ? kept : state;
    }

    /** Replaces the agent by a new one, which starts with the last saved state. */
    public void restart() {
        restart(new HeapCapacity(Long.MAX_VALUE));
    }

    public void restart(HeapCapacity room) {
        SampledNode before = node;
        before.sampler.close();
        node = new SampledNode(directory, room);
        node.pods.putAll(before.pods);
        node.generation = before.generation;
        node.now = before.now;
        node.sampler.restore(Objects.requireNonNull(kept));
    }

    /** A tick that cannot read the cgroup's memory.events. */
    void tickWithout(String cgroup) {
        node.files.write(cgroup, "memory.events", "");
        tick();
        write(cgroup);
    }

    public void ticks(int count) {
        for (int i = 0; i < count; i++) {
            tick();
        }
    }

    /** Runs enough ticks to record everything that has happened. */
    public void settle() {
        ticks(5);
    }

    /** Returns the exported counts as {@code kills cause=incidents …} without zeros, by {@code pod/container}, pod or slice. */
    public Map<String, String> shown() {
        return node.sampler.sample(model -> {
            Map<String, String> shown = new HashMap<>();
            for (OomSeries ooms : node.sampler.oomTotals().containers()) {
                shown.put(ooms.pod() + "/" + ooms.container(), text(ooms.counts()));
            }
            for (OomSeries ooms : node.sampler.oomTotals().pods()) {
                shown.put(ooms.pod(), text(ooms.counts()));
            }
            for (OomTotals.Slice slice : node.sampler.oomTotals().slices()) {
                shown.put(slice.label(), text(slice.counts()));
            }
            return shown;
        });
    }

    /** Returns the time of the last OOM at its own limit for each container that has one. */
    Map<String, Instant> lastOoms() {
        Map<String, Instant> times = new HashMap<>();
        for (OomSeries ooms : node.sampler.oomTotals().containers()) {
            times.computeIfAbsent(ooms.container(), name -> ooms.counts().last(OomCause.CONTAINER_LIMIT));
        }
        return times;
    }

    private static String text(OomTotals.Counts ooms) {
        StringBuilder text = new StringBuilder().append(ooms.kills());
        for (OomCause cause : OomCause.values()) {
            append(text, cause, ooms.incidents(cause));
        }
        return text.toString();
    }

    private static void append(StringBuilder text, OomCause cause, long incidents) {
        if (incidents != 0) {
            text.append(' ').append(cause.label()).append('=').append(incidents);
        }
    }
}
