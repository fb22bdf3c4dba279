package io.kubepods.diagnosis.report.reporter;

import io.kubepods.termination.Termination;
import io.kubepods.measure.history.CpuHistory;
import io.kubepods.measure.history.Series;
import io.kubepods.measure.history.Timeline;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The last ten minutes of a container before its restarts. A row shows them, as the container's graph does. */
final class EarlierInstances {
    private record Point(long secondsAgo, long value) {}

    private final Instant now;
    private final List<Timeline> timelines = new ArrayList<>();
    private boolean wasKilledAtLimit;

    /** @param ends those of the container's pod */
    EarlierInstances(String container, List<Termination> ends, Instant now) {
        this.now = now;
        for (Termination end : ends) {
            end.history().stream()
                    .filter(each -> each.container().equals(container))
                    .forEach(timelines::add);
            wasKilledAtLimit |= end.isCountedKill()
                    && end.containerName().equals(container)
                    && Objects.requireNonNull(end.oom()).cause().isLimitInSpec()
                    && end.time().isAfter(now.minusSeconds(Series.SECONDS));
        }
    }

    /** In bytes; 0 if there is none. */
    long highestWorkingSet() {
        return points(Timeline::workingSetBytes).mapToLong(Point::value).max().orElse(0);
    }

    /** A record has no share without page cache. So only an OOM kill shows one, and the result is 0 otherwise. */
    double highestShare() {
        return wasKilledAtLimit ? 1 : 0;
    }

    /** @param spans the running instance's shares of throttled periods, the oldest first. This fills those that are null */
    void addThrottling(List<@Nullable Double> spans) {
        points(Timeline::throttledPercent).forEach(point -> {
            int index = spans.size() - 1 - (int) (point.secondsAgo / CpuHistory.SPAN_SECONDS);
            if (index >= 0 && spans.get(index) == null) {
                spans.set(index, point.value / 100.0);
            }
        });
    }

    private Stream<Point> points(Function<Timeline, Series> which) {
        return timelines.stream()
                .flatMap(each -> points(which.apply(each), Duration.between(each.end(), now)))
                .filter(point -> point.secondsAgo >= 0 && point.secondsAgo <= Series.SECONDS);
    }

    private static Stream<Point> points(Series series, Duration sinceEnd) {
        return IntStream.range(0, series.size())
                .mapToObj(i -> new Point(sinceEnd.toSeconds() + series.secondsAgo()[i], series.values()[i]));
    }
}
