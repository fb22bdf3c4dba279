package io.kubepods.lab.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.Seed;
import io.kubepods.agent.view.RandomAdvice;
import io.kubepods.lab.Lab;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.node.ObjectNode;

/** Sends pods with pasted blocks to a real API server. CONTRIBUTING.md has the command. */
@EnabledIfSystemProperty(named = "node.lab.advice", matches = "true")
class AdviceDryRunLiveTest {
    @Test
    void theApiServerAcceptsEachPodInItsClass(@TempDir Path directory) throws Exception {
        List<RandomAdvice.Pasted> pods =
                RandomAdvice.checkedPods(directory.resolve("node"), Seed.random(AdviceDryRunLiveTest.class));
        Files.write(
                directory.resolve("before.json"),
                pods.stream().map(pod -> manifest(pod.before())).toList());
        Files.write(
                directory.resolve("after.json"),
                pods.stream().map(pod -> manifest(pod.after())).toList());
        String script = """
            cd "/host$0"
            until kubectl get serviceaccount default; do sleep 1; done
            for pods in before after; do
              kubectl create --dry-run=server -f $pods.json -o jsonpath='{.metadata.name} {.status.qosClass} {.spec.resources.limits.cpu}{"\\n"}' >$pods
            done
            """;
        Lab.run(
                new ProcessBuilder(Lab.RUN, "cluster", "bash", "-ec", script, directory.toString()),
                directory.resolve("console.log"));
        String before = Files.readString(directory.resolve("before"));
        String after = Files.readString(directory.resolve("after"));
        assertEquals(RandomAdvice.PODS, after.lines().count());
        assertEquals(before.replaceAll(" \\S*\n", "\n"), after.replaceAll(" \\S*\n", "\n"));
        assertTrue(after.lines().anyMatch(line -> !line.endsWith(" ")), "the server knows spec.resources");
    }

    private static String manifest(ObjectNode pod) {
        return pod.deepCopy().without("status").toString();
    }
}
