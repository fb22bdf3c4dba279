package io.kubepods.diagnosis.growth;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.diagnosis.needs.AdviceSettings;
import io.kubepods.diagnosis.needs.MemoryUse;
import io.kubepods.diagnosis.needs.UsageObserver;
import io.kubepods.measure.growth.Forecast;
import io.kubepods.measure.growth.Trend;
import io.kubepods.model.kubelet.Resource;
import io.kubepods.model.kubelet.ResourceAmounts;
import io.kubepods.model.kubelet.Resources;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.IntToDoubleFunction;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Replays the memory of public services. docs/benchmarks.md has the sources and the results. {@code -Dtraces=FOLDER} must have google.csv.gz and
 * nezha.csv.gz, with one {@link PublicTrace} on each line.
 *
 * <p>For lower limits, it imitates the queries that {@code advise} sends to Prometheus.
 */
class TracesBenchmark {
    private static final int MINUTE = 60;
    private static final int HOUR = 3_600;
    private static final int DAY = 86_400;
    private static final long NANOS = 1_000_000_000L;

    /** The settings of the alert KubepodsMemoryGrows. */
    private static final int ALERT_WITHIN = DAY;

    private static final int ALERT_AFTER = 2 * MINUTE;

    /** So long does advise respect growth that has ended. */
    private static final int GROWTH_COUNTS = 2 * HOUR;

    private final Path folder = Path.of(
            Objects.requireNonNull(System.getProperty("traces"), "Set -Dtraces to the folder with the traces."));

    /** Counts a warning that returns within an hour once. */
    private static final class Episodes {
        private final int pendingSeconds;
        private int since = -1;
        private int lastAt = -2 * HOUR;
        private int count;

        Episodes(int pendingSeconds) {
            this.pendingSeconds = pendingSeconds;
        }

        void add(int second, boolean isOn) {
            since = !isOn ? -1 : since < 0 ? second : since;
            if (isOn && second - since >= pendingSeconds) {
                count += second - lastAt > HOUR ? 1 : 0;
                lastAt = second;
            }
        }
    }

    private List<PublicTrace> read(String... sets) throws IOException {
        List<PublicTrace> all = new ArrayList<>();
        for (String set : sets) {
            all.addAll(PublicTrace.readAll(folder.resolve(set + ".csv.gz")));
        }
        return all;
    }

    private static @Nullable Forecast forecast(FloorHistory history, double limit) {
        Trend trend = history.trend();
        return trend == null ? null : Forecast.of(trend, Forecast.Room.ofContainer(trend, (long) limit), null);
    }

    private static boolean warns(@Nullable Forecast forecast, long withinSeconds) {
        return forecast != null && forecast.isWarning() && forecast.secondsLeft() < withinSeconds;
    }

    /** The limit is above the peak, so every warning is false. */
    @ParameterizedTest
    @CsvSource({"1.1, 10, 45", "1.3, 1, 16"})
    void falseWarnings(double limitOfPeak, int mostAlerts, int mostProblems) throws IOException {
        int alerts = 0;
        int problems = 0;
        double days = 0;
        for (PublicTrace trace : read("google", "nezha")) {
            double limit = limitOfPeak * trace.peak();
            Episodes alert = new Episodes(ALERT_AFTER);
            Episodes problem = new Episodes(0);
            FloorHistory history = new FloorHistory(new TrendFinder(), 0);
            for (int second = 0; second <= trace.seconds(); second += MINUTE) {
                history.add(second * NANOS, trace.at(second));
                Forecast forecast = forecast(history, limit);
                alert.add(second, warns(forecast, ALERT_WITHIN));
                problem.add(second, warns(forecast, Long.MAX_VALUE));
            }
            alerts += alert.count;
            problems += problem.count;
            days += (double) trace.seconds() / DAY;
        }
        System.out.printf(
                "limit %.1f x peak: %d alerts and %d problems in %.0f days, or %.1f and %.1f in 1,000%n",
                limitOfPeak, alerts, problems, days, 1e3 * alerts / days, 1e3 * problems / days);
        assertTrue(1e3 * alerts / days <= mostAlerts && 1e3 * problems / days <= mostProblems);
    }

