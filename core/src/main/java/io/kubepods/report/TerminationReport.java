package io.kubepods.report;

import io.kubepods.fairness.Gap;
import io.kubepods.kubelet.Lifecycle;
import io.kubepods.oom.OomCause;
import io.kubepods.oom.OomIncident;
import io.kubepods.reporter.Known;
import io.kubepods.termination.EndedContainer;
import io.kubepods.termination.Shortage;
import io.kubepods.termination.Suspicion;
import io.kubepods.termination.Termination;
import io.kubepods.termination.TerminationCause;
import io.kubepods.termination.TerminationLog;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The latest abnormal ends, newest first. {@link Termination} describes the values.
 *
 * @param dropped whose ends are missing, because there were too many
 */
public record TerminationReport(List<Entry> terminations, List<Gap> dropped) {
    /** @param sentence only facts */
    public record Entry(
            Instant time,
            @Nullable String namespace,
            @Nullable String pod,
            @Nullable String podUid,
            TerminationCause cause,
            @Nullable OomCause oomCause,
            List<EndedContainer> containers,
            Lifecycle.@Nullable Disruption disruption,
            @Nullable Shortage shortage,
            Reason<Termination> sentence,
            @Nullable Reason<Suspicion> suspicion)
            implements PodName {}

    public static TerminationReport of(List<Termination> ends) {
        return new TerminationReport(ends.stream().map(TerminationReport::entry).toList(), List.of());
    }

    public static TerminationReport of(TerminationLog log) {
        return new TerminationReport(of(log.all()).terminations, log.gaps().all());
    }

    public static Entry entry(Termination end) {
        OomIncident oom = end.cause() == TerminationCause.OOM ? end.oom() : null;
        Suspicion suspicion = Suspicion.of(end);
        return new Entry(
                end.time(),
                Known.text(end.namespace()),
                Known.text(end.pod()),
                Known.text(end.podUid()),
                end.cause(),
                oom == null ? null : oom.cause(),
                end.containers(),
                end.disruption(),
                end.shortage(),
                Reason.of(end),
                suspicion == null ? null : Reason.of(suspicion));
    }
}
