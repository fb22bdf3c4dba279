package io.kubepods.diagnosis.report.reporter;

import io.kubepods.measure.history.CpuHistory;
import io.kubepods.measure.history.Series;
import io.kubepods.measure.history.Timeline;
import io.kubepods.termination.Termination;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The measurements of the last ten minutes from before a container's restarts, for its row in the node's report. */
final class EarlierInstances {
    private record Point(long secondsAgo, long value) {}

    private final Instant now;
    private final List<Timeline> timelines = new ArrayList<>();
    private boolean wasKilledAtLimit;

    /** Takes the container's measurements from the terminations of its pod. */
    EarlierInstances(String container, List<Termination> terminations, Instant now) {
        this.now = now;
        for (Termination termination : terminations) {
            termination.history().stream()
                    .filter(each -> each.container().equals(container))
                    .forEach(timelines::add);
            wasKilledAtLimit |= termination.isCountedKill()
                    && termination.containerName().equals(container)
                    && Objects.requireNonNull(termination.oom()).cause().isLimitInSpec()
                    && termination.time().isAfter(now.minusSeconds(Series.SECONDS));
        }
    }

    /** Returns the highest working set in bytes; 0 if there is none. */
    long highestWorkingSet() {
        return points(Timeline::workingSetBytes).mapToLong(Point::value).max().orElse(0);
    }

    /**
     * Returns the highest share of the memory limit without page cache: 1 after an OOM kill at a limit, and otherwise
     * 0. The record of a termination does not have this share.
     */
    double highestShare() {
        return wasKilledAtLimit ? 1 : 0;
    }

    /** Fills the nulls in the running instance's shares of throttled periods, which are ordered oldest first. */
    void addThrottling(List<@Nullable Double> spans) {
        points(Timeline::throttledPercent).forEach(point -> {
            int index = spans.size() - 1 - (int) (point.secondsAgo / CpuHistory.SPAN_SECONDS);
            if (index >= 0 && spans.get(index) == null) {
                spans.set(index, point.value / 100.0);
            }
        });
    }

    private Stream<Point> points(Function<Timeline, Series> seriesOf) {
        return timelines.stream()
                .flatMap(each -> points(seriesOf.apply(each), Duration.between(each.end(), now)))
                .filter(point -> point.secondsAgo >= 0 && point.secondsAgo <= Series.SECONDS);
    }

    private static Stream<Point> points(Series series, Duration sinceEnd) {
        return IntStream.range(0, series.size())
                .mapToObj(i -> new Point(sinceEnd.toSeconds() + series.secondsAgo()[i], series.values()[i]));
    }
}