    /** Each leak is added to the end of a series, and fills a limit of twice its peak. */
    @Test
    void leaks() throws IOException {
        List<PublicTrace> traces = read("google", "nezha");
        long all = 0;
        long found = 0;
        for (int hours : List.of(1, 6, 24, 72)) {
            List<PublicTrace> longEnough = traces.stream()
                    .filter(each -> each.seconds() >= hours * HOUR)
                    .toList();
            long warned = longEnough.stream()
                    .filter(each -> warnsAhead(each, hours * HOUR))
                    .count();
            System.out.printf("leaks of %d h: %d of %d found ten minutes ahead%n", hours, warned, longEnough.size());
            all += longEnough.size();
            found += warned;
        }
        assertTrue(found >= 0.98 * all);
    }

    private static boolean warnsAhead(PublicTrace trace, int leakSeconds) {
        double limit = 2.0 * trace.peak();
        int start = trace.seconds() - leakSeconds;
        double rate = (limit - trace.at(trace.seconds())) / leakSeconds;
        IntToDoubleFunction bytes = second -> trace.at(second) + rate * Math.max(0, second - start);
        int kill = start;
        while (kill < trace.seconds() && bytes.applyAsDouble(kill) < limit) {
            kill += MINUTE;
        }
        FloorHistory history = new FloorHistory(new TrendFinder(), 0);
        for (int second = 0; second <= kill - 10 * MINUTE; second += MINUTE) {
            history.add(second * NANOS, (long) bytes.applyAsDouble(second));
        }
        return warns(forecast(history, limit), ALERT_WITHIN);
    }

    /** Learns from seven days under a limit of twice their peak, and checks on the next three. */
    @Test
    void advice() throws IOException {
        List<PublicTrace> jobs = read("google").stream()
                .filter(each -> each.seconds() + each.stepSeconds() >= 10 * DAY)
                .toList();
        double saved = 0;
        int withheld = 0;
        int exceeded = 0;
        int exceededByRule = 0;
        for (PublicTrace job : jobs) {
            long peak = job.peak(0, 7 * DAY);
            long later = job.peak(7 * DAY, job.seconds());
            long limit = advisedLimit(job, 2 * peak);
            saved += 1 - limit / (2.0 * peak);
            withheld += limit == 2 * peak ? 1 : 0;
            exceeded += later > limit ? 1 : 0;
            exceededByRule += later > 1.15 * peak ? 1 : 0;
        }
        System.out.printf(
                "advice for %d jobs: saves %.1f %%, %d withheld, %d limits exceeded; with the peak plus 15 %%, %d exceeded%n",
                jobs.size(), 100 * saved / jobs.size(), withheld, exceeded, exceededByRule);
        assertTrue(saved / jobs.size() >= 0.3 && exceeded <= exceededByRule);
    }

    /** The needs and the growth are the agent's. Their maxima over time stand for the queries of advise. */
    private static long advisedLimit(PublicTrace job, long limit) {
        Resources spec = new Resources(ResourceAmounts.NONE, Resource.MEMORY.amounts(limit));
        UsageObserver observer = new UsageObserver();
        FloorHistory history = new FloorHistory(new TrendFinder(), 0);
        MemoryUse use = new MemoryUse();
        long need = 0;
        boolean grows = false;
        for (int second = 0; second <= 7 * DAY; second += MINUTE) {
            use.usage = job.at(second);
            use.peak = Math.max(use.peak, use.usage);
            observer.memory().sample(second * NANOS, use, true);
            need = Math.max(
                    need,
                    observer.needs(spec, null, AdviceSettings.DEFAULT, true)
                            .memoryLimit()
                            .amount());
            history.add(second * NANOS, use.usage);
            grows |= 7 * DAY - second < GROWTH_COUNTS && forecast(history, (double) limit) != null;
        }
        return grows ? limit : need;
    }
}
