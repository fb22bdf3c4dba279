package io.kubepods.diagnosis.problems.checks.termination;

import static io.kubepods.diagnosis.problems.HumanUnits.bytes;
import static io.kubepods.diagnosis.problems.HumanUnits.duration;

import io.kubepods.diagnosis.problems.GrowthWords;
import io.kubepods.oom.OomIncident;
import io.kubepods.termination.TerminatedContainer;
import io.kubepods.termination.Termination;
import io.kubepods.linux.cgroup.Value;
import io.kubepods.measure.growth.Trend;
import io.kubepods.measure.history.Growth;
import io.kubepods.measure.history.Series;
import io.kubepods.model.runtime.ThreadUse;
import java.time.Duration;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** How a container's memory developed before its end. */
final class GrowthEvidence {
    private static final int SUDDEN_SECONDS = 20;

    /** A JVM with a full heap is at its CPU limit too, but only for about its last 45 s. */
    private static final int QUEUE_SECONDS = 120;

    /** Of the 12 values in that time. The last one is cut short, and a busy node can lower another. */
    private static final int QUEUE_VALUES = 10;

    private static final int AT_LIMIT_PERCENT = 90;

    private GrowthEvidence() {}

    static String sentence(Termination end, TerminatedContainer container, boolean isOneOfSeveral) {
        Trend trend = trend(end, container);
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
    static boolean mayLeak(Termination end) {
        OomIncident oom = end.oom();
        Trend trend =
                end.containers().isEmpty() ? null : trend(end, end.containers().getFirst());
        if (oom == null
                || trend == null
                || !Value.isNumber(oom.limitBytes())
                || end.workloadOrNone().runsGuest()) {
            return false;
        }
        return 2 * trend.peakBytes() >= oom.limitBytes() && !Value.isNumber(oom.unattributedBytes());
    }

    /** True if a CPU limit has held the container back in its last minutes, and a garbage collector does not explain that. */
    static boolean mayQueueWork(Termination end) {
        boolean wasCollecting = end.measurements().stream()
                .flatMap(each -> Stream.ofNullable(each.runtimeOrUnknown().threads()))
                .anyMatch(ThreadUse::isCollectorBusy);
        return !wasCollecting && end.history().stream().anyMatch(each -> wasAtLimit(each.throttledPercent()));
    }

    private static boolean wasAtLimit(Series percent) {
        long count = IntStream.range(0, percent.size())
                .filter(i -> percent.secondsAgo()[i] < QUEUE_SECONDS && percent.values()[i] >= AT_LIMIT_PERCENT)
                .count();
        return count >= QUEUE_VALUES;
    }

    /** Returns null also if a jump at the end was larger than the steady growth. */
    private static @Nullable Trend trend(Termination end, TerminatedContainer container) {
        Growth last = container.memory();
        long jump = last != null && last.shape().is(Growth.Shape.JUMP) ? last.toBytes() - last.fromBytes() : 0;
        return end.trendOf(container.container())
                .filter(trend -> trend.toBytes() - trend.fromBytes() > jump)
                .orElse(null);
    }
}
