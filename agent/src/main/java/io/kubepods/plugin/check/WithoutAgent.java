package io.kubepods.plugin.check;

import io.kubepods.diagnosis.Problem;
import io.kubepods.ends.termination.Termination;
import io.kubepods.plugin.check.log.LogEvidence;
import io.kubepods.plugin.objects.ApiPod;
import io.kubepods.plugin.objects.Described;
import io.kubepods.plugin.objects.Events;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** The terminations of a pod on a node that has no agent. */
public final class WithoutAgent {
    public record Verdict(Termination facts, Problem problem) {}

    private WithoutAgent() {}

    /** @param pod a missing node if it no longer exists */
    public static List<Verdict> terminations(JsonNode pod, Events events, Instant now) {
        ApiPod api = ApiPod.of(pod, events, now).orElse(null);
        EndProofs proofs = new EndProofs(api, events, Described.UNKNOWN, Activity.UNKNOWN, now, new HashSet<>());
        List<Verdict> verdicts = new ArrayList<>();
        for (End end : api == null ? End.ofEvents(events, now) : End.ofStatus(api, null)) {
            Problem problem = reworded(proofs.join(end)).toBuilder().count(1).build();
            verdicts.add(new Verdict(end.facts(), api == null ? problem : LogEvidence.withoutLog(api, problem)));
        }
        return verdicts;
    }

    /** Removes the advice to wait for the agent. */
    public static Problem reworded(Problem problem) {
        return End.NOT_EXAMINED.equals(problem.suspicion())
                ? problem.toBuilder()
                        .suspicion("It may be an OOM kill that the container runtime has not reported.")
                        .build()
                : problem;
    }
}
