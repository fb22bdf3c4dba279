package io.kubepods.agent.view;

import io.kubepods.diagnosis.problems.HumanUnits;
import io.kubepods.diagnosis.report.ContainerReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The parts of a container's memory as a bar that is 100 wide at the limit. 64Mi of a 256Mi limit are 25 wide. */
record MemoryBar(String label, List<Segment> segments) {
    record Segment(String cssClass, String x, String width) {}

    private record Part(String name, @Nullable Long bytes) {}

    /** Returns null if the parts are unknown, and without a limit, because the bar would always be full. */
    static @Nullable MemoryBar of(ContainerReport.Memory memory) {
        long fullBytes = Math.max(orZero(memory.limitBytes()), orZero(memory.usageBytes()));
        if (orZero(memory.limitBytes()) == 0 || memory.anonBytes() == null) {
            return null;
        }
        List<Part> parts = List.of(
                new Part("anon", memory.anonBytes()),
                new Part("shmem", memory.shmemBytes()),
                new Part("kernel", memory.kernelBytes()),
                new Part("cache", memory.cacheBytes()));
        List<Segment> segments = new ArrayList<>();
        double x = 0;
        for (Part part : parts) {
            double width = Math.max(0, Math.min(100 - x, 100.0 * orZero(part.bytes) / fullBytes));
            if (width >= 0.5) {
                segments.add(new Segment(part.name.substring(0, 1), rounded(x), rounded(width)));
            }
            x += width;
        }
        String label = parts.stream()
                .map(part -> part.name + " " + HumanUnits.bytes(part.bytes))
                .collect(Collectors.joining(", "));
        return new MemoryBar(label, segments);
    }

    private static long orZero(@Nullable Long bytes) {
        return bytes == null ? 0 : bytes;
    }

    private static String rounded(double value) {
        return String.format(Locale.ROOT, "%.1f", value);
    }
}
