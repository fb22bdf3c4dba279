package io.kubepods.agent.alert;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.Diagnosed;
import io.kubepods.agent.support.AlertNode;
import io.kubepods.agent.support.Exposition;
import io.kubepods.agent.support.Exposition.Sample;
import io.kubepods.agent.support.TestPod;
import io.kubepods.agent.view.ReportJson;
import io.kubepods.diagnosis.problems.FixWords;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.model.kubelet.QuantityText;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A container keeps being killed at 175Mi, and is resized to 1536Mi. The kubelet can leave the pod's cgroup at 175Mi. */
class FailedResizeTest extends AlertScenario {
    private static final String REPLACE = "Replace the pod";

    private TestPod api;

    @BeforeEach
    void crash() throws IOException {
        api = node.create("StatefulSet", "shop", "api-0").withLimits(200, 175).start();
        node.pass(40);
        node.repeat(3, 30, api::oomKill);
        assertEquals(List.of("oom 175Mi limits.memory 352Mi", "oom_loop 175Mi limits.memory 352Mi"), alerts());
    }

    private List<String> alerts() throws IOException {
        List<Sample> scrape = node.scrapeNow();
        return Exposition.of(scrape, "kubepods_alert").stream()
                .map(each -> String.join(
                                " ",
                                each.label("alert"),
                                each.label("limit"),
                                each.label("setting"),
                                AlertNode.toSet(scrape, each))
                        .strip())
                .sorted()
                .toList();
    }

    private void killAtPodLimit() throws IOException {
        api.main.killProcessAtPodsLimit();
        api.restart(137, "OOMKilled");
        node.pass(30);
    }

    private void loopAfterResize() throws IOException {
        api.main.resizeWithoutPod(1_536);
        node.pass(30);
        assertEquals(List.of(), alerts());
        killAtPodLimit();
        assertEquals(List.of("oom_loop"), alerts());
        killAtPodLimit();
        killAtPodLimit();
        assertEquals(List.of("oom_loop"), alerts());
    }

    private void assertAsksForNewPod() {
        String text = node.explain("api-0");
        assertTrue(text.contains(REPLACE), text);
        assertFalse(text.matches("(?i).*\\braise\\b.*"), text);
    }

    @Test
    void theKillsAlertAgainWithoutALimitToSet() throws IOException {
        node.agent.events.clear();
        loopAfterResize();

        assertAsksForNewPod();
        assertEquals(List.of(), Exposition.of(node.scrapeNow(), "kubepods_alert_recommended_bytes"));
        assertTrue(node.agent.events.toString().contains(REPLACE), node.agent.events::toString);
        assertFalse(node.agent.events.toString().contains("Raise"), node.agent.events::toString);
        assertTrue(ReportJson.indented(Diagnosed.reports(node.agent.sampler()).ooms())
                .contains(REPLACE));
    }

    @Test
    void theAlertsNameTheCauseAndTheDriftHasTheSameFix() throws IOException {
        loopAfterResize();
        node.pass(120);

        assertEquals(
                List.of("failed_resize"),
                Exposition.of(node.scrapeNow(), "kubepods_alert").stream()
                        .map(each -> each.label("cause"))
                        .toList());
        assertEquals(
                Map.of("oom_killed", FixWords.REPLACE_POD, "drift", FixWords.REPLACE_POD),
                node.report("api-0").problems().stream().collect(Collectors.toMap(Problem::id, Problem::fix)));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theFirstKillAfterEachResizeReopensTheLoop(boolean reachesKernel) throws IOException {
        for (int mebibytes : new int[] {256, 384, 512}) {
            if (reachesKernel) {
                api.resize(200, mebibytes);
            } else {
                api.main.resizeWithoutPod(mebibytes);
            }
            node.pass(210);
            assertEquals(List.of(), alerts());
            if (reachesKernel) {
                node.repeat(1, 30, api::oomKill);
            } else {
                killAtPodLimit();
            }
            String fix = reachesKernel
                    ? " %dMi limits.memory %s".formatted(mebibytes, QuantityText.bytes((2L * mebibytes) << 20))
                    : "";
            assertEquals(List.of("oom_loop" + fix), alerts());
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aKillOfANewPodOrLongAfterTheResizeIsNoLoop(boolean isNewPod) throws IOException {
        if (isNewPod) {
            api = api.replace(200, 256);
        } else {
            api.resize(200, 256);
        }
        node.pass(isNewPod ? 60 : 1_900);
        node.repeat(1, 30, api::oomKill);

        assertEquals(List.of("oom 256Mi limits.memory 512Mi"), alerts());
    }

    @Test
    void aDeferredResizeIsNamedButChangesNoAlert() throws IOException {
        List<String> before = alerts();
        api.deferResize();
        node.pass(30);

        assertExplains("api-0", "A resize of the pod waits for room on the node");
        assertEquals(before, alerts());
    }

    /** In the last case, no tick reads the limit of the new container. */
    @ParameterizedTest
    @ValueSource(ints = {20, 0})
    void theResizeMayComeDuringABackOff(int secondsUntilKill) throws IOException {
        api.main.killProcess();
        api.main.backOff(137, "OOMKilled");
        node.pass(20);
        api.main.resizeWithoutPod(1_536);
        node.pass(20);
        assertExplains("api-0", "Fix The spec has a higher limit by now. If it is killed at the old one again");
        api.main.startAgain();
        node.pass(secondsUntilKill);
        api.main.killProcessAtPodsLimit();
        api.main.backOff(137, "OOMKilled");
        node.pass(40);

        assertEquals(List.of("oom_loop"), alerts());
        assertAsksForNewPod();
    }

    /** The container survives the kill of a child, and so keeps its cgroup. */
    @Test
    void theOldLimitMayBeThatOfTheContainer() throws IOException {
        api.resize(200, 1_536);
        node.node.write(api.main.path(), "memory.max", (175 << 20) + "\n");
        node.repeat(1, 30, api::killProcess);

        assertEquals(List.of("oom_loop"), alerts());
        assertAsksForNewPod();
    }

    @Test
    void theAlertsOutlastARestartOfTheAgent() throws IOException {
        loopAfterResize();
        node.agent.stop();
        node.startAgent();
        node.pass(60);

        assertEquals(List.of("oom_loop"), alerts());
        assertAsksForNewPod();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aNewPodOrAResizeThatWorksEndsThem(boolean isNewPod) throws IOException {
        loopAfterResize();
        if (isNewPod) {
            api.replace(200, 1_536);
        } else {
            api.resize(200, 2_048);
        }
        node.pass(2);

        assertEquals(List.of(), alerts());
        assertEquals(List.of(), node.report("api-0").problems());
    }

    /** A kill is recorded a tick after it was read. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void aResizeThatWorksCuresAKillJustBeforeIt(int seconds) throws IOException {
        node.repeat(1, seconds, api::oomKill);
        api.resize(200, 1_536);
        node.pass(15);

        assertEquals(List.of(), alerts());
        assertEquals(List.of(), node.report("api-0").problems());
    }

    @Test
    void aKillWithoutAnAgentMayBeFromBeforeTheResize() throws IOException {
        node.agent.stop();
        killAtPodLimit();
        api.main.resizeWithoutPod(1_536);
        node.pass(20);
        node.startAgent();
        node.pass(20);

        assertEquals(4, node.agent.sampler().ooms().size());
        assertEquals(List.of(), alerts());
    }
}
