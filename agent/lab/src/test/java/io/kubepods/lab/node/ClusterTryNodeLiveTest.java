package io.kubepods.lab.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.lab.Lab;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Runs {@code deploy/try-node} on a real cluster. {@code agent/lab/scenarios/try-node/guest.sh} has the steps. */
class ClusterTryNodeLiveTest {
    private static NodeLab lab;

    @BeforeAll
    static void run() throws IOException, InterruptedException {
        lab = new NodeLab("try-node");
        String image = lab.share.resolve("java.tar").toString();
        Lab.run(
                new ProcessBuilder(
                        Lab.DIRECTORY.resolve("scenarios/try-node/build-image").toString(), image),
                lab.share.resolve("image.log"));
        Lab.run(
                new ProcessBuilder(
                        "sh",
                        "-c",
                        "folder=$(\"$0\") && mkdir \"$1\" && cp \"$folder/kubectl\" \"$1\"",
                        Lab.DIRECTORY
                                .resolve("scenarios/try-node/install-kubectl")
                                .toString(),
                        lab.share.resolve("bin").toString()),
                lab.share.resolve("kubectl.log"));
        lab.run("cluster", Map.of("IMAGES", image));
    }

    private static List<String> lines(String file) throws IOException {
        return lab.text(file).lines().toList();
    }

    @Test
    void showsTheDelayAndTheOomKillOfTheSamples() throws IOException {
        assertLinesMatch(
                List.of(
                        ">> others >>",
                        "kubepods_container_cpu_throttle_delay_seconds\\{.*workload=\"throttled\".*} (0\\.[1-9]|[1-9]).*",
                        ">> others >>",
                        "kubepods_ooms_total\\{cause=\"container_limit\".*workload=\"oom-killed\".*} 1.0",
                        ">> others >>"),
                lines("metrics").stream().sorted().toList());
        assertTrue(lab.text("page").contains("oom-killed"));
    }

    @Test
    void showsThePageOfAServerWhoseAddressHasAPath() throws IOException {
        assertTrue(lab.text("rancher-page").contains("kubepods-try-"));
    }

    /** The first run has a kuberc that makes delete ask, and logs follow. */
    @ParameterizedTest
    @ValueSource(strings = {"watched", "rancher"})
    void namesEachStepAndRemovesEverything(String file) throws IOException {
        assertLinesMatch(
                List.of(
                        "Reading node node-lab and its pods in the context lab.",
                        "Creating a pod in namespace kubepods-try-\\w+\\.",
                        "Waiting for the pod to start\\. .*",
                        "Copying the jar into the pod.",
                        "Waiting for the agent to start.",
                        "Forwarding port 10991 to the pod.",
                        "Open http://localhost:10991\\. .*",
                        "namespace \"kubepods-try-\\w+\" deleted",
                        "exit 0"),
                lines(file));
        assertEquals(lines("before"), lines("after"));
    }

    @Test
    void thePodHasNoRootCapabilitiesOrToken() throws IOException {
        JsonNode pod = JsonMapper.shared().readTree(lab.text("pod"));
        JsonNode context = pod.requiredAt("/spec/containers/0/securityContext");
        assertEquals(10990, context.required("runAsUser").asInt());
        assertEquals("{\"drop\":[\"ALL\"]}", context.required("capabilities").toString());
        assertFalse(pod.toString().contains("serviceAccountToken"));
    }

    @Test
    void listsTheNodes() throws IOException {
        assertLinesMatch(
                List.of("Choose a node of the context lab.*", "NAME .*", "node-lab +Ready .*", "exit 0"),
                lines("without-node"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            wrong-node    | There is no node node-lap in lab;
            full-node     | Node node-lab is full (OutOfcpu)
            missing-right | You have no permission to create namespaces
            wrong-image   | Node node-lab cannot pull registry.invalid/java:25
            busy-port     | Port 10991 of this machine is in use
            no-shell      | The pod has ended: failed to create containerd task
            baseline      | Pod Security refuses host paths in namespace default
            """)
    void aFailureGetsOneSentence(String file, String beginning) throws IOException {
        List<String> lines = lines(file).stream()
                .filter(line -> !line.matches(
                        "(Reading node|Creating a pod|Waiting for the pod) .*|\\w+ \"kubepods-try-\\w+\" deleted.*"))
                .toList();
        assertEquals(2, lines.size(), lines::toString);
        assertTrue(lines.get(0).startsWith(beginning), lines::toString);
        assertEquals("exit 1", lines.get(1));
    }
}
