package io.kubepods.plugin.check;

import io.kubepods.diagnosis.Problem;
import io.kubepods.plugin.objects.ApiPod;
import io.kubepods.plugin.objects.Controller;
import java.util.List;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;

/**
 * The input of the checks.
 *
 * @param known the agent's problems and notes, and the terminations with their causes
 * @param isIdle tests the name of a container
 */
record KnownPod(ApiPod api, Related related, List<Problem> known, Predicate<String> isIdle) {
    List<Controller> owners() {
        return related.owners();
    }

    JsonNode nodeFailure() {
        return related.node().unreadiness();
    }

    /** True if it should run, and its status is up to date. */
    boolean shouldRun() {
        return !api.hasEnded() && !api.isDeleted() && nodeFailure().isMissingNode();
    }

    boolean shouldRunOnNode() {
        return shouldRun() && !api.node().isEmpty();
    }

    /** The problems that the agent measures in this container now. */
    List<Problem> measured(String container) {
        return known.stream()
                .filter(each -> container.equals(each.container()) && each.time() == null)
                .toList();
    }

    boolean wasKilledByProbe(String container) {
        return known.stream()
                .anyMatch(
                        each -> container.equals(each.container()) && each.id().equals(ProbeKill.ID) && !each.isNote());
    }
}
