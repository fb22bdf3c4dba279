package io.kubepods.plugin.check;

import io.kubepods.diagnosis.Problem;
import io.kubepods.plugin.objects.Api;
import io.kubepods.plugin.objects.Controller;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** The failed attempts of a Job are over when it has succeeded. An agent sees that only if the last attempt ran on its node. */
final class CompletedJob {
    private CompletedJob() {}

    static boolean owns(List<Controller> owners, JsonNode pod) {
        return owners.stream()
                .anyMatch(owner -> owner.owns(pod)
                        && !Api.condition(owner.json(), "Complete", "True").isMissingNode());
    }

    static Problem settle(Problem problem) {
        return problem.time() == null
                ? problem
                : problem.toBuilder()
                        .severity(0)
                        .evidence("Its Job has succeeded since.")
                        .build();
    }
}
