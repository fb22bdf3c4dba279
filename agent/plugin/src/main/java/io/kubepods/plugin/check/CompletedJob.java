package io.kubepods.plugin.check;

import io.kubepods.diagnosis.problems.ObjectRef;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.plugin.objects.Api;
import io.kubepods.plugin.objects.Controller;
import java.util.List;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/** The failed attempts of a Job are over when it has succeeded. An agent sees that only if the last attempt ran on its node. */
public final class CompletedJob {
    private CompletedJob() {}

    public static boolean is(Controller job) {
        return !Api.condition(job.json(), "Complete", "True").isMissingNode();
    }

    /** @param json a missing node if the pod was not listed. A pod is named after its Job and its index */
    public static boolean owns(List<Controller> owners, ObjectRef pod, JsonNode json) {
        return owners.stream()
                .filter(CompletedJob::is)
                .anyMatch(job -> json.isMissingNode()
                        ? job.namespace().equals(pod.namespace())
                                && pod.name().matches(Pattern.quote(job.name()) + "(-\\d+)?-\\w{5}")
                        : job.owns(json));
    }

    public static Problem settle(Problem problem) {
        return problem.time() == null
                ? problem
                : problem.toBuilder()
                        .severity(0)
                        .evidence("Its Job has succeeded since.")
                        .build();
    }
}
