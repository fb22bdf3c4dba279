package io.kubepods.plugin.check;

import io.kubepods.diagnosis.Problem;
import io.kubepods.model.kubelet.ContainerSpec;
import io.kubepods.plugin.check.probe.ProbeFix;
import io.kubepods.plugin.objects.ApiPod;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * What the agent saw of a pod's processes.
 *
 * @param isIdle tests the name of a running container, or the id of an instance that has ended, like {@code isMeasured}
 * @param listening the pod's addresses; empty if they are not known
 */
record Activity(Predicate<String> isIdle, Predicate<String> isMeasured, List<String> listening) {
    static final Activity UNKNOWN = new Activity(name -> false, name -> false, List.of());

    ProbeFix.Seen seen(String nameOrId, List<Problem> problems, @Nullable ApiPod pod) {
        boolean isAlone = pod != null
                && pod.parsed().info().spec().containers().size() == 1
                && pod.parsed().info().spec().initContainers().stream().noneMatch(ContainerSpec::sidecar);
        return new ProbeFix.Seen(problems, isIdle.test(nameOrId), isMeasured.test(nameOrId), listening, isAlone);
    }
}
