package io.kubepods.diagnosis.growth;

import io.kubepods.diagnosis.growth.RecordedRun.Sample;
import io.kubepods.measure.growth.Forecast;
import io.kubepods.measure.growth.Trend;
import io.kubepods.measure.growth.Urgency;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToLongFunction;

/** A way to warn of leaks: ours, and two others for comparison. */
interface LeakRule {
    /** Returns the predicted seconds until the kill for each second with a warning; NaN if the rule predicts no time. */
    Map<Long, Double> warnings(RecordedRun run);

    /** @param least the lowest urgency that counts */
    record Agent(Urgency least) implements LeakRule {
        @Override
        public Map<Long, Double> warnings(RecordedRun run) {
            Map<Long, Double> warnings = new TreeMap<>();
            FloorHistory history = new FloorHistory(new TrendFinder(), 0);
            for (Sample sample : run.samples()) {
                history.add(sample.second() * 1_000_000_000L, sample.unreclaimable());
                Trend trend = history.trend();
                Forecast forecast =
                        trend == null ? null : Forecast.of(trend, Forecast.Room.ofContainer(trend, run.limit()), null);
                if (forecast != null && forecast.urgency().compareTo(least) >= 0) {
                    warnings.put(sample.second(), (double) forecast.secondsLeft());
                }
            }
            return warnings;
        }
    }

    /** The alert {@code predict_linear(working_set[window], ahead) > limit} with {@code for: pending}, all in seconds. */
    record PredictLinear(int window, int ahead, int pending) implements LeakRule {
        @Override
        public Map<Long, Double> warnings(RecordedRun run) {
            Map<Long, Double> warnings = new TreeMap<>();
            long since = -1;
            for (int i = 0; i < run.samples().size(); i++) {
                long now = run.samples().get(i).second();
                Line line = Line.fit(last(window, run.samples().subList(0, i + 1)), Sample::workingSet);
                if (line.at(now + ahead) > run.limit()) {
                    since = since < 0 ? now : since;
                    if (now - since >= pending) {
                        warnings.put(now, (run.limit() - line.at(now)) / line.slope);
                    }
                } else {
                    since = -1;
                }
            }
            return warnings;
        }
    }

    /**
     * The rule of coroot 370a33f (docs/inspections/memory.md, auditor/memory.go), on anonymous memory. It looks at one hour by default. Another
     * window also scales its other times, so that it has a chance with short runs.
     *
     * @param percent the growth per window above which it warns; 10 by default
     */
    record Coroot(int window, int percent) implements LeakRule {
        @Override
        public Map<Long, Double> warnings(RecordedRun run) {
            Map<Long, Double> warnings = new TreeMap<>();
            for (int i = 0; i < run.samples().size(); i++) {
                long now = run.samples().get(i).second();
                if (now >= 0.8 * window && isLeak(last(window, run.samples().subList(0, i + 1)), now, run.limit())) {
                    warnings.put(now, Double.NaN);
                }
            }
            return warnings;
        }

        private boolean isLeak(List<Sample> samples, long now, long limit) {
            List<Sample> longest = longestWithoutRestart(samples);
            if (longest.size() < Math.max(10, samples.size() / 3)) {
                return false;
            }
            Line line = Line.fit(longest, Sample::anon);
            Line tail = Line.fit(last(window / 4, longest), Sample::anon);
            double growth = line.slope * window;
            double before = line.at(now - window);
            return growth >= 0.05 * limit
                    && tail.slope >= 0.3 * line.slope
                    && 100 * growth > percent * (before > 0 ? before : line.at(now));
        }

        /** A fall by more than half counts as a restart. */
        private static List<Sample> longestWithoutRestart(List<Sample> samples) {
            List<Sample> longest = List.of();
            int start = 0;
            for (int end = 1; end <= samples.size(); end++) {
                if (end == samples.size()
                        || 2 * samples.get(end).anon() < samples.get(end - 1).anon()) {
                    longest = end - start > longest.size() ? samples.subList(start, end) : longest;
                    start = end;
                }
            }
            return longest;
        }
    }

    /** Includes both ends, like a range of Prometheus 2. */
    static List<Sample> last(int seconds, List<Sample> samples) {
        int first = samples.size() - 1;
        long oldest = samples.get(first).second() - seconds;
        while (first > 0 && samples.get(first - 1).second() >= oldest) {
            first--;
        }
        return samples.subList(first, samples.size());
    }

    /** A line of least squares. With one sample, its values are NaN. */
    record Line(double meanSecond, double meanBytes, double slope) {
        static Line fit(List<Sample> samples, ToLongFunction<Sample> bytes) {
            double x = 0;
            double y = 0;
            double xx = 0;
            double xy = 0;
            for (Sample sample : samples) {
                double second = (double) sample.second();
                double value = (double) bytes.applyAsLong(sample);
                x += second;
                y += value;
                xx += second * second;
                xy += second * value;
            }
            int n = samples.size();
            return new Line(x / n, y / n, (n * xy - x * y) / (n * xx - x * x));
        }

        double at(long second) {
            return meanBytes + slope * (second - meanSecond);
        }
    }
}
