package io.kubepods.measure.throttling;

import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Decides whether a delay keeps returning. Only such a delay is a warning, and raises a recommended limit.
 *
 * @param minutes see {@link Delay#minutes}
 * @param threshold in seconds
 */
public record DelayedMinutes(List<Double> minutes, double threshold) {
    /** A delay of this many times the threshold also counts if it is rare. */
    public static final int LONG = 4;

    private static final int RARE_OCCURRENCES = 5;

    public boolean recurs() {
        return isFrequent() || isLongButRare();
    }

    public boolean isFrequent() {
        return delayed(Delay.MINUTES).size() >= Delay.RECURRING
                && !delayed(Delay.RECENT_MINUTES).isEmpty();
    }

    /** A rare delay is over when it has stayed away for twice its usual gap. */
    private boolean isLongButRare() {
        List<Integer> ages = longDelays();
        return ages.size() >= RARE_OCCURRENCES && ages.getFirst() <= 2 * span(ages) / (ages.size() - 1);
    }

    /** The time from the first delay to the latest. Call only if it {@link #recurs}. */
    public Duration lasted() {
        int frequent = isFrequent() ? span(delayed(Delay.MINUTES)) : 0;
        return Duration.ofMinutes(Math.max(frequent, isLongButRare() ? span(longDelays()) : 0));
    }

    /** Returns the ages of the delayed minutes, the newest first. A long streak that is over counts once. */
    public List<Integer> delayed(int last) {
        boolean isStreakOver = !wasAtLimit(0) && !wasAtLimit(1);
        return IntStream.range(0, Math.min(last, minutes.size()))
                .filter(age -> minutes.get(age) >= threshold)
                .filter(age -> !(isStreakOver && wasAtLimit(age) && wasAtLimit(age + 1)))
                .boxed()
                .toList();
    }

    /** Returns the ages of the minutes in which a long delay began, the newest first. */
    public List<Integer> longDelays() {
        return IntStream.range(0, minutes.size())
                .filter(age -> wasLong(age) && !wasLong(age + 1))
                .boxed()
                .toList();
    }

    private boolean wasLong(int age) {
        return age < minutes.size() && minutes.get(age) >= LONG * threshold;
    }

    private boolean wasAtLimit(int age) {
        return age < minutes.size() && minutes.get(age) >= DelayEstimator.AT_LIMIT_SECONDS;
    }

    private static int span(List<Integer> ages) {
        return ages.getLast() - ages.getFirst();
    }
}
