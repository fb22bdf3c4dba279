package io.kubepods.agent.view;

import io.kubepods.diagnosis.problems.HumanUnits;
import io.kubepods.diagnosis.report.PodReport;
import io.kubepods.measure.throttling.Delay;
import io.kubepods.measure.throttling.DelayEstimator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The longest delay of each minute in seconds, by a CPU limit and by other work, as bars like in {@link Chart}. */
record DelayChart(List<Double> byLimit, List<Double> byOthers) {
    private static final int MINUTE_WIDTH = (Chart.RIGHT - Chart.LEFT) / Delay.MINUTES;
    static final int BAR_WIDTH = MINUTE_WIDTH / 2 - 1;

    /** The lowest top of the scale, so that the delay of a single period does not fill the chart. */
    private static final double MIN_SCALE_SECONDS = 0.4;

    record Bar(String cssClass, int x, long height) {}

    /** Returns null if the container had no delay. */
    static @Nullable DelayChart of(PodReport pod, String container) {
        return pod.containers().stream()
                .filter(each -> each.container().equals(container))
                .map(each -> new DelayChart(each.throttleDelays(), each.contentionDelays()))
                .filter(chart -> chart.seconds().findAny().isPresent())
                .findFirst()
                .orElse(null);
    }

    private Stream<Double> seconds() {
        return Stream.concat(byLimit.stream(), byOthers.stream());
    }

    /** Returns false for the value that marks a container which never catches up with its work. */
    private static boolean isKnown(double seconds) {
        return seconds < DelayEstimator.AT_LIMIT_SECONDS;
    }

    boolean hasUnknown() {
        return !seconds().allMatch(DelayChart::isKnown);
    }

    private double scaleSeconds() {
        return seconds().filter(DelayChart::isKnown).reduce(MIN_SCALE_SECONDS, Math::max);
    }

    /** Returns the labels of the vertical axis. */
    List<Chart.Label> amounts() {
        Chart.Label zero = new Chart.Label(Chart.BOTTOM, "0");
        return seconds().noneMatch(each -> each > 0 && isKnown(each))
                ? List.of(zero)
                : List.of(zero, label(scaleSeconds() / 2), label(scaleSeconds()));
    }

    private Chart.Label label(double seconds) {
        return new Chart.Label(Chart.BOTTOM - height(seconds), HumanUnits.delay(seconds));
    }

    /** Returns the height of a bar. The bar of an unknown delay rises above the scale. */
    private long height(double seconds) {
        return isKnown(seconds) ? Math.round((Chart.BOTTOM - Chart.TOP) * seconds / scaleSeconds()) : Chart.BOTTOM;
    }

    List<Bar> bars() {
        return Stream.concat(bars(byLimit, "k", 2 * BAR_WIDTH), bars(byOthers, "s", BAR_WIDTH))
                .toList();
    }

    private Stream<Bar> bars(List<Double> minutes, String cssClass, int offset) {
        return IntStream.range(0, minutes.size())
                .filter(age -> minutes.get(age) > 0)
                .mapToObj(age -> new Bar(
                        isKnown(minutes.get(age)) ? cssClass : "endless",
                        Chart.RIGHT - age * MINUTE_WIDTH - offset,
                        height(minutes.get(age))));
    }
}
