package io.kubepods.plugin.check;

import io.kubepods.diagnosis.problems.ObjectRef;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.plugin.objects.Api;
import io.kubepods.plugin.objects.Controller;
import java.util.List;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/**
 * Turns the failed attempts of a Job that has succeeded into notes. An agent knows of the success only if the last
 * attempt ran on its node.
 */
public final class CompletedJob {
    private CompletedJob() {}

    /** Returns true if the Job has succeeded. */
    public static boolean is(Controller job) {
        return !Api.condition(job.json(), "Complete", "True").isMissingNode();
    }

    /** Returns true if a completed Job owns the pod. If the pod's JSON is a missing node, the pod's name decides. */
    public static boolean owns(List<Controller> owners, ObjectRef pod, JsonNode json) {
        return owners.stream()
                .filter(CompletedJob::is)
                .anyMatch(job -> json.isMissingNode()
                        ? job.namespace().equals(pod.namespace())
                                && pod.name().matches(Pattern.quote(job.name()) + "(-\\d+)?-\\w{5}")
                        : job.owns(json));
    }

    /** Turns the problem into a note if it is about a termination. */
    public static Problem settle(Problem problem) {
        return problem.time() == null
                ? problem
                : problem.toBuilder()
                        .severity(0)
                        .evidence("Its Job has succeeded since.")
                        .build();
    }
}
