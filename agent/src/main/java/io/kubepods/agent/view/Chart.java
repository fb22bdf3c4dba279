package io.kubepods.agent.view;

import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.termination.TerminationCause;
import io.kubepods.measure.history.Series;
import io.kubepods.measure.history.Timeline;
import io.kubepods.model.kubelet.QuantityText;
import io.kubepods.diagnosis.report.PodReport;
import io.kubepods.diagnosis.report.TerminationReport;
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
 * @param levels request and limit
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

    /** The charts of a container name, with all its instances of that time. */
    record Pair(String container, Instant end, boolean isCurrent, List<Chart> charts) {}

    /** For each container its latest minutes. Its last termination gets charts of its own if these would show too little of it. */
    static List<Pair> of(PodReport pod) {
        Map<String, List<Timeline>> byName = pod.history().stream()
                .filter(each -> each.workingSetBytes().size() > 1)
                .collect(Collectors.groupingBy(Timeline::container, TreeMap::new, Collectors.toList()));
        List<Pair> pairs = new ArrayList<>();
        byName.forEach((name, timelines) -> {
            List<TerminationReport.Entry> ends = pod.terminations().stream()
                    .filter(end -> end.containers().stream()
                            .anyMatch(each -> each.container().equals(name)))
                    .toList();
            if (timelines.size() > 1
                    && timelines
                            .get(1)
                            .end()
                            .plusSeconds(Series.SECONDS / 2)
                            .isBefore(timelines.get(0).end())) {
                pairs.add(new Plot(timelines.subList(1, timelines.size()), ends).pair());
            }
            pairs.add(new Plot(timelines, ends).pair());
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

    /** Moves the text of a request aside if it is close to that of the limit. */
    int indent(Label level) {
        Label first = levels.getFirst();
        return !level.equals(first) && Math.abs(level.position - first.position) < 2 * TOP ? 90 : 0;
    }

    /** Converts times and values to coordinates. */
    private static final class Plot {
        private final Timeline newest;
        private final List<Timeline> runs;
        private final List<TerminationReport.Entry> ends;
        private final int seconds;
        private long highest;

        /** @param timelines newest first. An instance that has survived OOM kills has several. */
        Plot(List<Timeline> timelines, List<TerminationReport.Entry> ends) {
            Set<String> ids = new HashSet<>();
            this.ends = ends;
            newest = timelines.getFirst();
            runs = timelines.stream()
                    .filter(run -> age(run.end()) < Series.SECONDS && ids.add(run.containerId()))
                    .toList();
            long oldest = runs.stream()
                    .mapToLong(run -> age(run.end()) + run.workingSetBytes().secondsAgo()[0])
                    .max()
                    .orElse(0);
            seconds = IntStream.of(60, 120, 240)
                    .filter(length -> length >= oldest)
                    .findFirst()
                    .orElse(Series.SECONDS);
        }

        private Plot(Timeline run, int seconds) {
            newest = run;
            runs = List.of(run);
            ends = List.of();
            this.seconds = seconds;
        }

        Pair pair() {
            Chart memory = chart(
                    "Working set",
                    Timeline::workingSetBytes,
                    false,
                    newest.requestBytes(),
                    newest.limitBytes(),
                    QuantityText::measured);
            Chart cpu = chart(
                    "CPU",
                    Timeline::millicores,
                    true,
                    newest.requestMillicores(),
                    newest.limitMillicores(),
                    QuantityText::milliCpu);
            boolean isCurrent = ends.stream().noneMatch(end -> end.time().equals(newest.end()));
            List<Chart> charts = new ArrayList<>(List.of(memory, cpu));
            Series floor = newest.floorBytes();
            if (floor != null) {
                charts.add(new Plot(newest, floor.secondsAgo()[0])
                        .chart(
                                "Memory that cannot be reclaimed",
                                _ -> floor,
                                false,
                                newest.requestBytes(),
                                newest.limitBytes(),
                                QuantityText::measured));
            }
            return new Pair(newest.container(), newest.end(), isCurrent, charts);
        }

        private Chart chart(
                String title,
                Function<Timeline, Series> which,
                boolean isCpu,
                @Nullable Long request,
                @Nullable Long limit,
                LongFunction<String> unit) {
            highest = 100;
            String throttled = isCpu ? path(Timeline::throttledPercent, true, true) : "";
            highest = LongStream.concat(
                            runs.stream()
                                    .flatMapToLong(run ->
                                            LongStream.of(which.apply(run).values())),
                            Stream.of(request, limit, 2L)
                                    .filter(Objects::nonNull)
                                    .mapToLong(Long::longValue))
                    .max()
                    .orElseThrow();
            List<Label> levels = new ArrayList<>();
            if (limit != null) {
                levels.add(new Label(
                        y(limit), (limit.equals(request) ? "limit and request " : "limit ") + unit.apply(limit)));
            }
            if (request != null && !request.equals(limit)) {
                levels.add(new Label(y(request), "request " + unit.apply(request)));
            }
            List<Label> amounts = LongStream.of(0, highest / 2, highest)
                    .mapToObj(value -> new Label(y(value), unit.apply(value)))
                    .toList();
            List<Label> times = IntStream.of(seconds, seconds / 2, 0)
                    .mapToObj(age -> new Label(
                            x(age), newest.end().minusSeconds(age).toString().substring(11, 19)))
                    .toList();
            return new Chart(
                    title,
                    path(which, isCpu, false),
                    path(which, isCpu, true),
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
            for (TerminationReport.Entry end : ends) {
                long age = age(end.time());
                if (age >= 0 && age <= seconds) {
                    boolean hasRoom = x(age) <= freeUntil && x(age) >= MARK_WIDTH;
                    marks.add(new Label(
                            x(age),
                            hasRoom
                                    ? mark(end.cause()
                                            .in(TerminationCause.class)
                                            .orElse(TerminationCause.UNKNOWN))
                                    : ""));
                    freeUntil = hasRoom ? x(age) - MARK_WIDTH : freeUntil;
                }
            }
            return marks;
        }

        /** @param isAverage true if each value stands for the ten seconds before it, so that a missing one leaves a gap */
        private String path(Function<Timeline, Series> which, boolean isAverage, boolean isFilled) {
            StringBuilder path = new StringBuilder();
            String close = isFilled ? "V" + BOTTOM : "";
            for (Timeline run : runs) {
                Series series = which.apply(run);
                long before = age(run.end()) + run.workingSetBytes().secondsAgo()[0];
                boolean isOpen = false;
                for (int i = 0; i < series.size(); i++) {
                    long age = age(run.end()) + series.secondsAgo()[i];
                    long from = isAverage ? Math.max(age, Math.min(before, age + SPAN_SECONDS)) : age;
                    long y = y(series.values()[i]);
                    if (age <= seconds) {
                        if (!isOpen || (isAverage && from < before)) {
                            path.append(isOpen ? close : "").append("M" + x(from) + " " + (isFilled ? BOTTOM : y));
                        }
                        path.append(isAverage ? "V" + y + "H" + x(age) : "L" + x(age) + " " + y);
                        isOpen = true;
                    }
                    before = age;
                }
                path.append(isOpen ? close : "");
            }
            return path.toString();
        }

        private long age(Instant time) {
            return Math.round(Duration.between(time, newest.end()).toMillis() / 1e3);
        }

        private long x(long age) {
            return RIGHT - (RIGHT - LEFT) * Math.min(age, seconds) / seconds;
        }

        private long y(long value) {
            return BOTTOM - Math.round((BOTTOM - TOP) * ((double) value / highest));
        }
    }
}
