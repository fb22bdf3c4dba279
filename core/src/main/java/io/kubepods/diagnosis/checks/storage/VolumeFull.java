package io.kubepods.diagnosis.checks.storage;

import io.kubepods.diagnosis.Check;
import io.kubepods.diagnosis.Facts;
import io.kubepods.diagnosis.Problem;
import io.kubepods.kubelet.StorageSpec;
import io.kubepods.storage.PodDisk;
import io.kubepods.storage.Use;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

public final class VolumeFull implements Check {
    private static final double NEARLY_FULL = 0.95;
    private static final double FULL = 0.995;

    @Override
    public Kind kind() {
        return new Kind(
                "volume_full",
                Scope.POD,
                "A PersistentVolumeClaim, or a memory volume with a `sizeLimit`, has used 95 % of its space or inodes, or its use grows"
                        + " steadily and will soon fill it. Then writes fail. This check needs `--kubelet.stats`.",
                "Delete files, or enlarge the claim or the `sizeLimit`.");
    }

    @Override
    public Result run(Facts facts) {
        List<String> names = (facts.pod() == null
                        ? StorageSpec.NONE
                        : facts.pod().storage())
                .volumes().stream()
                        .filter(StorageSpec.Volume::hasFixedSize)
                        .map(StorageSpec.Volume::name)
                        .toList();
        PodDisk pod = DiskWords.measured(facts);
        if (names.isEmpty() || pod == null) {
            return names.isEmpty() ? Result.FINE : DiskWords.notMeasured(facts);
        }
        List<Problem> found = pod.fixedVolumes().stream()
                .flatMap(volume -> Stream.concat(
                        problem(volume, volume.use(), volume.size(), false),
                        problem(volume, volume.inodes(), volume.maxInodes(), true)))
                .sorted(Comparator.comparingInt(Problem::severity).reversed())
                .toList();
        if (!found.isEmpty()) {
            Problem.Builder worst = found.get(0).toBuilder();
            found.stream().skip(1).limit(2).forEach(other -> worst.evidence("Also, " + other.title() + "."));
            return Result.of(worst);
        }
        return names.stream()
                .filter(name -> pod.fixedVolumes().stream()
                        .noneMatch(volume -> volume.name().equals(name)))
                .findFirst()
                .map(name -> Result.unknown("free space in volume " + name, "the kubelet has not measured it"))
                .orElse(Result.FINE);
    }

    private static Stream<Problem> problem(PodDisk.FixedVolume volume, Use use, long size, boolean isInodes) {
        Duration left = use.timeUntil(size);
        if (size <= 0 || (use.amount() < NEARLY_FULL * size && left == null)) {
            return Stream.empty();
        }
        boolean isFull = use.amount() >= FULL * size;
        boolean isClaim = !volume.claim().isEmpty();
        String state = left == null ? "is nearly full" : "will be full " + DiskWords.in(left) + " at this rate";
        return Stream.of(Problem.titled((isClaim ? "claim " + volume.claim() : "memory volume " + volume.name()) + " "
                        + (isFull ? "is full" : state))
                .severity(isFull ? 80 : left == null ? 50 : 60)
                .evidence("It holds " + DiskWords.amount(use.amount(), isInodes) + " of "
                        + DiskWords.amount(size, isInodes) + ".")
                .evidence(DiskWords.growth(use, isInodes))
                .evidence("Writes to a full volume fail with \"No space left on device\".")
                .fix(
                        isClaim
                                ? "Delete files, or raise the claim's requests.storage if its storage class allows expansion."
                                : "Delete files, or raise the volume's sizeLimit. Its files also count against the memory limit.")
                .build());
    }
}
