package io.kubepods.lab.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.lab.Lab;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The kubectl plugin on a real cluster. {@code agent/lab/scenarios/plugin/guest.sh} has the steps. */
@Order(SharedCluster.LAST) // it leaves the agent behind TLS and tokens
class PluginLiveTest {
    private static NodeLab lab;
    private static List<String> paths;

    @BeforeAll
    static void run() throws IOException, InterruptedException {
        lab = new NodeLab("plugin");
        paths = lab.sharePaths();
        Lab.run(
                new ProcessBuilder(
                        "micromamba", "create", "-y", "-p", lab.share + "/k9s", "-c", "conda-forge", "k9s=0.50.18"),
                lab.share.resolve("k9s.log"));
        SharedCluster.run("plugin", lab);
    }

    @ParameterizedTest
    @ValueSource(strings = {"private", "protected"})
    void everyCommandWorks(String agents) throws IOException {
        assertHas(agents + "/deleted", "Pod lab/gone on node \\S+: Deleted.*OOM.*32Mi.*exit 0");
        assertHas(agents + "/deployment", "2 of 2 pods .*OOM.*exit 0");
        assertHas(agents + "/top", "lab/cart-\\S+/main [^\n]*OOM.*observing/agents-.*exit 0");
        assertHas(agents + "/incidents", "^3 incidents .*Pod lab/gone [^\n]*\n[^\n]*(OOM-killed|32Mi).*exit 0");
        assertHas(
                agents + "/advise",
                "HorizontalPodAutoscaler cart.*32Mi → 120Mi[^\n]*LimitRange.*history is from the Service lab/prometheus-operated:9090.*exit 0");
        assertHas(agents + "/page", "<title>[^<]*gone.*OOM");
    }

    @Test
    void aPodGetsMetricsButNoReport() throws IOException {
        Set<String> open = Set.of("/metrics", "/metrics/cadvisor", "/healthz", "/readyz");
        assertEquals(
                paths.stream()
                        .map(path -> path + " HTTP/1.1 " + (open.contains(path) ? "200 OK" : "403 Forbidden"))
                        .toList(),
                lab.text("tenant").lines().toList());
    }

    @Test
    void describeShowsTheVerdictAndExplainDoesNotRepeatIt() throws IOException {
        assertHas(
                "describe",
                "Warning +OOMKill [^\n]*kubepods-exporter [^\n]*OOM-killed at its memory limit of 32Mi[^\n]*[Rr]aise limits.memory from 32Mi to \\d+Mi");
        for (String file : List.of("private/deployment", "protected/deployment", "protected/deleted")) {
            assertFalse(lab.text(file).contains("Event OOMKill"), lab.text(file));
        }
    }

    @Test
    void aKeyInK9sOpensExplain() throws IOException {
        assertHas("k9s-explain", "2 of 2 pods .*OOM-killed at its memory limit of 32Mi.*Press Enter");
    }

    @Test
    void aPatchRollsOut() throws IOException {
        assertHas("rollout", "successfully rolled out");
        assertEquals("[[\"side\",\"120Mi\",\"120Mi\"],[\"main\",\"32Mi\",\"120Mi\"]]\n", lab.text("patched"));
    }

    @Test
    void theApiServerAcceptsTheBuildOfAComponent() throws IOException {
        assertEquals("[null,\"120Mi\"]\n", lab.text("kustomized"));
    }

    @Test
    void kubectlCompletesNames() throws IOException {
        assertHas("completion", "^deploy/cart\n:4");
    }

    @Test
    void aMissingPermissionIsNamed() throws IOException {
        assertHas("forbidden", "pods/portforward in the namespace observing.*exit 2");
    }

    private static void assertHas(String file, String pattern) throws IOException {
        assertTrue(
                Pattern.compile(pattern, Pattern.DOTALL).matcher(lab.text(file)).find(), file + ":\n" + lab.text(file));
    }
}
