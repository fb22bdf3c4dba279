package io.kubepods.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.PlainNode;
import io.kubepods.agent.support.CapturedLog;
import io.kubepods.agent.support.ConfigBuilder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code KernelLabLiveTest} does the same on a real kernel. */
class MissingControllerTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            cpu io memory pids | false |
            cpu memory         | false |
            cpu io pids        | false | The memory controller is off .*OOM kills.*cgroup_disable=memory.*
            cpuset memory      | false | The cpu controller is off .*throttling.*cgroup_disable=cpu.*
            memory pids        | true  | The cpu controller is off .*cgroup.subtree_control.*
            """)
    void oneWarningSaysWhatToDo(String controllers, boolean isNamespaced, String warning, @TempDir Path directory)
            throws IOException {
        PlainNode node = PlainNode.withKubepods(directory);
        node.write("", "cgroup.controllers", controllers + "\n");
        if (isNamespaced) {
            node.write("", "cgroup.events", "populated 1\n");
        }
        try (CapturedLog log = new CapturedLog("io.kubepods");
                Sources sources = Agent.open(new ConfigBuilder(node.root).build())) {
            sources.tick();
            sources.tick();
            sources.sampler.close();

            List<String> lines = log.lines().stream()
                    .filter(line -> line.contains("controller"))
                    .toList();
            assertEquals(warning == null ? 0 : 1, lines.size(), lines::toString);
            lines.forEach(line -> assertTrue(line.matches(warning), line));
        }
    }
}
