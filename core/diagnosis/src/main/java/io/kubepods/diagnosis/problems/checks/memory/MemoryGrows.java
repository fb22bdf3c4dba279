package io.kubepods.diagnosis.problems.checks.memory;

import static io.kubepods.diagnosis.problems.HumanUnits.bytes;
import static io.kubepods.diagnosis.problems.HumanUnits.limit;

import io.kubepods.diagnosis.problems.Acceptance;
import io.kubepods.diagnosis.problems.Alert;
import io.kubepods.diagnosis.problems.Check;
import io.kubepods.diagnosis.problems.Facts;
import io.kubepods.diagnosis.problems.GrowthWords;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.problems.ProblemHistory;
import io.kubepods.diagnosis.problems.Step;
import io.kubepods.diagnosis.problems.Trigger;
import io.kubepods.measure.growth.Forecast;
import io.kubepods.measure.growth.Trend;
import io.kubepods.measure.growth.Urgency;
import io.kubepods.model.kubelet.Pod;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reports a container whose memory grows steadily towards a limit, as with a leak. */
public final class MemoryGrows implements Check {
    public static final String ID = "memory_grows";

    private static final long SOON_SECONDS = Duration.ofHours(1).toSeconds();

    @Override
    public Kind kind() {
        return new Kind(
                        ID,
                        Scope.RUNNING_CONTAINER,
                        "The container's memory that cannot be reclaimed [grows steadily](../numbers.md#leaks), and at this rate reaches the limit of"
                                + " the container, the pod or the node. It is only a note if the limit is far away, the growth may be a warm-up, or a program option should stop the growth."
                                + " While the growth pauses, it has no forecast. The pod of a `VirtualMachineInstance` never has this problem, because a guest's memory is meant to fill.",
                        "Look for a leak, or for a cache without a bound. A higher limit only delays the kill.",
                        Set.of(MemoryNearLimit.class, PodMemoryNearLimit.class))
                .alerts(Trigger.afterMinutes(Alert.MEMORY_GROWS, 1));
    }

    /** Returns true if the growth deserves an Event and an alert. After a kill by the same leak, the owner knows. */
    public static boolean isNews(@Nullable Forecast forecast, @Nullable Pod pod) {
        return forecast != null && isWarning(forecast, pod) && !forecast.isAgain();
    }

    public static boolean isWarning(@Nullable Forecast forecast, @Nullable Pod pod) {
        return forecast != null && forecast.isWarning() && (pod == null || !Acceptance.isAccepted(ID, pod.accepted()));
    }

    @Override
    public Result run(Facts facts) {
        Forecast forecast = facts.measured().memory().forecast();
        if (forecast == null) {
            Long watchedSeconds = facts.measured().memory().historySeconds();
            return watchedSeconds != null && watchedSeconds < Urgency.MIN_SECONDS
                    ? Result.unknown("growth of memory", "not watched long enough")
                    : Result.FINE;
        }
        Trend trend = forecast.trend();
        Problem.Builder problem = Problem.titled(title(forecast))
                .evidence("Its memory " + GrowthWords.history(trend) + ", not counting page cache.")
                .evidence(shmemSentence(facts.measured().memory().shmemBytes(), trend))
                .evidence(sharedLimitSentence(forecast));
        return Result.of(
                switch (forecast.urgency()) {
                    case DISTANT ->
                        problem.fix(forecast.bound() == null ? "This may be a warm-up, so look again later." : "");
                    case UNCLEAR ->
                        problem.suspicion(GrowthWords.UNCLEAR)
                                .fix(
                                        "Look again in a few minutes. If it still grows, take a heap profile before the kill.")
                                .chart(Problem.MEMORY);
                    case WARNING ->
                        problem.severity(forecast.secondsLeft() < SOON_SECONDS ? Problem.WORST_WARNING : 40)
                                .suspicion("It has a leak, or a cache that is too large for this limit.")
                                .fix(fix(forecast))
                                .history(history(forecast))
                                .lacks(Problem.MEMORY)
                                .chart(Problem.MEMORY);
                });
    }

    private static String title(Forecast forecast) {
        String rate = GrowthWords.rate(forecast.trend());
        if (forecast.isLevel()) {
            return "its memory grew by " + rate + ", but has levelled off for now";
        }
        return "its memory " + (forecast.isAgain() ? "is growing again, by " : "grows by ") + rate + ", and "
                + outlook(forecast);
    }

    /** Returns the alert's history, whose value is the seconds until the limit; 0 stands for no forecast. */
    private static ProblemHistory history(Forecast forecast) {
        // No new alert opens while the growth pauses, or if the same leak has already caused a kill.
        return forecast.isLevel()
                ? new ProblemHistory(null, 0.0, false)
                : new ProblemHistory(null, (double) Math.max(1, forecast.secondsLeft()), !forecast.isAgain());
    }

    private static String outlook(Forecast forecast) {
        return forecast.bound() != null
                ? "should stop near its " + forecast.bound() + " of "
                        + limit(forecast.room().limitBytes())
                : "at this rate " + reachedLimit(forecast.room()) + " in " + GrowthWords.about(forecast.secondsLeft());
    }

    private static String reachedLimit(Forecast.Room room) {
        return switch (room.limit()) {
            case CONTAINER -> "reaches its limit of " + limit(room.limitBytes());
            case POD -> "reaches the pod's limit of " + limit(room.limitBytes());
            case NODE -> "uses up the node's memory";
        };
    }

    private static String shmemSentence(@Nullable Long shmemBytes, Trend trend) {
        return shmemBytes == null || 2 * shmemBytes < trend.toBytes() - trend.fromBytes()
                ? ""
                : bytes(shmemBytes) + " of it is shared memory and files in memory volumes.";
    }

    private static String sharedLimitSentence(Forecast forecast) {
        Forecast.Room room = forecast.room();
        if (room.limit() == Forecast.Limit.CONTAINER) {
            return "";
        }
        String left = bytes(Math.max(0, room.freeBytes())) + " left";
        boolean othersMatter = room.othersBytesPerSecond() > forecast.trend().bytesPerSecond() / 10;
        String roomLeft = room.limit() == Forecast.Limit.POD
                ? "The pod has " + left
                : "The node has " + left + " until pods are evicted or killed";
        String othersGrowth =
                othersMatter ? ", and other containers grow by " + GrowthWords.rate(room.othersBytesPerSecond()) : "";
        return roomLeft + othersGrowth + ".";
    }

    private static List<Step> fix(Forecast forecast) {
        Step search = new Step.Advice("Find out what grows. "
                + (forecast.room().limit() == Forecast.Limit.NODE
                        ? "A limits.memory that fits the node protects the other pods."
                        : higherLimitSentence(forecast)));
        return forecast.room().limit() == Forecast.Limit.CONTAINER
                ? List.of(search, GrowthWords.GAIN_TIME)
                : List.of(search);
    }

    private static String higherLimitSentence(Forecast forecast) {
        return forecast.isLevel()
                ? "If it grows again, a higher limit only delays the kill."
                : GrowthWords.delay(forecast.trend(), forecast.room().limitBytes());
    }
}
