package io.kubepods.plugin.check;

import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.problems.Trait;
import io.kubepods.plugin.check.probe.ProbeFix;
import io.kubepods.plugin.check.probe.ProbeKill;
import io.kubepods.plugin.objects.ApiPod;
import io.kubepods.plugin.objects.Controller;
import java.util.List;
import tools.jackson.databind.JsonNode;

/**
 * The input of the checks.
 *
 * @param known the agent's problems and notes, and the terminations with their causes
 */
record KnownPod(ApiPod api, Related related, List<Problem> known, Activity activity) {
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

    /** What the agent sees of this container now. */
    ProbeFix.Seen seen(String container) {
        List<Problem> measured = known.stream()
                .filter(each -> container.equals(each.container()) && each.time() == null)
                .toList();
        return activity.seen(container, measured, api);
    }

    boolean wasKilledByProbe(String container) {
        return known.stream()
                .anyMatch(
                        each -> container.equals(each.container()) && each.id().equals(ProbeKill.ID) && !each.isNote());
    }

    boolean hasCrashed(String container) {
        return known.stream()
                .anyMatch(each -> container.equals(each.container())
                        && each.time() != null
                        && !each.isNote()
                        && !PluginCatalogue.has(each, Trait.KILLED_BY_KUBELET));
    }
}
