package io.kubepods.plugin.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.Seed;
import io.kubepods.diagnosis.problems.Edit;
import io.kubepods.plugin.check.Scene;
import io.kubepods.plugin.objects.Controller;
import io.kubepods.plugin.objects.Kubectl;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The exam runs such commands on a real cluster. */
class EditCommandTest {
    private static Controller deployment(String container) {
        return new Controller(
                "Deployment",
                Scene.yaml("{metadata: {namespace: shop, name: web}, spec: {template: {spec: {containers: [{name: app, "
                        + container + "}]}}}}"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            resources: {requests: {cpu: 1}}                        | limits.cpu                    | 2        | set resources deploy/web -n shop -c app --limits=cpu=2
            resources: {limits: {cpu: 200m}}                       | limits.cpu                    | 1        | --limits=cpu=1 --requests=cpu=200m
            image: a                                               | livenessProbe.timeoutSeconds  | 5        | [{"name":"app","livenessProbe":{"timeoutSeconds":5}}]}}}}'
            livenessProbe: {exec: {command: [hunter2]}}            | startupProbe.failureThreshold | 30       | /startupProbe/failureThreshold","value":30}]'
            env: [{name: JAVA_OPTS, value: -Xmx4g -XX:+UseZGC}]    | -Xmx                          | -Xmx768m | -c app 'JAVA_OPTS=-XX:+UseZGC -Xmx768m'
            env: [{name: JAVA_OPTS, value: -Xmx4g -Dkey=hunter2}]  | -Xmx                          | -Xmx768m | -c app _JAVA_OPTIONS=-Xmx768m
            args: [-Dkey=hunter2, -Xmx4g]                          | -Xmx                          | -Xmx768m | /containers/0/args/1","value":"-Xmx768m"}]'
            env: [{name: _JAVA_OPTIONS, valueFrom: {}}]            | -Xmx                          | -Xmx768m | none
            image: a                                               | spec.hostPID                  | true     | none
            image: a                                               | limits.cpu                    | 1,gpu=9  | none
            image: a                                               | -Xmx                          | -agent:a | none
            """)
    void commands(String container, String field, String to, String end) {
        String command = EditCommand.of(deployment(container), "app", List.of(Edit.of(field, null, to)))
                .orElse("none");
        assertTrue(command.endsWith(end) && !command.contains("hunter2"), command);
    }

    @Test
    void anInjectedContainerGetsNoCommand() {
        assertEquals(
                Optional.empty(),
                EditCommand.of(deployment("image: a"), "proxy", List.of(Edit.of("limits.cpu", null, 1))));
    }

    @Test
    void aShellReadsAnyTextAsOneArgument() throws IOException {
        Random random = Seed.random(EditCommandTest.class);
        List<String> parts = List.of(
                "'",
                "\"",
                "\\",
                " ",
                "$(echo a)",
                "`echo a`",
                "$HOME",
                ";",
                "&",
                "|",
                "*",
                "~",
                "#",
                "!",
                "{a,b}",
                "a",
                "\n");
        List<String> words = Stream.generate(() -> random.ints(random.nextInt(6), 0, parts.size())
                        .mapToObj(parts::get)
                        .collect(Collectors.joining()))
                .limit(500)
                .toList();
        Process shell = new ProcessBuilder("sh", "-c", "printf '%s\\0'" + Kubectl.arguments(words)).start();
        assertEquals(
                String.join("\0", words) + "\0",
                new String(shell.getInputStream().readAllBytes(), UTF_8));
    }
}
