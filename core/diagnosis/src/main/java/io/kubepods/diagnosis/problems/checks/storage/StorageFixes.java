package io.kubepods.diagnosis.problems.checks.storage;

import io.kubepods.diagnosis.problems.Edit;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.model.kubelet.QuantityText;
import io.kubepods.model.kubelet.StorageSpec;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Raises the limits of storage. No measurement says how much a program will write, so a step doubles the limit. */
public final class StorageFixes {
    private static final long MIN_DISK_STEP_BYTES = 100L << 20;
    private static final String OR_LESS = ". If that fills too, let it write less or delete old files.";

    /** The messages of pkg/kubelet/eviction/helpers.go, 1.34. */
    private static final Pattern EVICTION = Pattern.compile(
            "EmptyDir volume \"(?<volume>[^\"]+)\" exceeds|Container (?<container>\\S+) exceeded its local|exceeds the total limit");

    private StorageFixes() {}

    /** Sets the fix that raises the limit which the kubelet's message names. Changes nothing if it names none. */
    public static void afterEviction(Problem.Builder problem, String message, StorageSpec spec) {
        Matcher limit = EVICTION.matcher(message);
        if (!limit.find()) {
            return;
        }
        if (limit.group("volume") == null) {
            ofContainer(problem, spec, limit.group("container"));
        }
        spec.volumes().stream()
                .filter(each -> each.name().equals(limit.group("volume")))
                .forEach(each -> ofVolume(problem, each));
    }

    /** Raises the named container's limit. Null means the pod's limit, raised in the container with the highest. */
    static Problem.Builder ofContainer(Problem.Builder problem, StorageSpec spec, @Nullable String name) {
        return new TreeMap<>(spec.containerLimits())
                .entrySet().stream()
                        .filter(each -> name == null || each.getKey().equals(name))
                        .max(Map.Entry.comparingByValue())
                        .map(each -> raiseOnDisk(
                                each.getKey(),
                                "limits.ephemeral-storage",
                                each.getValue(),
                                name == null ? spec.limit() : each.getValue()))
                        .map(edit -> problem.fix("Raise " + edit.words() + OR_LESS, edit))
                        .orElseGet(() -> problem.fix("Raise limits.ephemeral-storage of its containers" + OR_LESS));
    }

    static Problem.Builder ofVolume(Problem.Builder problem, StorageSpec.Volume volume) {
        String field = "spec.volumes." + volume.name() + ".emptyDir.sizeLimit";
        long size = volume.sizeLimit();
        boolean isInMemory = volume.medium() == StorageSpec.Medium.MEMORY;
        Edit edit = isInMemory
                ? Edit.of(field, QuantityText.bytes(size), QuantityText.bytes(2 * size))
                : raiseOnDisk(null, field, size, size);
        return problem.fix(
                "Raise the sizeLimit of volume " + volume.name() + edit.range()
                        + (isInMemory ? ", or delete files. Its files also count against the memory limit." : OR_LESS),
                edit);
    }

    private static Edit raiseOnDisk(@Nullable String container, String field, long bytes, long stepBytes) {
        return new Edit(
                container,
                field,
                QuantityText.bytes(bytes),
                QuantityText.bytes(bytes + Math.max(stepBytes, MIN_DISK_STEP_BYTES)));
    }
}
