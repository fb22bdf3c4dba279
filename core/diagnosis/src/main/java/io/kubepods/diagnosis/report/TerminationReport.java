package io.kubepods.diagnosis.report;

import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.model.Code;
import io.kubepods.model.Gap;
import io.kubepods.model.kubelet.Lifecycle;
import io.kubepods.oom.incident.OomCause;
import io.kubepods.termination.Shortage;
import io.kubepods.termination.TerminatedContainer;
import io.kubepods.termination.Termination;
import io.kubepods.termination.TerminationCause;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The latest abnormal terminations, newest first. {@link Termination} describes the values.
 *
 * @param dropped the namespaces or pods whose terminations are missing, because there were too many
 */
public record TerminationReport(List<Entry> terminations, List<Gap> dropped) {
    /**
     * One termination. {@code sentence} has its problem in one line, without the suspicion. {@code problems} has
     * exactly that problem, which includes the problems from just before the termination.
     */
    public record Entry(
            Instant time,
            @Nullable String namespace,
            @Nullable String pod,
            @Nullable String podUid,
            Code<TerminationCause> cause,
            @Nullable Code<OomCause> oomCause,
            List<TerminatedContainer> containers,
            Lifecycle.@Nullable Disruption disruption,
            @Nullable Shortage shortage,
            String sentence,
            @Nullable String suspicion,
            List<Problem> problems)
            implements PodName {}
}
