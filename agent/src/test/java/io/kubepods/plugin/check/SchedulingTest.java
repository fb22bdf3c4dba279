package io.kubepods.plugin.check;

import io.kubepods.plugin.objects.Described;
import io.kubepods.plugin.objects.Events;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SchedulingTest {
    private static Scene pending(String refusal) {
        return new Scene()
                .set("/spec", "nodeName: '', volumes: [{persistentVolumeClaim: {claimName: data}}]")
                .set(
                        "/status",
                        "phase: Pending"
                                + (refusal.isEmpty()
                                        ? ""
                                        : ", conditions: [{type: PodScheduled, status: 'False', reason: Unschedulable, message: \""
                                                + refusal + "\"}]"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            1 node(s) had untolerated taint(s), 2 node(s) had volume node affinity conflict     | only in one zone   | toleration
            3 node(s) had untolerated taint(s), 1 Insufficient memory                           | Lower its requests | toleration
            2 Insufficient nvidia.com/gpu                                                       | device plugin      | Lower its requests
            1 node(s) were unschedulable, 2 node(s) didn't match Pod's node affinity/selector   | uncordon           | toleration
            1 Too many pods. preemption: 0/1 nodes are available: 1 Insufficient cpu            | maxPods            | Lower its requests
            """)
    void theFixIsForTheNodesThatCameClosest(String refusal, String part, String wrong) {
        pending(refusal).expect("unschedulable", part, "!" + wrong);
    }

    @Test
    void aClaimThatWaitsForItsPodIsNotTheCause() {
        Scene scene = pending("1 Insufficient cpu");
        scene.claims.put("data", new Described(Scene.yaml("status: {phase: Pending}"), Events.UNREADABLE));
        scene.expect("unschedulable", "no node fits", "!has no volume");
        pending("").expect("unschedulable", "Check that its claims have volumes");
    }
}
