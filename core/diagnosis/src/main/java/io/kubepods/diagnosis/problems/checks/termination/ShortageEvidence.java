package io.kubepods.diagnosis.problems.checks.termination;

import static io.kubepods.diagnosis.problems.HumanUnits.bytes;
import static io.kubepods.diagnosis.problems.HumanUnits.limit;

import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.problems.Raise;
import io.kubepods.model.kubelet.Resource;
import io.kubepods.termination.Shortage;
import io.kubepods.termination.Termination;
import io.kubepods.termination.TerminationCause;
import java.util.List;
import java.util.stream.Collectors;

/** Describes who used the node's memory when it was short. */
final class ShortageEvidence {
    private ShortageEvidence() {}

    /** Adds who used the memory. Replaces the fix if there is a suspect, or if much memory is unexplained. */
    static Problem.Builder add(Problem.Builder problem, Termination termination) {
        Shortage shortage = termination.shortage();
        if (shortage == null) {
            return problem;
        }
        Shortage.Use victim = shortage.victim();
        List<Shortage.Use> suspects = shortage.suspects();
        problem.evidence(victim == null ? "" : "The pod used " + useAndRequest(victim) + ".")
                .evidence(suspectsSentence(suspects));
        // An OOM handler also acts while the node has free memory.
        Long unexplainedBytes = termination.cause() == TerminationCause.KILLED ? null : shortage.unexplainedBytes();
        if (unexplainedBytes != null) {
            return problem.evidence("That does not explain the shortage: " + bytes(unexplainedBytes)
                            + " were not used by any pod or service that the agent saw.")
                    .suspicion("A process took much memory and ended within seconds, or the kernel holds it.")
                    .fix("Read the node's kernel log and journal for that time.")
                    .fixedBy(Problem.OPERATOR);
        }
        if (suspects.isEmpty() || victim == null) {
            return problem;
        }
        if (!suspects.getFirst().includes(victim.name())) {
            return problem.suspicion("Others caused the shortage.")
                    .fix("Limit or reserve the memory of " + suspects.getFirst().name() + "."
                            + (victim.aboveRequest() > 0
                                    ? " A requests.memory that covers this pod's use protects it."
                                    : ""))
                    .fixedBy(Problem.OPERATOR);
        }
        if (shortage.culprit() != null) {
            return problem.suspicion("This pod caused the shortage.")
                    .fix(Raise.request(Resource.MEMORY))
                    .then("Or find out what fills the memory.")
                    .fixedBy(Problem.OWNER);
        }
        return problem.suspicion("This pod and the others caused the shortage together.")
                .fix("Give each of them a requests.memory that covers its use.");
    }

    private static String suspectsSentence(List<Shortage.Use> suspects) {
        String before = "In the " + Shortage.MINUTES + " minutes before, ";
        if (suspects.isEmpty()) {
            return before + "the agent saw no pod grow much beyond its request, and no system service.";
        }
        return suspects.stream()
                .map(use -> use.name()
                        + (use.grownBytes() < 1 << 20 ? " stayed at " : " grew by " + bytes(use.grownBytes()) + " to ")
                        + useAndRequest(use))
                .collect(Collectors.joining("; ", before, "."));
    }

    private static String useAndRequest(Shortage.Use use) {
        Long request = use.requestBytes();
        String used = bytes(use.workingSetBytes());
        if (request == null || request == 0) {
            return used + (request == null ? "" : ", without a request");
        }
        return used + (use.aboveRequest() > 0 ? ", " + bytes(use.aboveRequest()) + " above" : ", within")
                + " its request of " + limit(request);
    }
}
