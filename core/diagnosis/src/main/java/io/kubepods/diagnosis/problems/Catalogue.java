package io.kubepods.diagnosis.problems;

import io.kubepods.diagnosis.problems.checks.AuditFinding;
import io.kubepods.diagnosis.problems.checks.Drift;
import io.kubepods.diagnosis.problems.checks.InvalidAccept;
import io.kubepods.diagnosis.problems.checks.InvalidThreshold;
import io.kubepods.diagnosis.problems.checks.IoWait;
import io.kubepods.diagnosis.problems.checks.ListenOverflows;
import io.kubepods.diagnosis.problems.checks.NotReady;
import io.kubepods.diagnosis.problems.checks.NotRunning;
import io.kubepods.diagnosis.problems.checks.ResizeInfeasible;
import io.kubepods.diagnosis.problems.checks.Restarted;
import io.kubepods.diagnosis.problems.checks.Retransmissions;
import io.kubepods.diagnosis.problems.checks.cpu.CpuContention;
import io.kubepods.diagnosis.problems.checks.cpu.PodThrottled;
import io.kubepods.diagnosis.problems.checks.cpu.Throttled;
import io.kubepods.diagnosis.problems.checks.cpu.ThrottledInBursts;
import io.kubepods.diagnosis.problems.checks.host.CgroupDrivers;
import io.kubepods.diagnosis.problems.checks.host.CpuHog;
import io.kubepods.diagnosis.problems.checks.host.CpuStolen;
import io.kubepods.diagnosis.problems.checks.host.DiskHog;
import io.kubepods.diagnosis.problems.checks.host.MemoryHog;
import io.kubepods.diagnosis.problems.checks.limits.OpenFilesNearLimit;
import io.kubepods.diagnosis.problems.checks.limits.SharedMemoryFull;
import io.kubepods.diagnosis.problems.checks.limits.ThreadsNearLimit;
import io.kubepods.diagnosis.problems.checks.limits.ThreadsRefused;
import io.kubepods.diagnosis.problems.checks.memory.LeftoverFiles;
import io.kubepods.diagnosis.problems.checks.memory.MemoryGrows;
import io.kubepods.diagnosis.problems.checks.memory.MemoryHigh;
import io.kubepods.diagnosis.problems.checks.memory.MemoryNearLimit;
import io.kubepods.diagnosis.problems.checks.memory.MemoryUnit;
import io.kubepods.diagnosis.problems.checks.memory.NodeMemoryShort;
import io.kubepods.diagnosis.problems.checks.memory.PodMemoryNearLimit;
import io.kubepods.diagnosis.problems.checks.memory.Reclaiming;
import io.kubepods.diagnosis.problems.checks.runtime.HeapFull;
import io.kubepods.diagnosis.problems.checks.runtime.HeapTooLarge;
import io.kubepods.diagnosis.problems.checks.runtime.OneBusyThread;
import io.kubepods.diagnosis.problems.checks.storage.FillsNodeDisk;
import io.kubepods.diagnosis.problems.checks.storage.NodeDiskShort;
import io.kubepods.diagnosis.problems.checks.storage.StorageNearLimit;
import io.kubepods.diagnosis.problems.checks.storage.VolumeFull;
import io.kubepods.diagnosis.problems.checks.termination.Drained;
import io.kubepods.diagnosis.problems.checks.termination.Evicted;
import io.kubepods.diagnosis.problems.checks.termination.Exited;
import io.kubepods.diagnosis.problems.checks.termination.Failed;
import io.kubepods.diagnosis.problems.checks.termination.GracePeriodExceeded;
import io.kubepods.diagnosis.problems.checks.termination.Killed;
import io.kubepods.diagnosis.problems.checks.termination.NodeOomKilled;
import io.kubepods.diagnosis.problems.checks.termination.OomHandlerKilled;
import io.kubepods.diagnosis.problems.checks.termination.OomKilled;
import io.kubepods.diagnosis.problems.checks.termination.Preempted;
import io.kubepods.diagnosis.problems.checks.termination.ProbeFailed;
import io.kubepods.diagnosis.problems.checks.termination.StartFailed;
import io.kubepods.diagnosis.problems.checks.termination.Stopped;
import io.kubepods.diagnosis.problems.checks.termination.StoppedForCgroupDrivers;
import io.kubepods.diagnosis.problems.checks.termination.Terminated;
import io.kubepods.measure.audit.Finding;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** All checks of the agent. */
public final class Catalogue {
    /** All checks. The order matters for a termination, because the first check that matches explains it. */
    public static final List<Check> CHECKS = Stream.concat(
                    Stream.of(
                            new NodeOomKilled(),
                            new OomKilled(),
                            new OomHandlerKilled(),
                            new StoppedForCgroupDrivers(),
                            new Evicted(),
                            new Preempted(),
                            new Drained(),
                            new Stopped(),
                            new GracePeriodExceeded(),
                            new StartFailed(),
                            new ProbeFailed(),
                            new Killed(),
                            new Failed(),
                            new Exited(),
                            new Terminated(),
                            new NotRunning(),
                            new NotReady(),
                            new Restarted(),
                            new HeapFull(),
                            new HeapTooLarge(),
                            new OneBusyThread(),
                            new Throttled(),
                            new PodThrottled(),
                            new ThrottledInBursts(),
                            new CpuContention(),
                            new CpuStolen(),
                            new CpuHog(),
                            new MemoryUnit(),
                            new MemoryGrows(),
                            new MemoryNearLimit(),
                            new PodMemoryNearLimit(),
                            new Reclaiming(),
                            new MemoryHigh(),
                            new NodeMemoryShort(),
                            new MemoryHog(),
                            new LeftoverFiles(),
                            new ThreadsNearLimit(),
                            new StorageNearLimit(),
                            new VolumeFull(),
                            new FillsNodeDisk(),
                            new NodeDiskShort(),
                            new ThreadsRefused(),
                            new OpenFilesNearLimit(),
                            new SharedMemoryFull(),
                            new IoWait(),
                            new DiskHog(),
                            new ListenOverflows(),
                            new Retransmissions(),
                            new ResizeInfeasible(),
                            new InvalidThreshold(),
                            new InvalidAccept(),
                            new CgroupDrivers(),
                            new Drift()),
                    Stream.of(Finding.values()).map(AuditFinding::new))
            .toList();

