package io.kubepods.diagnosis.problems.checks.termination;

import static io.kubepods.diagnosis.problems.HumanUnits.bytes;
import static io.kubepods.diagnosis.problems.HumanUnits.duration;

import io.kubepods.diagnosis.problems.GrowthWords;
import io.kubepods.linux.cgroup.Value;
import io.kubepods.measure.growth.Trend;
import io.kubepods.measure.history.Growth;
import io.kubepods.measure.history.Series;
import io.kubepods.model.runtime.ThreadUse;
import io.kubepods.oom.incident.OomIncident;
import io.kubepods.termination.TerminatedContainer;
import io.kubepods.termination.Termination;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Describes how a container's memory developed before its termination. */
final class GrowthEvidence {
    private static final int SUDDEN_SECONDS = 20;

    /** The time at a CPU limit that suggests a queue. A JVM with a full heap is there only for about its last 45 s. */
    private static final int QUEUE_SECONDS = 120;

    /** How many of its 12 values must be at the limit. The last is cut short, and a busy node can lower one. */
    private static final int QUEUE_VALUES = 10;

    private static final int AT_LIMIT_PERCENT = 90;

    private GrowthEvidence() {}

    /** Returns a sentence on the steady growth, or else on the last change of the working set; "" if unknown. */
    static String sentence(Termination termination, TerminatedContainer container, boolean isOneOfSeveral) {
        Trend trend = steadyGrowth(termination, container);
        if (trend != null) {
            return (isOneOfSeveral ? "The memory of " + container.container() : "Its memory") + " "
                    + GrowthWords.history(trend) + ", by " + GrowthWords.rate(trend) + ".";
        }
        Growth growth = container.memory();
        if (growth == null) {
            return "";
        }
        String subject = isOneOfSeveral ? "The working set of " + container.container() : "Its working set";
        String time = duration(Duration.ofSeconds(growth.seconds()));
        String range = " from " + bytes(growth.fromBytes()) + " to " + bytes(growth.toBytes());
        return subject
                + switch (growth.shape().in(Growth.Shape.class).orElse(Growth.Shape.GRADUAL)) {
                    case STEADY -> " had been near " + bytes(growth.toBytes()) + " for " + time + ".";
                    case GRADUAL -> " grew" + range + " in " + time + ".";
                    case JUMP ->
                        (growth.seconds() <= SUDDEN_SECONDS ? " jumped" : " grew") + range + " within " + time + ".";
                };
    }

    /** True if steady growth has filled the limit of an OOM kill. */
    static boolean mayLeak(Termination termination) {
        OomIncident oom = termination.oom();
        List<TerminatedContainer> containers = termination.containers();
        Trend trend = containers.isEmpty() ? null : steadyGrowth(termination, containers.getFirst());
        if (oom == null
                || trend == null
                || !Value.isNumber(oom.limitBytes())
                || termination.workloadOrNone().runsGuest()) {
            return false;
        }
        return 2 * trend.peakBytes() >= oom.limitBytes() && !Value.isNumber(oom.unattributedBytes());
    }

    /** True if a CPU limit has held the container back in its last minutes, and a garbage collector does not explain that. */
    static boolean mayQueueWork(Termination termination) {
        boolean wasCollecting = termination.measurements().stream()
                .flatMap(each -> Stream.ofNullable(each.runtimeOrUnknown().threads()))
                .anyMatch(ThreadUse::isCollectorBusy);
        return !wasCollecting && termination.history().stream().anyMatch(each -> wasAtLimit(each.throttledPercent()));
    }

    private static boolean wasAtLimit(Series percent) {
        long count = IntStream.range(0, percent.size())
                .filter(i -> percent.secondsAgo()[i] < QUEUE_SECONDS && percent.values()[i] >= AT_LIMIT_PERCENT)
                .count();
        return count >= QUEUE_VALUES;
    }

    /** Returns the steady growth before the termination; null without any, or if a final jump was larger. */
    private static @Nullable Trend steadyGrowth(Termination termination, TerminatedContainer container) {
        Growth last = container.memory();
        long jumpBytes = last != null && last.shape().is(Growth.Shape.JUMP) ? last.toBytes() - last.fromBytes() : 0;
        return termination
                .trendOf(container.container())
                .filter(trend -> trend.toBytes() - trend.fromBytes() > jumpBytes)
                .orElse(null);
    }
}
