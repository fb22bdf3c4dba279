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
 * One existing pod with all that is known about it before the checks run. It is their input.
 *
 * @param known the agent's problems and notes, and the terminations with their causes
 */
record KnownPod(ApiPod api, Related related, List<Problem> known, Activity activity) {
    List<Controller> owners() {
        return related.owners();
    }

    /** Returns the node's condition Ready if the node is not ready, and otherwise a missing node. */
    JsonNode nodeFailure() {
        return related.node().unreadiness();
    }

    /** Returns true if the pod should run, and its status is up to date, because its node has not failed. */
    boolean shouldRun() {
        return !api.hasEnded() && !api.isDeleted() && nodeFailure().isMissingNode();
    }

    boolean shouldRunOnNode() {
        return shouldRun() && !api.node().isEmpty();
    }

    /** Returns what the agent sees of this container now. */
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

    /** Returns true if the container has a termination that is a problem, and that was no kill by the kubelet. */
    boolean hasCrashed(String container) {
        return known.stream()
                .anyMatch(each -> container.equals(each.container())
                        && each.time() != null
                        && !each.isNote()
                        && !PluginCatalogue.has(each, Trait.KILLED_BY_KUBELET));
    }
}
