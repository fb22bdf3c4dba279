package io.kubepods.agent.alert;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.Diagnosed;
import io.kubepods.agent.support.AlertNode;
import io.kubepods.agent.support.SpecForm;
import io.kubepods.agent.support.TestPod;
import io.kubepods.agent.view.TopText;
import io.kubepods.diagnosis.problems.Edit;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.CsvSource;

/** The alerts and their fixes hold for each way to write a spec, and for the longest name of a Deployment's pod. */
@ParameterizedClass
@CsvSource({"PLAIN, 5", "DECIMAL, 5", "POD_LEVEL, 5", "PLAIN, 63"})
class SpecFormsTest extends CrowdedScenario {
    private static final int MINUTE = 60;

    private final SpecForm form;
    private final String name;

    SpecFormsTest(SpecForm form, int nameLength) {
        this.form = form;
        name = "a".repeat(nameLength - 2) + "-0";
    }

    private TestPod create() {
        return node.create("Deployment", "shop", name).withLimits(200, 500).writtenAs(form);
    }

    /** Returns the memory limit as the spec has it. */
    private String limit() {
        return form == SpecForm.DECIMAL ? "500M" : "500Mi";
    }

    private String field(String setting) {
        return (form == SpecForm.POD_LEVEL ? "spec.resources." : "") + setting;
    }

    /** Checks the last alert of this kind, and that the pod's page raises only fields that the spec has. */
    private AlertNode.Span assertAlert(String alert, String setting, String limit) {
        AlertNode.Span span = node.spans().stream()
                .filter(each -> each.alert().equals(alert))
                .reduce((_, later) -> later)
                .orElseThrow(() -> new AssertionError(node.spans() + node.explain(name)));
        assertEquals(
                List.of(name, field(setting), limit),
                Stream.of("pod", "setting", "limit").map(span.labels()::get).toList());
        assertFalse(span.firstToSet().isEmpty(), span::toString);
        assertRaises(setting, limit);
        return span;
    }

    private void assertRaises(String setting, String from) {
        List<Edit> edits = node.report(name).problems().getFirst().edits();
        assertFalse(edits.isEmpty(), () -> node.explain(name));
        assertEquals(
                field(setting) + " " + from,
                edits.getFirst().field() + " " + edits.getFirst().from());
        edits.forEach(each -> assertEquals(form == SpecForm.POD_LEVEL, each.isOfPod(), edits::toString));
    }

    @Test
    void theListHasTheLimitOfTheSpec() throws IOException {
        create().start();
        node.pass(MINUTE);

        String list = TopText.of(Diagnosed.reports(node.agent.sampler()).node(), 200, TopText.UNLIMITED);
        assertTrue(list.contains(limit()), list);
    }

    @Test
    void anOomKill() throws IOException {
        TestPod pod = create().start();
        node.pass(MINUTE);
        node.repeat(1, MINUTE, pod::oomKill);

        // A pod's own request rises only with the requests of its containers.
        assertEquals(
                form == SpecForm.POD_LEVEL ? null : "requests.memory",
                assertAlert("oom", "limits.memory", limit()).labels().get("to_old_limit"));
    }

    @Test
    void aLoopOfOomKills() throws IOException {
        TestPod pod = create().start();
        node.pass(MINUTE);
        node.repeat(3, MINUTE, pod::oomKill);

        assertAlert("oom_loop", "limits.memory", limit());
    }

    @Test
    void memoryNearTheLimit() throws IOException {
        create().start().use(form == SpecForm.DECIMAL ? 467 : 490);
        node.pass(20 * MINUTE);

        assertAlert("memory_near_limit", "limits.memory", limit());
    }

    @Test
    void memoryThatGrows() throws IOException {
        TestPod pod = create().start();
        node.repeat(50 * 6, 10, () -> pod.use(80 + node.second() / 10));

        if (form == SpecForm.POD_LEVEL) { // growth below a pod's limit has no value to set
            assertEquals(
                    List.of("memory_grows"),
                    node.spans().stream().map(AlertNode.Span::alert).toList());
            assertExplains(name, "reaches the pod's limit of 500Mi");
            assertEquals(List.of(), node.report(name).problems().getFirst().edits());
        } else {
            assertAlert("memory_grows", "limits.memory", limit());
        }
    }

    @Test
    void aHeapThatDoesNotFit() throws IOException {
        create().withVariable("JAVA_TOOL_OPTIONS", "-Xmx500m").start();
        node.pass(12 * MINUTE);

        assertRaises("limits.memory", limit());
    }

    @Test
    void throttling() throws IOException {
        TestPod pod = create().start();
        node.repeat(45, 20, () -> pod.main.addWork(600, 1));

        assertAlert("throttled", "limits.cpu", "200m");
    }

    @Test
    void restartsWhileThrottled() throws IOException {
        TestPod pod = create().start().withPort();
        pod.addLivenessProbe();
        for (int i = 0; i < 3; i++) {
            node.repeat(200, 1, () -> pod.main.addSteadyWork(1_300, 4));
            pod.restart(137, "Error");
        }
        node.pass(MINUTE);

        assertAlert("restarts_while_throttled", "limits.cpu", "200m");
    }
}
