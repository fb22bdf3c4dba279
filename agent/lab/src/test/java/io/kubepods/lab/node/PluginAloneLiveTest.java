package io.kubepods.lab.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.Repository;
import io.kubepods.lab.Lab;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** The plugin's archive on a real cluster that has no agent and no Java. {@code agent/lab/scenarios/plugin-alone/guest.sh} has the steps. */
class PluginAloneLiveTest {
    private static NodeLab lab;

    @BeforeAll
    static void run() throws IOException, InterruptedException {
        lab = new NodeLab("plugin-alone");
        String script = """
                for jdk in /usr/lib/jvm/*25*; do export JAVA_HOME=$jdk; done
                deploy/link-runtime "$0/runtimes"
                RUNTIMES=$0/runtimes deploy/package-plugin "$0"
                """;
        Lab.run(
                new ProcessBuilder("sh", "-ec", script, lab.share.toString())
                        .directory(Repository.path(".").toFile()),
                lab.share.resolve("plugin.log"));
        lab.run("cluster", Map.of());
        assertEquals("", lab.text("java"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            crash         | [Rr]evision 2.*code 3.*rollout undo.*An agent would add.*exit 0
            crash         | FATAL: unknown store tape
            crash         | Changed .*STORE
            unschedulable | no node fits.*asks for cpu 64.*exit 0
            top           | lab/cart-.*code 3.*exit 0
            top           | lab/large/main +not scheduled
            incidents     | Pod lab/cart-.*code 3.*exit 0
            without-flag  | code 3.*An agent would add.*--no-agents.*exit 1
            """)
    void kubernetesAloneGivesAnAnswer(String file, String pattern) throws IOException {
        String answer = lab.text(file);
        assertTrue(Pattern.compile(pattern, Pattern.DOTALL).matcher(answer).find(), answer);
        assertFalse(answer.contains("INCOMPLETE") || answer.contains("error:") || answer.contains("WARNING"), answer);
    }

    @Test
    void aWrongNamespaceGetsTheRightOne() throws IOException {
        String answer = lab.text("namespace");
        assertTrue(answer.contains("Try again with -n lab."), answer);
    }

    @Test
    void krewGetsTheSmallArchiveOnlyForOtherPlatforms() throws IOException {
        JsonNode platforms = YAMLMapper.shared()
                .readTree(Files.readString(lab.share.resolve("kubepods.yaml")))
                .at("/spec/platforms");
        assertEquals(YAMLMapper.shared().readTree("""
                - {matchLabels: {os: linux, arch: amd64}}
                - {matchLabels: {os: darwin}}
                - {matchLabels: {os: linux}, matchExpressions: [{key: arch, operator: NotIn, values: [amd64]}]}
                """).valueStream().toList(), platforms.findValues("selector"));
        assertEquals(
                List.of("kubectl-kubepods-linux-amd64.tar.gz", "kubectl-kubepods.tar.gz", "kubectl-kubepods.tar.gz"),
                platforms.findValuesAsString("uri").stream()
                        .map(uri -> uri.replaceFirst(".*/", ""))
                        .toList());
    }
}
