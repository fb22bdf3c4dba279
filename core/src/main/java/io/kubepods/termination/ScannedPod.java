package io.kubepods.termination;

import io.kubepods.model.kubelet.ContainerExit;
import io.kubepods.model.kubelet.Lifecycle;
import io.kubepods.model.kubelet.Pod;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** What the versions of one pod have shown. A status that shows an exit has usually lost the reason for it. */
final class ScannedPod {
    /** The age up to which a crash may follow from a spec change that no agent saw. An agent's upgrade is shorter. */
    private static final Duration RECENT = Duration.ofMinutes(1);

    /** The terminations that the API shows, by container id, or by uid for the whole pod. */
    final Map<String, Notice> notices = new HashMap<>();

    final long firstScan;
    private final Map<String, Instance> instances = new HashMap<>();
    private Pod last; // the newest version
    private Map<String, Instances.Stopping> urgent = Map.of(); // the urgent instances at the last check
    /** The last deletion with a grace period. After the exits, the kubelet deletes the pod again without one. */
    private Lifecycle.@Nullable Deletion deletion;

    /** What is known about one run of a container. */
    private static final class Instance {
        @Nullable
        Boolean started; // the last value in its status: false until the startup probe has succeeded
        /** When its spec changed, so that the kubelet restarts it. */
        @Nullable
        Instant outdatedAt;

        @Nullable
        Instant sandboxLostAt;

        /** When it was first seen, if no agent has seen whether an edit of the pod concerned it. */
        @Nullable
        Instant unwatchedUntil;

        boolean hasFailedHook;
        /** True if a restart rule of another container has made the kubelet remove it. */
        boolean isReset;

        boolean hasShownExit;

        /** Its last status, while its termination waits for a record. */
        Pod.@Nullable Container unrecorded;

        @Nullable
        Instant removedAt;

        /** True if these facts must be saved at once, because the next agent could not find them in the status. */
        boolean isUrgent() {
            boolean hasUnrecordedExit = unrecorded != null && unrecorded.exit() != null;
            return hasUnrecordedExit || outdatedAt != null || isReset || (sandboxLostAt != null && !hasShownExit);
        }

        Instances.Stopping save(String podUid) {
            return new Instances.Stopping(
                    podUid, unrecorded, removedAt, outdatedAt, sandboxLostAt, hasFailedHook, isReset);
        }

        void restore(Instances.Stopping saved) {
            outdatedAt = saved.outdatedAt();
            sandboxLostAt = saved.sandboxLostAt();
            hasFailedHook = saved.hasFailedHook();
            isReset = saved.isReset();
            unrecorded = saved.unrecorded();
            removedAt = saved.removedAt();
        }
    }

    /** Starts with the first version that this agent sees, and compares it with what the previous agent has saved. */
    ScannedPod(Pod first, long scan, Instances inherited, Instant now) {
        last = first;
        firstScan = scan;
        inherited.stopping().forEach((id, saved) -> {
            if (saved.podUid().equals(first.uid())) {
                instance(id).restore(saved);
            }
        });
        first.containers().forEach((id, container) -> {
            Instances.Running before = inherited.running().get(Instances.key(id));
            if (before != null) {
                noteReasonsToStop(before, id, container.name(), now);
                // The spec may have changed long after an old crash.
                ContainerExit exit = container.exit();
                boolean hasCrashed = exit != null && !exit.mayBeRequested();
                if (hasCrashed && Causes.hasTerminatedBy(container, now.minus(RECENT))) {
                    instance(id).outdatedAt = null;
                }
            } else if (first.lifecycle().wasEdited() && !instances.containsKey(id)) {
                instance(id).unwatchedUntil = now;
            }
        });
    }

    Pod last() {
        return last;
    }

    private Instance instance(String id) {
        return instances.computeIfAbsent(id, _ -> new Instance());
    }

    /** Takes a new version of the pod. {@code earlier} is a version with exits that {@code pod} hides, or null. */
    void update(Pod pod, @Nullable Pod earlier, Instant now) {
        Pod previous = last;
        last = pod;
        deletion = Optional.ofNullable(pod.lifecycle().deletion()).orElse(deletion);
        if (earlier != null) {
            readStatus(earlier);
        }
        readStatus(pod);
        previous.containers().forEach((id, container) -> {
            if (container.exit() == null) {
                noteReasonsToStop(Instances.Running.of(previous, container.name()), id, container.name(), now);
            }
        });
    }

    private void readStatus(Pod pod) {
        boolean restartsAll = pod.restartsAll();
        pod.containers().forEach((id, container) -> {
            Instance instance = instance(id);
            Lifecycle.Container status = pod.lifecycle().container(container.name());
            instance.hasShownExit |= container.exit() != null;
            instance.isReset |= restartsAll && container.exit() == null;
            if (container.current()) {
                instance.started = status.started() == null ? instance.started : status.started();
                instance.hasFailedHook |= status.hasFailedHook();
            }
        });
    }

    /** Notes the kubelet's reasons to stop an instance that was running: a new spec, a lost sandbox, a restart rule. */
    private void noteReasonsToStop(Instances.Running before, String id, String name, Instant now) {
        Instance instance = instance(id);
        Instances.Running current = Instances.Running.of(last, name);
        Lifecycle.Container status = last.lifecycle().container(name);
        boolean isResizeGranted = status.restartsOnResize() && before.resizeWaits() && !current.resizeWaits();
        if (isResizeGranted || current.spec() != before.spec()) {
            instance.outdatedAt = now;
        }
        Lifecycle.Sandbox sandbox = last.lifecycle().sandbox();
        if (before.sandbox() != 0 && sandbox != null && current.sandbox() != before.sandbox()) {
            instance.sandboxLostAt = sandbox.since();
        }
        boolean isRemoved = status.wasReset() && !last.containers().containsKey(id);
        instance.isReset |= (isRemoved || last.lifecycle().isRestartingAll()) && !status.canRestartAll();
    }

