package io.kubepods.diagnosis.problems.checks.storage;

import static io.kubepods.diagnosis.problems.HumanUnits.bytes;
import static io.kubepods.diagnosis.problems.HumanUnits.limit;

import io.kubepods.diagnosis.problems.Alert;
import io.kubepods.diagnosis.problems.Check;
import io.kubepods.diagnosis.problems.Facts;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.problems.ProblemLine;
import io.kubepods.diagnosis.problems.TerminationProblems;
import io.kubepods.diagnosis.problems.Trait;
import io.kubepods.diagnosis.problems.Trigger;
import io.kubepods.measure.limits.SharedMemory;
import io.kubepods.measure.storage.PodDisk;
import io.kubepods.measure.storage.Use;
import io.kubepods.model.kubelet.Pod;
import io.kubepods.model.kubelet.StorageSpec;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reports a PersistentVolumeClaim or a memory volume that is nearly full, or will be full soon. */
public final class VolumeFull implements Check {
    private static final double NEARLY_FULL_SHARE = 0.95;
    private static final double FULL_SHARE = 0.995;

    /** The smallest volume to suspect. Tokens and secrets are in tmpfs too, and could be taken for its files. */
    private static final long MIN_SUSPECTED_BYTES = 4 << 20;

    private static final String EFFECT = "Writes to a full volume fail with \"No space left on device\".";

    @Override
    public Kind kind() {
        return new Kind(
                        "volume_full",
                        Scope.POD,
                        "A PersistentVolumeClaim, or a memory volume with a `sizeLimit`, has used 95 % of its space or inodes, or is steadily filling and will soon be full. Writes to a full volume fail. This check needs `--kubelet.stats`. Without that flag, the agent can only suspect that a memory volume is full, and only if the pod has exactly one.",
                        "Delete files, or enlarge the claim or the `sizeLimit`.")
                .with(Trait.MAY_BE_UNPROVEN)
                .alerts(Trigger.afterMinutes(Alert.PROBLEM, 4));
    }

    @Override
    public Result run(Facts facts) {
        List<StorageSpec.Volume> volumes =
                (facts.pod() == null ? StorageSpec.NONE : facts.pod().storage()).volumes();
        List<String> names = volumes.stream()
                .filter(StorageSpec.Volume::hasFixedSize)
                .map(StorageSpec.Volume::name)
                .toList();
        PodDisk pod = DiskWords.podDiskOrNull(facts);
        if (names.isEmpty()) {
            return Result.FINE;
        }
        if (pod == null) {
            return suspectFromShmem(facts, volumes);
        }
        List<Problem> found = pod.fixedVolumes().stream()
                .flatMap(volume -> Stream.concat(
                        problemIfFilling(volume, volume.use(), volume.size(), /* isInodes= */ false),
                        problemIfFilling(volume, volume.inodes(), volume.maxInodes(), /* isInodes= */ true)))
                .sorted(Comparator.comparingInt(Problem::severity).reversed())
                .toList();
        boolean hasProblem = !found.isEmpty() && !found.getFirst().isNote();
        Result byKernel = !hasProblem && hasJustExited(facts) ? suspectFromShmem(facts, volumes) : Result.FINE;
        if (byKernel.problem() != null) {
            return byKernel;
        }
        if (!found.isEmpty()) {
            Problem.Builder worst = found.getFirst().toBuilder();
            found.stream()
                    .skip(1)
                    .limit(2)
                    .forEach(other -> worst.evidence(ProblemLine.quote("Also,", List.of(other))));
            return Result.of(worst);
        }
        return names.stream()
                .filter(name -> pod.fixedVolumes().stream()
                        .noneMatch(volume -> volume.name().equals(name)))
                .findFirst()
                .map(name -> Result.unknown("free space in volume " + name, "the kubelet has not measured it"))
                .orElse(Result.FINE);
    }

    /** Returns true if a container has just exited. The last measurement may be older than the write that failed. */
    private static boolean hasJustExited(Facts facts) {
        Pod pod = facts.pod();
        return pod != null
                && pod.lastExit()
                        .filter(facts.time().minus(TerminationProblems.JUST_NOW)::isBefore)
                        .isPresent();
    }

    /** Suspects that the pod's only memory volume is full, if the pod's shmem is about as large as that volume. */
    private static Result suspectFromShmem(Facts facts, List<StorageSpec.Volume> volumes) {
        // The kernel counts all tmpfs files together with shared memory. A volume at /dev/shm has a check of its own.
        List<StorageSpec.Volume> inMemory = volumes.stream()
                .filter(each -> each.medium() == StorageSpec.Medium.MEMORY)
                .toList();
        Long shmem = facts.podCgroup().shmemBytes();
        if (inMemory.size() != 1
                || shmem == null
                || isInDevShm(facts.podCgroup().sharedMemory())) {
            return DiskWords.notMeasured(facts);
        }
        StorageSpec.Volume volume = inMemory.getFirst();
        if (volume.sizeLimit() < MIN_SUSPECTED_BYTES || !SharedMemory.looksFull(shmem, volume.sizeLimit())) {
            return DiskWords.notMeasured(facts);
        }
        Problem.Builder problem = Problem.titled("memory volume " + volume.name() + " is probably full")
                .severity(40)
                .evidence("The pod has " + bytes(shmem)
                        + " of tmpfs files and shared memory, and the volume's sizeLimit is "
                        + limit(volume.sizeLimit()) + ".")
                .evidence(EFFECT)
                .suspicion("That memory is in the volume. To prove it, run df in the container.");
        return Result.of(StorageFixes.ofVolume(problem, volume));
    }

    private static boolean isInDevShm(@Nullable SharedMemory shm) {
        return shm != null && (shm.isVolume() || shm.usedShare() > 0.5);
    }

    private static Stream<Problem> problemIfFilling(PodDisk.FixedVolume volume, Use use, long size, boolean isInodes) {
        Use.Outlook outlook = use.outlook(size);
        boolean isNearlyFull = use.amount() >= NEARLY_FULL_SHARE * size;
        if (size <= 0 || (!isNearlyFull && outlook == null)) {
            return Stream.empty();
        }
        boolean isFull = use.amount() >= FULL_SHARE * size;
        boolean isClaim = !volume.claim().isEmpty();
        String state = outlook == null ? "is nearly full" : "is full " + DiskWords.in(outlook.left()) + " at this rate";
        Problem.Builder problem = Problem.titled(
                        (isClaim ? "claim " + volume.claim() : "memory volume " + volume.name()) + " "
                                + (isFull ? "is full" : state))
                .severity(isFull ? Problem.WORST_WARNING : 50)
                .evidence("It holds " + DiskWords.amount(use.amount(), isInodes) + " of "
                        + DiskWords.amount(size, isInodes) + ".")
                .evidence(DiskWords.growth(use, isInodes))
                .evidence(EFFECT)
                .fix("Delete files, or raise the claim's requests.storage if its storage class allows expansion.");
        if (!isClaim) {
            StorageFixes.ofVolume(
                    problem, new StorageSpec.Volume(volume.name(), StorageSpec.Medium.MEMORY, volume.size()));
        }
        if (outlook != null && !isFull && (outlook.isWarning() || !isNearlyFull)) {
            DiskWords.setSeverityByGrowth(problem, outlook);
        }
        return Stream.of(problem.build());
    }
}
