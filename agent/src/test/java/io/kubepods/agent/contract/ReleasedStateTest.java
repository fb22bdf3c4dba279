package io.kubepods.agent.contract;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kubepods.PlainNode;
import io.kubepods.agent.Agent;
import io.kubepods.agent.state.StateFile;
import io.kubepods.agent.support.ConfigBuilder;
import io.kubepods.agent.support.Exposition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The code of each commit wrote its state file, with OOMs and terminations of many causes. The files must not be regenerated. */
@ParameterizedClass
@ValueSource(
        strings = {
            "493012cb",
            "91f658b8",
            "1ed7e784",
            "40012ceb",
            "6b058f06",
            "cd7c01b8",
            "4c4a60a2",
            "f0eb8269",
            "a565b302",
            "5f58625d"
        })
class ReleasedStateTest {
    private static final JsonMapper JSON = JsonMapper.shared();

    private final PlainNode node;
    private final Path file;
    private final JsonNode written;

    ReleasedStateTest(String commit, @TempDir Path directory) throws IOException {
        node = PlainNode.withKubepods(directory);
        node.bootId("the-boot");
        file = Files.copy(Path.of("src/test/resources/state", commit + ".json"), directory.resolve("state.json"));
        written = JSON.readTree(Files.readString(file));
    }

    @Test
    void everyValueIsRead() throws IOException {
        StateFile.State state = StateFile.open(file, node.procfs).read().orElseThrow();
        StateFile.open(file, node.procfs)
                .write(state, 0); // another instance, which cannot write back what was not read
        JsonNode read = JSON.readTree(Files.readString(file));
        for (String part :
                written.has("alerts") ? List.of("ooms", "terminations", "alerts") : List.of("ooms", "terminations")) {
            assertKept(part, written.path(part), read.path(part));
        }
    }

    /** Later versions may add fields. */
    private static void assertKept(String where, JsonNode before, JsonNode after) {
        if (before.isObject()) {
            before.propertyNames().forEach(name -> assertKept(where + "." + name, before.path(name), after.path(name)));
        } else if (before.isArray()) {
            assertEquals(before.size(), after.size(), where);
            for (int i = 0; i < before.size(); i++) {
                assertKept(where + "[" + i + "]", before.path(i), after.path(i));
            }
        } else {
            assertEquals(before, after, where);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"the-boot", "a-later-boot"})
    void anAgentServesEveryRecordAndCount(String boot) throws Exception {
        node.bootId(boot);
        try (Agent agent = Agent.start(new ConfigBuilder(node.root)
                .interval(Duration.ofSeconds(10))
                .stateFile(file)
                .build())) {
            assertEquals(
                    pods(written.at("/ooms/incidents")), pods(get(agent, "oom").path("incidents")));
            assertEquals(
                    pods(written.at("/terminations/records")),
                    pods(get(agent, "terminations").path("terminations")));
            double counts = Exposition.parse(
                            AgentContractTest.get(agent, "/metrics").body())
                    .stream()
                    .filter(sample -> sample.name().matches("kubepods_(container_terminations|pod_evictions)_total"))
                    .mapToDouble(sample -> sample.value())
                    .sum();
            assertEquals(
                    written.at("/terminations/counts")
                            .valueStream()
                            .mapToDouble(each -> each.path("count").asDouble())
                            .sum(),
                    counts);
        }
    }

    private static JsonNode get(Agent agent, String report) throws IOException, InterruptedException {
        return JSON.readTree(AgentContractTest.get(agent, "/api/v1/" + report).body());
    }

    private static List<String> pods(JsonNode records) {
        return records.valueStream()
                .map(each -> each.path("pod").asString() + " at "
                        + each.path("time").asString().substring(0, 19))
                .sorted()
                .toList();
    }
}
