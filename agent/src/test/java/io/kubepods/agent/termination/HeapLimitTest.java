package io.kubepods.agent.termination;

import static io.kubepods.PlainNode.containerPath;
import static io.kubepods.PlainNode.id;
import static io.kubepods.PlainNode.podPath;
import static io.kubepods.PlainNode.uid;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kubepods.Diagnosed;
import io.kubepods.agent.view.ExplainText;
import io.kubepods.agent.view.PodSearch;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The fix for too little memory names a limit that the spec has. */
class HeapLimitTest extends TerminationsNode {
    @ParameterizedTest
    @CsvSource({
        "false, 1Gi, 1073741824, Raise limits.memory from 1Gi to 1376Mi",
        "false, 1G, 999997440, Raise limits.memory from 1G to 1376Mi",
        "true, 1Gi, 1073741824, Raise spec.resources.limits.memory"
    })
    void theFixNamesTheLimit(boolean isOfPod, String limit, long inKernel, String fix) {
        node.add(uid(2), id(2));
        node.write(podPath(2), "memory.max", inKernel + "\n");
        node.write(containerPath(2, 2), "memory.max", inKernel + "\n");
        use(300, podPath(2), containerPath(2, 2));
        String resources = "resources: {limits: {memory: " + limit + "}}, ";
        String spec = "%s containers: [{%s name: main, env: [{name: JAVA_TOOL_OPTIONS, value: -Xmx1g}]}]"
                .formatted(isOfPod ? resources : "", isOfPod ? "" : resources);
        pods.put(pod(2, "", spec, mains(running("main", 2))));
        ticks(70);

        assertHas(fix, ExplainText.of(PodSearch.explain(Diagnosed.of(sampler), "p2"), 200));
    }

    /** The kill says nothing about the need, so no value may contradict the fix. */
    @Test
    void aKillAtALimitWithoutAUnitGetsNoOtherValue() {
        node.add(uid(2), id(2));
        String spec = "containers: [{name: main, resources: {limits: {memory: 2}}}]";
        pods.put(pod(2, "", spec, mains(ended("main", 2, 137, "OOMKilled"))));
        ticks(70);

        assertHas("Write 2Gi", ExplainText.of(PodSearch.explain(Diagnosed.of(sampler), "p2"), 200));
        assertEquals(
                List.of(),
                Diagnosed.reports(sampler).advice().containers().stream()
                        .filter(each -> each.pod().equals("p2"))
                        .flatMap(each -> each.settings().stream())
                        .filter(each -> each.recommended() != null
                                && !each.recommended().equals(each.now()))
                        .toList());
    }
}