    /** For each problem of a saturated node, the check that finds the pod at fault. */
    private static final Map<Class<? extends Check>, Class<? extends Check>> CULPRITS = Map.of(
            CpuContention.class, CpuHog.class,
            IoWait.class, DiskHog.class,
            NodeDiskShort.class, FillsNodeDisk.class,
            NodeMemoryShort.class, MemoryHog.class,
            NodeOomKilled.class, MemoryHog.class,
            OomHandlerKilled.class, MemoryHog.class);

    private static final Map<String, Check> BY_ID =
            CHECKS.stream().collect(Collectors.toMap(check -> check.kind().id(), check -> check));

    private static final Map<Check, Check.Kind> KINDS_BY_CHECK =
            CHECKS.stream().collect(Collectors.toMap(check -> check, Check::kind));

    private Catalogue() {}

    /** Returns the check's cached kind. Unlike {@link Check#kind}, this allocates nothing. */
    static Check.Kind kind(Check check) {
        return Objects.requireNonNull(KINDS_BY_CHECK.get(check));
    }

    /** Returns true if the kind with this id has the trait; false for an unknown id, which a newer agent may send. */
    public static boolean has(String id, Trait trait) {
        Check check = find(id);
        return check != null && kind(check).traits().contains(trait);
    }

    /** True if a pod with the first problem can be at fault for the second one, which another pod of its node has. */
    public static boolean isCulprit(Problem culprit, Problem victim) {
        Check cause = find(culprit.id());
        Check effect = find(victim.id());
        return cause != null && effect != null && isCulprit(cause, effect);
    }

    static boolean isCulprit(Check culprit, Check victim) {
        return culprit.getClass().equals(CULPRITS.get(victim.getClass()));
    }

    public static List<Trigger> triggers(String id) {
        Check check = find(id);
        return check == null ? List.of() : kind(check).triggers();
    }

    /** Returns true if the kind of the first problem is declared to cause the kind of the second. */
    static boolean explains(Problem cause, Problem effect) {
        Check ofCause = BY_ID.get(cause.id());
        Check ofEffect = find(effect.id());
        return ofCause != null && ofEffect != null && kind(ofCause).explains().contains(ofEffect.getClass());
    }

    /** Returns the check with this id, or null. The plugin's id not_started finds {@link NotRunning}. */
    static @Nullable Check find(String id) {
        return BY_ID.get(id.equals(NotRunning.NOT_STARTED) ? NotRunning.ID : id);
    }
}
