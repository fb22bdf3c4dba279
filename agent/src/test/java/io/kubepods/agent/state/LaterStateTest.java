package io.kubepods.agent.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.Diagnosed;
import io.kubepods.SimulatedNode;
import io.kubepods.agent.view.ReportJson;
import io.kubepods.ends.oom.OomState;
import io.kubepods.ends.termination.TerminationLog;
import io.kubepods.ends.termination.Terminations;
import io.kubepods.model.kubelet.PodSource;
import io.kubepods.report.TerminationReport;
import io.kubepods.report.reporter.IncidentReporter;
import io.kubepods.sampler.NodeSampler;
import io.kubepods.sampler.SavedState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** An agent opens the state file of a later version, which is that of a release with one change. */
class LaterStateTest {
    private static final JsonMapper JSON = JsonMapper.shared();

    private final Path path;
    private final StateFile file;
    private final NodeSampler sampler;
    private final JsonNode later = JSON.readTree(Path.of("src/test/resources/state/493012cb.json"));

    LaterStateTest(@TempDir Path directory) throws IOException {
        SimulatedNode node = Diagnosed.nodeWithKubepods(directory);
        node.bootId("the-boot");
        later.withArray("/ooms/pods")
                .removeIf(pod -> pod.at("/containers/main/kills").asInt() == 0); // an agent forgets them
        path = directory.resolve("state.json");
        file = StateFile.open(path, node.procfs);
        sampler = node.sampler(PodSource.NONE);
    }

    @AfterEach
    void close() {
        sampler.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        ''                                         | throttling | {"since": [1]}
        /ooms                                      | epoch      | 7
        /ooms/incidents/0                          | cause      | "SWAP_LIMIT"
        /ooms/incidents/1                          | zone       | "DMA"
        /ooms/pods/0                               | owner      | "shop"
        /terminations                              | sequence   | 9
        /terminations/records/2                    | cause      | "FROZEN"
        /terminations/records/2                    | signal     | {"number": 9}
        /terminations/records/2/containers/0       | memory     | {"shape": "SAWTOOTH", "fromBytes": 1, "toBytes": 2, "seconds": 3}
        /terminations/counts/1                     | first      | "2026-03-01T10:00:00Z"
        /terminations/counts/1/key                 | cause      | "frozen"
        """)
    void anUnknownPartCostsNothingAndIsWrittenBack(String record, String field, String value) throws IOException {
        ((ObjectNode) later.at(record)).set(field, JSON.readTree(value));

        JsonNode next = restartAndSave();

        assertEquals(JSON.readTree(value), next.at(record).path(field));
        for (String list : List.of("/ooms/incidents", "/terminations/records", "/terminations/counts")) {
            assertEquals(later.at(list).size(), next.at(list).size(), list);
        }
        assertEquals(
                later.at("/terminations/records").size(),
                terminations().terminations().size());
    }

    @ParameterizedTest
    @CsvSource({"/ooms/incidents", "/terminations/records", "/terminations/counts"})
    void anUnreadableRecordStaysInTheFile(String list) throws IOException {
        later.withArray(list).insertObject(1).put("kind", "checkpoint");

        JsonNode next = restartAndSave();

        assertEquals(later.at(list).size(), next.at(list).size());
        assertEquals(later.at(list + "/1"), next.at(list + "/1"));
    }

    @Test
    void theCountOfAnUnknownOomCauseKeepsItsLabel() throws IOException {
        ObjectNode counts = (ObjectNode) later.at("/ooms/pods/0/unattributed");
        counts.put("kills", 5).putObject("incidents").put("swap_limit", 3).put("unknown", 2);
        counts.putObject("last").put("swap_limit", "2026-03-01T10:00:00Z").put("unknown", "2026-03-01T11:00:00Z");

        assertEquals(counts, restartAndSave().at("/ooms/pods/0/unattributed"));
    }

    @Test
    void aFieldFollowsItsRecordAndGoesWithIt() throws IOException {
        ((ObjectNode) later.at("/terminations/records/0")).put("mark", "dropped");
        ((ObjectNode) later.at("/terminations/records/2")).put("mark", "moved");
        JSON.writeValue(path, later);
        StateFile.State state = file.read().orElseThrow();
        TerminationLog.State ends = state.terminations();

        TerminationLog.State fewer = new TerminationLog.State(
                ends.records().subList(1, 4), ends.counts(), ends.forgottenUntil(), null, null, null, null, null);
        file.write(new StateFile.State(state.ooms(), fewer), 0);

        assertEquals(
                "moved", JSON.readTree(path).at("/terminations/records/1/mark").asString());
        assertFalse(Files.readString(path).contains("dropped"));
    }

    /** The field cause keeps its known values, because the released plugin fails on others. */
    @Test
    void anUnknownCauseIsShown() throws IOException {
        ((ObjectNode) later.at("/terminations/records/2")).put("cause", "FROZEN");
        ((ObjectNode) later.at("/ooms/incidents/0")).put("cause", "SWAP_LIMIT");
        restartAndSave();

        JsonNode end = JSON.readTree(ReportJson.indented(terminations())).at("/terminations/2");
        JsonNode oom = JSON.readTree(
                        ReportJson.indented(Diagnosed.reports(sampler).ooms()))
                .at("/incidents/0");

        assertEquals("unknown", end.path("cause").asString());
        assertTrue(end.path("sentence").asString().contains("frozen"), end::toString);
        assertEquals("unknown", oom.path("cause").asString());
        assertTrue(oom.path("sentence").asString().contains("swap_limit"), oom::toString);
    }

    private TerminationReport terminations() {
        return sampler.terminations(
                all -> IncidentReporter.terminations(all.log(), Diagnosed.reports(sampler)::withValues));
    }

    private JsonNode restartAndSave() throws IOException {
        JSON.writeValue(path, later);
        StateFile.State state = file.read().orElseThrow();

        TerminationLog log = sampler.terminations(Terminations::log);
        log.restore(state.terminations(), 0);
        new SavedState(sampler).restore(state.ooms());
        sampler.tick();
        new SavedState(sampler).markUnsaved();
        OomState ooms = Objects.requireNonNull(new SavedState(sampler).takeOoms("the-boot"));
        assertTrue(file.write(new StateFile.State(ooms, log.save()), 0));
        return JSON.readTree(path);
    }
}
