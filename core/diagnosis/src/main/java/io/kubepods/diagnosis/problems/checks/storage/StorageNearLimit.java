package io.kubepods.diagnosis.problems.checks.storage;

import io.kubepods.diagnosis.problems.Alert;
import io.kubepods.diagnosis.problems.Check;
import io.kubepods.diagnosis.problems.Facts;
import io.kubepods.diagnosis.problems.HumanUnits;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.problems.Trigger;
import io.kubepods.measure.LimitUse;
import io.kubepods.measure.storage.DiskSpace;
import io.kubepods.measure.storage.PodDisk;
import io.kubepods.measure.storage.PodDisk.Part;
import io.kubepods.measure.storage.Use;
import io.kubepods.model.kubelet.StorageSpec;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Reports a pod near a storage limit at which the kubelet evicts it. */
public final class StorageNearLimit implements Check {
    /** By default, the kubelet rotates a log at 10Mi, and leaves the last rotated file uncompressed. */
    private static final long ROTATED_LOG_BYTES = 20 << 20;

    @Override
    public Kind kind() {
        return new Kind(
                        "storage_near_limit",
                        Scope.POD,
                        "The pod uses 90 % of a limit at which the kubelet evicts it, or its use [grows steadily](../numbers.md#leaks) and will soon reach such a limit. The limits are `limits.ephemeral-storage` of a container, their sum for the pod, and the `sizeLimit` of an emptyDir. This check"
                                + " needs `--kubelet.stats`.",
                        "Let it write less or delete old files, or raise the limit.")
                .alerts(Trigger.afterMinutes(Alert.PROBLEM, 1));
    }

    /**
     * One storage limit, with its use and its fix. The name is for the title, and the rule is a sentence of evidence.
     *
     * @param counts the parts that the kubelet compares with the limit
     */
    private record Limit(
            String name, long bytes, Use use, Predicate<Part> counts, String rule, Consumer<Problem.Builder> fix) {
        boolean isNear() {
            return LimitUse.isNear(share()) || use.outlook(bytes) != null;
        }

        boolean isNote() {
            Use.Outlook outlook = use.outlook(bytes);
            return !LimitUse.isNear(share()) && (outlook == null || !outlook.isWarning());
        }

        double share() {
            return LimitUse.share(use.amount(), bytes);
        }

        double secondsLeft() {
            return use.perSecond() > 0 ? (bytes - use.amount()) / use.perSecond() : Double.MAX_VALUE;
        }

        String usage() {
            return HumanUnits.bytes(use.amount()) + " of " + name + " of " + HumanUnits.limit(bytes);
        }
    }

    @Override
    public Result run(Facts facts) {
        StorageSpec spec = facts.pod() == null ? StorageSpec.NONE : facts.pod().storage();
        boolean hasLimit = spec.limit() > 0 || spec.volumes().stream().anyMatch(StorageSpec.Volume::hasEvictionLimit);
        if (!hasLimit || facts.spec().priority().isCritical()) {
            return Result.FINE;
        }
        DiskSpace space = facts.diskSpace();
        PodDisk pod = DiskWords.podDiskOrNull(facts);
        if (space == null || pod == null) {
            return DiskWords.notMeasured(facts);
        }
        if (!space.enforcesLimitsOf(pod)) {
            return Result.FINE;
        }
        List<Limit> all = limits(facts, space, pod);
        List<Limit> near = all.stream()
                .filter(Limit::isNear)
                .sorted(Comparator.comparing(Limit::isNote)
                        .thenComparingDouble(Limit::secondsLeft)
                        .thenComparingDouble(limit -> -limit.share()))
                .toList();
        if (near.isEmpty()) {
            return all.stream().allMatch(limit -> pod.parts().stream().anyMatch(limit.counts()))
                    ? Result.FINE
                    : DiskWords.notMeasured(facts);
        }
        return Result.of(problem(pod, near));
    }

    private static Problem.Builder problem(PodDisk pod, List<Limit> near) {
        Limit worst = near.getFirst();
        Use.Outlook outlook = worst.use().outlook(worst.bytes());
        Problem.Builder problem = Problem.titled("uses " + worst.usage()
                        + (outlook == null ? "" : ", and at this rate is evicted " + DiskWords.in(outlook.left())))
                .severity(60 * Math.min(1, worst.share()))
                .evidence(DiskWords.growth(worst.use(), false))
                .evidence(DiskWords.partsSentence(pod, worst.counts()))
                .evidence("The kubelet evicts the pod above this limit.")
                .evidence(worst.rule());
        worst.fix().accept(problem);
        near.stream().skip(1).limit(2).forEach(other -> problem.evidence("It also uses " + other.usage() + "."));
        return outlook != null && (outlook.isWarning() || worst.isNote())
                ? DiskWords.setSeverityByGrowth(problem, outlook)
                : problem;
    }

    /** Returns the limits of the pod, its containers and its emptyDir volumes. */
    private static List<Limit> limits(Facts facts, DiskSpace space, PodDisk pod) {
        // These are the three limits of localStorageEviction in pkg/kubelet/eviction/eviction_manager.go.
        StorageSpec spec = pod.spec();
        List<Limit> limits = new ArrayList<>();
        if (spec.limit() > 0) {
            Use parts = use(pod, _ -> true, spec.limit());
            boolean hasUnlimitedContainer = facts.spec().containers().stream()
                    .anyMatch(each -> !spec.containerLimits().containsKey(each.name()));
            limits.add(new Limit(
                    "its ephemeral-storage limit",
                    spec.limit(),
                    new Use(pod.bytes(), parts.perSecond(), parts.seconds()),
                    _ -> true,
                    hasUnlimitedContainer
                            ? "The limit is the sum of the containers' limits. Files of containers without one count against it too."
                            : "",
                    problem -> StorageFixes.ofContainer(problem, spec, null)));
        }
        new TreeMap<>(spec.containerLimits()).forEach((name, bytes) -> {
            Predicate<Part> counts = part -> part.name().equals(name)
                    && (part.kind() == PodDisk.Kind.LOGS
                            || (part.kind() == PodDisk.Kind.LAYER && !space.hasImageDisk()));
            if (bytes < spec.limit()) { // otherwise the pod's limit is reached first
                limits.add(new Limit(
                        "container " + name + "'s ephemeral-storage limit",
                        bytes,
                        use(pod, counts, bytes),
                        counts,
                        "",
                        problem -> StorageFixes.ofContainer(problem, spec, name)));
            }
        });
        for (StorageSpec.Volume volume : spec.volumes()) {
            Predicate<Part> counts =
                    part -> part.kind() == PodDisk.Kind.EMPTY_DIR && part.name().equals(volume.name());
            if (volume.hasEvictionLimit()) {
                limits.add(new Limit(
                        "volume " + volume.name() + "'s sizeLimit",
                        volume.sizeLimit(),
                        pod.sum(counts),
                        counts,
                        "",
                        problem -> StorageFixes.ofVolume(problem, volume)));
            }
        }
        return limits;
    }

    /** Sums the use of these parts. Logs count as growth only if they reach the limit before they are rotated. */
    private static Use use(PodDisk pod, Predicate<Part> counts, long limitBytes) {
        Use files = pod.sum(counts.and(part -> part.kind() != PodDisk.Kind.LOGS));
        Use logs = pod.sum(counts.and(part -> part.kind() == PodDisk.Kind.LOGS));
        return files.plus(limitBytes - files.amount() < ROTATED_LOG_BYTES ? logs : logs.withoutGrowth());
    }
}
