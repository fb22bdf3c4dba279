package io.kubepods.agent.support;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The chart's privilege levels and the metrics at each. KernelLabLevelsLiveTest checks this table. */
public enum Level {
    MINIMAL,
    STANDARD,
    FULL;

    /** Features that are absent below some level. */
    public enum Feature {
        CGROUPS(MINIMAL, "CPU, throttling, memory, pressure and limits"),
        OOMS(MINIMAL, "OOM kills, and whose limit it was"),
        DRIFT(MINIMAL, "cgroup files that differ from the spec (drift)"),
        NETWORK(STANDARD, "network traffic of pods and of the node; the pods' TCP connections and sockets"),
        SCORES(STANDARD, "`oom_score_adj` and its drift, `oom_score`, `oom_rank`"),
        VICTIM(FULL, "the OOM-killed process, and what filled the memory");

        private final Level from;
        private final String what;

        Feature(Level from, String what) {
            this.from = from;
            this.what = what;
        }

        public boolean isServedAt(Level level) {
            return level.compareTo(from) >= 0;
        }
    }

    /** The level's name in the chart and in deploy/manifests. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** The table in Markdown. */
    public static String table() {
        List<String> header = Stream.concat(
                        Stream.of("served"), Arrays.stream(values()).map(level -> "`" + level.label() + "`"))
                .toList();
        Stream<String> rows = Arrays.stream(Feature.values())
                .map(feature -> row(Stream.concat(
                        Stream.of(feature.what),
                        Arrays.stream(values()).map(level -> feature.isServedAt(level) ? "yes" : "absent"))));
        return row(header.stream()) + row(header.stream().map(_ -> "---")) + rows.collect(Collectors.joining());
    }

    private static String row(Stream<String> cells) {
        return cells.collect(Collectors.joining(" | ", "| ", " |\n"));
    }
}
