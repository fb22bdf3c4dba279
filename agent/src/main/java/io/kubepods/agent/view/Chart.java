package io.kubepods.agent.view;

import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.report.PodReport;
import io.kubepods.diagnosis.report.TerminationReport;
import io.kubepods.measure.history.Series;
import io.kubepods.measure.history.Timeline;
import io.kubepods.model.kubelet.QuantityText;
import io.kubepods.termination.TerminationCause;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The shapes of a chart of memory or CPU, in the coordinates of {@code Chart.jte}.
 *
 * @param line the values, as an SVG path like {@code area} and {@code throttled}
 * @param levels the lines of request and limit
 * @param marks the terminations
 * @param times the labels of the horizontal axis; {@code amounts} are those of the vertical axis
 */
record Chart(
        String title,
        String line,
        String area,
        String throttled,
        List<Label> levels,
        List<Label> marks,
        List<Label> times,
        List<Label> amounts) {
    static final int LEFT = 56;
    static final int RIGHT = 510;
    static final int TOP = 18;
    static final int BOTTOM = 150;

    /** The width that the text of a mark needs on a phone, whose font is larger. */
    private static final int MARK_WIDTH = 115;

    private static final int SPAN_SECONDS = 10;

    record Label(long position, String text) {}

    /** The charts of all instances of a container up to {@code end}. They are current unless it terminated then. */
    record Pair(String container, Instant end, boolean isCurrent, List<Chart> charts) {}

    /**
     * Returns the charts of each container's latest minutes, worst problems first. Its last termination gets charts of
     * its own if the latest minutes would show too little of it.
     */
    static List<Pair> of(PodReport pod) {
        Map<String, List<Timeline>> byName = pod.history().stream()
                .filter(each -> each.workingSetBytes().size() > 1)
                .collect(Collectors.groupingBy(Timeline::container, TreeMap::new, Collectors.toList()));
        List<Pair> pairs = new ArrayList<>();
        byName.forEach((name, timelines) -> {
            List<TerminationReport.Entry> terminations = pod.terminations().stream()
                    .filter(termination -> termination.containers().stream()
                            .anyMatch(each -> each.container().equals(name)))
                    .toList();
            boolean hasOldTermination = timelines.size() > 1
                    && timelines
                            .get(1)
                            .end()
                            .plusSeconds(Series.SECONDS / 2)
                            .isBefore(timelines.get(0).end());
            if (hasOldTermination) {
                pairs.add(new Plot(timelines.subList(1, timelines.size()), terminations).pair());
            }
            pairs.add(new Plot(timelines, terminations).pair());
        });
        pairs.sort(Comparator.<Pair>comparingInt(pair -> -severity(pod, pair.container))
                .thenComparing(pair -> pair.charts.getFirst().marks.isEmpty()));
        return pairs;
    }

    private static int severity(PodReport pod, String container) {
        return pod.problems().stream()
                .filter(each -> container.equals(each.container()))
                .mapToInt(Problem::severity)
                .max()
                .orElse(0);
    }

    /** Returns how far to move the text of a request aside; 0 unless it is close to the text of the limit. */
    int indent(Label level) {
        Label first = levels.getFirst();
        return !level.equals(first) && Math.abs(level.position - first.position) < 2 * TOP ? 90 : 0;
    }

    /** Converts times and values to coordinates. */
    private static final class Plot {
        private final Timeline newest;
        private final List<Timeline> runs;
        private final List<TerminationReport.Entry> terminations;
        private final int widthSeconds;
        private long topValue;

        /** Plots the timelines, which are ordered newest first. An instance that has survived OOM kills has several. */
        Plot(List<Timeline> timelines, List<TerminationReport.Entry> terminations) {
            Set<String> ids = new HashSet<>();
            this.terminations = terminations;
            newest = timelines.getFirst();
            runs = timelines.stream()
                    .filter(run -> secondsBeforeEnd(run.end()) < Series.SECONDS && ids.add(run.containerId()))
                    .toList();
            long oldestSeconds = runs.stream()
                    .mapToLong(run ->
                            secondsBeforeEnd(run.end()) + run.workingSetBytes().secondsAgo()[0])
                    .max()
                    .orElse(0);
            widthSeconds = IntStream.of(60, 120, 240)
                    .filter(length -> length >= oldestSeconds)
                    .findFirst()
                    .orElse(Series.SECONDS);
        }

        private Plot(Timeline run, int widthSeconds) {
            newest = run;
            runs = List.of(run);
            terminations = List.of();
            this.widthSeconds = widthSeconds;
        }

        Pair pair() {
            Chart memory = chart(
                    "Working set",
                    Timeline::workingSetBytes,
                    /* isCpu= */ false,
                    newest.requestBytes(),
                    newest.limitBytes(),
                    QuantityText::measured);
            Chart cpu = chart(
                    "CPU",
                    Timeline::millicores,
                    /* isCpu= */ true,
                    newest.requestMillicores(),
                    newest.limitMillicores(),
                    QuantityText::milliCpu);
            boolean isCurrent = terminations.stream()
                    .noneMatch(termination -> termination.time().equals(newest.end()));
            List<Chart> charts = new ArrayList<>(List.of(memory, cpu));
            Series floor = newest.floorBytes();
            if (floor != null) {
                charts.add(new Plot(newest, floor.secondsAgo()[0])
                        .chart(
                                "Memory that cannot be reclaimed",
                                _ -> floor,
                                /* isCpu= */ false,
                                newest.requestBytes(),
                                newest.limitBytes(),
                                QuantityText::measured));
            }
            return new Pair(newest.container(), newest.end(), isCurrent, charts);
        }

        private Chart chart(
                String title,
                Function<Timeline, Series> seriesOf,
                boolean isCpu,
                @Nullable Long request,
                @Nullable Long limit,
                LongFunction<String> format) {
            topValue = 100; // throttling is in percent
            String throttled =
                    isCpu ? path(Timeline::throttledPercent, /* isAverage= */ true, /* isFilled= */ true) : "";
            topValue = LongStream.concat(
                            runs.stream()
                                    .flatMapToLong(run ->
                                            LongStream.of(seriesOf.apply(run).values())),
                            Stream.of(request, limit, 2L)
                                    .filter(Objects::nonNull)
                                    .mapToLong(Long::longValue))
                    .max()
                    .orElseThrow();
            List<Label> levels = new ArrayList<>();
            if (limit != null) {
                levels.add(new Label(
                        y(limit), (limit.equals(request) ? "limit and request " : "limit ") + format.apply(limit)));
            }
            if (request != null && !request.equals(limit)) {
                levels.add(new Label(y(request), "request " + format.apply(request)));
            }
            List<Label> amounts = LongStream.of(0, topValue / 2, topValue)
                    .mapToObj(value -> new Label(y(value), format.apply(value)))
                    .toList();
            List<Label> times = IntStream.of(widthSeconds, widthSeconds / 2, 0)
                    .mapToObj(secondsAgo -> new Label(
                            x(secondsAgo),
                            newest.end().minusSeconds(secondsAgo).toString().substring(11, 19)))
                    .toList();
            return new Chart(
                    title,
                    path(seriesOf, isCpu, /* isFilled= */ false),
                    path(seriesOf, isCpu, /* isFilled= */ true),
                    throttled,
                    levels,
                    marks(),
                    times,
                    amounts);
        }

        private static String mark(TerminationCause cause) {
            return switch (cause) {
                case OOM -> "OOM-killed";
                case ERROR -> "failed";
                case UNKNOWN -> "ended";
                default -> cause.label();
            };
        }

        private List<Label> marks() {
            List<Label> marks = new ArrayList<>();
            long freeUntil = RIGHT;
            for (TerminationReport.Entry termination : terminations) {
                long secondsAgo = secondsBeforeEnd(termination.time());
                if (secondsAgo >= 0 && secondsAgo <= widthSeconds) {
                    boolean hasRoom = x(secondsAgo) <= freeUntil && x(secondsAgo) >= MARK_WIDTH;
                    marks.add(new Label(
                            x(secondsAgo),
                            hasRoom
                                    ? mark(termination
                                            .cause()
                                            .in(TerminationCause.class)
                                            .orElse(TerminationCause.UNKNOWN))
                                    : ""));
                    if (hasRoom) {
                        freeUntil = x(secondsAgo) - MARK_WIDTH;
                    }
                }
            }
            return marks;
        }

        /** Returns an SVG path. If {@code isAverage}, each value covers the ten seconds before it, so gaps show. */
        private String path(Function<Timeline, Series> seriesOf, boolean isAverage, boolean isFilled) {
            StringBuilder path = new StringBuilder();
            String close = isFilled ? "V" + BOTTOM : "";
            for (Timeline run : runs) {
                Series series = seriesOf.apply(run);
                long previousSecondsAgo =
                        secondsBeforeEnd(run.end()) + run.workingSetBytes().secondsAgo()[0];
                boolean hasStartedShape = false;
                for (int i = 0; i < series.size(); i++) {
                    long secondsAgo = secondsBeforeEnd(run.end()) + series.secondsAgo()[i];
                    long fromSecondsAgo = isAverage
                            ? Math.max(secondsAgo, Math.min(previousSecondsAgo, secondsAgo + SPAN_SECONDS))
                            : secondsAgo;
                    long y = y(series.values()[i]);
                    if (secondsAgo <= widthSeconds) {
                        if (!hasStartedShape || (isAverage && fromSecondsAgo < previousSecondsAgo)) {
                            path.append(hasStartedShape ? close : "")
                                    .append("M" + x(fromSecondsAgo) + " " + (isFilled ? BOTTOM : y));
                        }
                        path.append(isAverage ? "V" + y + "H" + x(secondsAgo) : "L" + x(secondsAgo) + " " + y);
                        hasStartedShape = true;
                    }
                    previousSecondsAgo = secondsAgo;
                }
                path.append(hasStartedShape ? close : "");
            }
            return path.toString();
        }

        private long secondsBeforeEnd(Instant time) {
            return Math.round(Duration.between(time, newest.end()).toMillis() / 1e3);
        }

        private long x(long secondsAgo) {
            return RIGHT - (RIGHT - LEFT) * Math.min(secondsAgo, widthSeconds) / widthSeconds;
        }

        private long y(long value) {
            return BOTTOM - Math.round((BOTTOM - TOP) * ((double) value / topValue));
        }
    }
}
