package io.kubepods.agent.view;

import io.kubepods.diagnosis.problems.HumanUnits;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.measure.history.Series;
import io.kubepods.measure.history.Timeline;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** The history of a container's memory or throttling in one line of a terminal. */
record TextChart(String label, String text) {
    private static final String BARS = "▁▂▃▄▅▆▇█";
    private static final int WIDTH = 24;

    /** Returns null if the problem has no chart, or there are too few values. */
    static @Nullable TextChart of(Problem problem, List<Timeline> history) {
        Timeline run = timeline(problem, history);
        if (run == null) {
            return null;
        }
        if (Problem.MEMORY.equals(problem.chart())) {
            Series memory = Objects.requireNonNullElse(run.floorBytes(), run.workingSetBytes());
            long peak = peak(memory);
            long top = Math.max(peak, Objects.requireNonNullElse(run.limitBytes(), 0L));
            return of("Memory", memory, top, HumanUnits.bytes(peak), problem);
        }
        if (Problem.THROTTLED.equals(problem.chart())) {
            return of("Throttled", run.throttledPercent(), 100, peak(run.throttledPercent()) + " %", problem);
        }
        return null;
    }

    /** Returns the newest timeline for a lasting problem, or the one that ends within 10 s of a termination. */
    private static @Nullable Timeline timeline(Problem problem, List<Timeline> history) {
        Instant time = problem.time();
        return history.stream()
                .filter(each -> problem.container() == null || each.container().equals(problem.container()))
                .filter(each ->
                        time == null || Duration.between(time, each.end()).abs().toSeconds() <= 10)
                .filter(each ->
                        problem.containerId() == null || each.containerId().equals(problem.containerId()))
                .findFirst()
                .orElse(null);
    }

    private static long peak(Series series) {
        return LongStream.of(series.values()).max().orElse(0);
    }

    private static @Nullable TextChart of(String label, Series series, long top, String peak, Problem problem) {
        if (series.size() < 3 || peak(series) == 0) {
            return null;
        }
        int seconds = series.secondsAgo()[0];
        String time = HumanUnits.duration(Duration.ofSeconds(seconds));
        String range = problem.time() == null ? "the last " + time : "the " + time + " before";
        return new TextChart(label, bars(series, seconds, top) + " up to " + peak + " in " + range);
    }

    /**
     * Returns the bars, which are full at {@code top}. Each has the highest value of its time. An empty one repeats the
     * bar before it.
     */
    private static String bars(Series series, int seconds, long top) {
        int width = Math.min(WIDTH, series.size());
        long[] highest = new long[width];
        Arrays.fill(highest, -1);
        for (int i = 0; i < series.size(); i++) {
            int bar = (seconds - series.secondsAgo()[i]) * width / (seconds + 1);
            highest[bar] = Math.max(highest[bar], series.values()[i]);
        }
        StringBuilder bars = new StringBuilder();
        long value = 0;
        for (long each : highest) {
            if (each >= 0) {
                value = each;
            }
            bars.append(BARS.charAt((int) Math.round((BARS.length() - 1.0) * Math.min(value, top) / top)));
        }
        return bars.toString();
    }
}