    /** Returns the instances whose termination waits for its record, by container id. */
    Map<String, Pod.Container> unrecorded() {
        Map<String, Pod.Container> exits = new HashMap<>();
        instances.forEach((id, instance) -> exits.compute(id, (_, _) -> instance.unrecorded));
        return exits;
    }

    /** Keeps an instance's status until its exit is examined. Pass null after that. */
    void setUnrecorded(String id, Pod.@Nullable Container status) {
        instance(id).unrecorded = status;
    }

    /** Notes that a running instance has lost its cgroup. The status may show the exit much later, or never. */
    void cgroupRemoved(String id, Instant now) {
        Pod.Container status = last.containers().get(id);
        if (status != null && status.exit() == null) {
            instance(id).unrecorded = status;
            instance(id).removedAt = now;
        }
    }

    /** Returns true if an instance has new urgent facts. A removed cgroup alone can wait, because each Job has one. */
    boolean checkNeedsSave() {
        Map<String, Instances.Stopping> before = urgent;
        urgent = stopping(Instance::isUrgent);
        return !before.entrySet().containsAll(urgent.entrySet());
    }

    private Map<String, Instances.Stopping> stopping(Predicate<Instance> which) {
        Map<String, Instances.Stopping> found = new HashMap<>(0);
        instances.forEach((id, instance) -> {
            if (which.test(instance)) {
                found.put(id, instance.save(last.uid()));
            }
        });
        return found;
    }

    void saveTo(Instances all) {
        all.stopping().putAll(stopping(instance -> instance.isUrgent() || instance.unrecorded != null));
        last.containers().forEach((id, container) -> {
            if (container.exit() == null) {
                all.running().put(Instances.key(id), Instances.Running.of(last, container.name()));
            }
        });
    }

    /** Forgets the examined notices and the instances that the API has stopped showing. */
    void endScan(long scan) {
        notices.values().removeIf(notice -> notice.examination == null && notice.scan != scan);
        instances
                .keySet()
                .removeIf(id -> !notices.containsKey(id) && !last.containers().containsKey(id));
    }

    /** Returns when the instance lost its cgroup, or else its sandbox. Use it if nothing else has the exit's time. */
    Optional<Instant> estimatedTerminationTime(String id) {
        Instance instance = instance(id);
        return Optional.ofNullable(instance.removedAt == null ? instance.sandboxLostAt : instance.removedAt);
    }

    boolean hasShownExit(String id) {
        return instance(id).hasShownExit;
    }

    /** True if the kubelet has stopped the instance to start it again: with a new image or size, or with all others. */
    boolean wasReplaced(String id, ContainerExit exit, Instant time) {
        Instance instance = instance(id);
        boolean wasRestartedWithAll = instance.isReset && (exit.isLost() || exit.mayBeRequested());
        return wasRestartedWithAll || isSoonAfter(instance.outdatedAt, time);
    }

    /** True if an edit of the pod that no agent has watched may have made the kubelet restart the instance. */
    boolean mayHaveBeenReplaced(String id, String name, ContainerExit exit, Instant time) {
        Instant unwatchedUntil = instance(id).unwatchedUntil;
        return unwatchedUntil != null
                && time.isBefore(unwatchedUntil.plus(StoppedPod.INEXACT))
                && exit.mayBeRequested()
                && last.lifecycle().container(name).restartsAfter(exit);
    }

    /** True if the exit is early enough to follow from this decision of the kubelet to stop the container. */
    private boolean isSoonAfter(@Nullable Instant decision, Instant exitTime) {
        return decision != null
                && Duration.between(decision, exitTime)
                                .compareTo(last.lifecycle().timeToStop())
                        <= 0;
    }

    /** Returns why the kubelet has stopped the instance: a lost sandbox or a failed postStart hook; otherwise null. */
    @Nullable
    String stoppedFor(String id, ContainerExit exit, Instant time) {
        Instance instance = instance(id);
        Instant lostAt = instance.sandboxLostAt;
        if (lostAt != null && isSoonAfter(lostAt, time)) {
            // The sandbox of a finished pod is stopped just after its containers.
            boolean isFinished = last.info().hasEnded() || Causes.isDone(last, Instant.MAX);
            if (lostAt.isBefore(isFinished ? time : time.plus(StoppedPod.INEXACT))) {
                return TerminatedContainer.SANDBOX;
            }
        }
        // A hook also fails if the program crashes first, so the exit code must fit.
        return instance.hasFailedHook && exit.mayBeRequested() ? TerminatedContainer.POST_START_HOOK : null;
    }

    @Nullable
    Boolean started(String id) {
        return instance(id).started;
    }

    boolean isBeforeDeletion(Instant time) {
        return deletion != null
                && time.plus(StoppedPod.INEXACT).isBefore(deletion.deadline().minusSeconds(deletion.graceSeconds()));
    }

    /** Returns the deletion's grace period if the container was killed because it ran longer; otherwise null. */
    @Nullable
    Long exceededGraceSeconds(String name, @Nullable ContainerExit exit, Instant time) {
        return deletion != null && Causes.wasKilledAfterGrace(deletion, last, name, exit, time)
                ? deletion.graceSeconds()
                : null;
    }
}
