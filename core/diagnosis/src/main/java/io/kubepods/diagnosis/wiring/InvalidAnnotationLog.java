package io.kubepods.diagnosis.wiring;

import io.kubepods.diagnosis.problems.Acceptance;
import io.kubepods.measure.Thresholds;
import io.kubepods.measure.node.PodState;
import io.kubepods.model.kubelet.Owner;
import io.kubepods.model.kubelet.Pod;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs each invalid annotation once for its workload. */
final class InvalidAnnotationLog {
    private static final Logger log = LoggerFactory.getLogger(InvalidAnnotationLog.class);

    /** The most lines that one agent logs, so that no tenant can flood the log. Further invalid annotations show only as problems. */
    private static final int MAX_LINES = 100;

    private final Set<String> logged = new HashSet<>();

    void check(List<PodState> pods) {
        for (PodState state : pods) {
            Pod pod = state.fromApi();
            if (pod != null) {
                Thresholds.DEFAULT.of(pod).errors().forEach(error -> logOnce(pod, error + " The default applies."));
                Acceptance.errors(pod.accepted()).forEach(error -> logOnce(pod, error));
            }
        }
    }

    private void logOnce(Pod pod, String error) {
        if (logged.size() < MAX_LINES && logged.add(Owner.of(pod).path() + " " + error)) {
            log.warn("Pod {}/{}: {}", pod.namespace(), pod.name(), error);
        }
    }
}
