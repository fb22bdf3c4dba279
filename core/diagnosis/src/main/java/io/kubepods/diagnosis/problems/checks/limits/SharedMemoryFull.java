package io.kubepods.diagnosis.problems.checks.limits;

import static io.kubepods.diagnosis.problems.HumanUnits.bytes;
import static io.kubepods.diagnosis.problems.HumanUnits.limit;

import io.kubepods.diagnosis.problems.Check;
import io.kubepods.diagnosis.problems.Edit;
import io.kubepods.diagnosis.problems.Facts;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.problems.Trait;
import io.kubepods.measure.LimitUse;
import io.kubepods.measure.limits.SharedMemory;
import io.kubepods.model.kubelet.QuantityText;
import java.util.Objects;

/** Reports a /dev/shm that is nearly full. Without a measurement, the pod's total shmem can raise a suspicion. */
public final class SharedMemoryFull implements Check {
    public static final String FIX =
            "Mount an emptyDir with medium: Memory and a sizeLimit of 256Mi at /dev/shm. Its files count against the memory limit.";
    public static final Edit EDIT = Edit.of(Edit.SHARED_MEMORY, "64Mi", "256Mi");

    private static final String EFFECT =
            "When it is full, programs get \"No space left on device\" or SIGBUS, whatever the memory limit is.";

    @Override
    public Kind kind() {
        return new Kind(
                        "shared_memory_full",
                        Scope.POD,
                        "90 % of the pod's `/dev/shm` are used. It has 64 MiB unless a volume replaces it. Measuring it needs the privilege level `full` and Linux 5.12. Without these, the agent suspects this problem if the pod has about 64 MiB of shared memory.",
                        "Mount an `emptyDir` with `medium: Memory` at `/dev/shm`, or raise its `sizeLimit`.")
                .with(Trait.MAY_BE_UNPROVEN);
    }

    @Override
    public Result run(Facts facts) {
        SharedMemory shm = facts.podCgroup().sharedMemory();
        if (shm == null) {
            return Result.FINE;
        }
        long size = Objects.requireNonNullElse(shm.sizeBytes(), SharedMemory.DEFAULT_BYTES);
        Edit edit = shm.isVolume() ? Edit.of(Edit.SHARED_MEMORY, limit(size), QuantityText.bytes(2 * size)) : EDIT;
        String fix = shm.isVolume()
                ? "Raise the sizeLimit of the memory volume at " + edit.words() + ", or delete files there."
                : FIX;
        Long usedBytes = shm.usedBytes();
        if (usedBytes != null) {
            double share = shm.usedShare();
            if (!LimitUse.isNear(share)) {
                return Result.FINE;
            }
            String state = share < 0.99 ? "nearly full: " : "full: ";
            return Result.of(Problem.titled("/dev/shm is " + state + bytes(usedBytes) + " of " + limit(size))
                    .severity(60 * share)
                    .evidence(EFFECT)
                    .fix(fix, edit));
        }
        if (!LimitUse.isNear(LimitUse.share(shm.podShmemBytes(), size))) {
            return Result.FINE;
        }
        int otherVolumes = facts.spec().memoryVolumes().size() - (shm.isVolume() ? 1 : 0);
        if (otherVolumes > 0 || !SharedMemory.looksFull(shm.podShmemBytes(), size)) {
            return Result.unknown("space in /dev/shm", "it needs the level full and Linux 5.12");
        }
        return Result.of(Problem.titled("/dev/shm is probably full")
                .severity(40)
                .evidence(
                        "The pod has " + bytes(shm.podShmemBytes()) + " of tmpfs files and shared memory, and /dev/shm "
                                + (shm.sizeBytes() == null ? "usually has " : "has ") + limit(size) + ".")
                .evidence(EFFECT)
                .suspicion("That memory is in /dev/shm. To prove it, run df /dev/shm in the container.")
                .fix(fix, edit));
    }
}
