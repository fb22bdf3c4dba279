package io.kubepods.agent.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kubepods.PlainNode;
import io.kubepods.agent.support.AlertNode;
import io.kubepods.agent.support.Exposition;
import io.kubepods.agent.support.Exposition.Sample;
import io.kubepods.agent.support.TestPod;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** {@code increase() > 0} is true for each kill, and never without one, for every counter with "oom" in its name. */
@ParameterizedClass
@ValueSource(strings = {"lean", "essential"})
class OomIncreaseTest {
    /** Has folders with the state file and the last scrape of earlier agents, after {@link #killTwiceBeforeTheUpgrade}. */
    private static final Path FROZEN = Path.of("src/test/resources/state");

    private static final String OF_CADVISOR = "container_oom_events_total";

    /** Longer than a hold, and shorter than the usual range of a query. */
    private static final int SECONDS_TO_SHOW = 150;

    /** The kernel counts the first victim of a group kill twice. */
    private static final int PROCESSES_PER_KILL = 2;

    private final AlertNode node;
    private final TestPod old;
    private int killedProcesses;

    OomIncreaseTest(String profile, @TempDir Path directory) throws IOException {
        node = new AlertNode(directory, profile, 30);
        node.scrapeFromCadvisor(OF_CADVISOR);
        writeVmstat();
        old = node.run("shop", "old-0").withEventFiles();
        node.pass(SECONDS_TO_SHOW);
    }

    @AfterEach
    void close() {
        node.close();
    }

    @Test
    void anOldContainer() throws IOException {
        killAtLimit(old);
        old.restart(137, "OOMKilled");
        expectOneKillOf(old);

        killAtLimit(old);
        old.restart(137, "OOMKilled");
        expectOneKillOf(old);
        expectNoKill();
    }

    @Test
    void aNewContainer() throws IOException {
        TestPod young = startBetweenTwoScrapes("StatefulSet", "new-0");
        killAtLimit(young);
        young.restart(137, "OOMKilled");
        expectOneKillOf(young);
        expectNoKill();
    }

    @Test
    void aJobThatEndsBeforeItsFirstScrape() throws IOException {
        TestPod job = startBetweenTwoScrapes("Job", "build-x7k2p");
        killAtLimit(job);
        node.pass(2);
        job.fail(137, "OOMKilled");
        job.delete();
        expectOneKillOf(job);
        expectNoKill();
    }

    @Test
    void aKillByTheNodeOfAContainerWithoutALimit() throws IOException {
        TestPod unlimited = node.runUnlimited("Deployment", "shop", "free-0", 100);
        expectNoKill();

        killProcesses(unlimited);
        unlimited.restart(137, "OOMKilled");
        expectOneKillOf(unlimited);
        expectNoKill();
    }

    @Test
    void aRestartOfTheAgent() throws IOException {
        killAtLimit(old);
        old.restart(137, "OOMKilled");
        expectOneKillOf(old);

        node.agent.crash();
        node.pass(40);
        node.startAgent();
        expectNoKill();

        node.agent.stop();
        killAtLimit(old);
        old.restart(137, "OOMKilled");
        node.startAgent();
        expectOneKillOf(old);
    }

    /** The files are from the commits 9dfb5ce8 and fff4eba4. */
    @ParameterizedTest
    @ValueSource(strings = {"format-3/with-kills", "format-4/with-cadvisor-series"})
    void anUpgrade(String frozen) throws IOException {
        TestPod build = killTwiceBeforeTheUpgrade();
        useFrozenState(FROZEN.resolve(frozen + ".json"));
        List<Sample> oldScrape = Exposition.parse(Files.readString(FROZEN.resolve(frozen + ".prom")));
        node.scrapes.add(oldScrape);
        node.startAgent();
        expectNoKill();
        assertEquals(withoutCadvisor(oomCounters(oldScrape)), withoutCadvisor(lastOomCounters()));
        // These series have new labels, but the same values.
        assertEquals(Map.of("build/main", 2.0, "old-0/main", 2.0), cadvisorValues(node.scrapes.getLast()));
        cadvisorValues(oldScrape)
                .forEach((name, value) -> assertEquals(
                        value, cadvisorValues(node.scrapes.getLast()).get(name)));

        killAtLimit(old);
        old.restart(137, "OOMKilled");
        expectOneKillOf(old);
        killAtLimit(build);
        expectOneKillOf(build);
    }

    /** Returns a pod that the agent knows, but that no scrape has seen. */
    private TestPod startBetweenTwoScrapes(String kind, String name) throws IOException {
        node.pass(5);
        TestPod pod = node.create(kind, "shop", name).startNow();
        node.pass(3);
        return pod;
    }

    /** Ends with a stopped agent. Returns a second killed pod, which is batch work without an owner. */
    private TestPod killTwiceBeforeTheUpgrade() throws IOException {
        TestPod build = node.run("", "ci", "build");
        node.pass(SECONDS_TO_SHOW);
        for (int i = 0; i < 2; i++) {
            killAtLimit(old);
            old.restart(137, "OOMKilled");
            killAtLimit(build);
            node.pass(SECONDS_TO_SHOW);
        }
        node.agent.stop();
        return build;
    }

    /** Replaces the state file by the frozen one. That file gets this node's cgroup ids, because these are inodes, and differ in each run. */
    private void useFrozenState(Path file) {
        JsonNode own = JsonMapper.shared().readTree(node.stateFile).path("ooms");
        JsonNode frozen = JsonMapper.shared().readTree(file);
        for (String list : List.of("accounts", "quiet")) {
            JsonNode cgroups = frozen.path("ooms").path(list);
            assertEquals(cgroups.findValues("containerId"), own.path(list).findValues("containerId"));
            for (int i = 0; i < cgroups.size(); i++) {
                JsonNode ownCgroup = own.path(list).path(i);
                ((ObjectNode) cgroups.path(i)).set("id", ownCgroup.path("id")).set("parent", ownCgroup.path("parent"));
            }
        }
        JsonMapper.shared().writeValue(node.stateFile, frozen);
    }

    private void killAtLimit(TestPod pod) throws IOException {
        node.node.count(pod.main.path(), PlainNode.Event.OOM, 1);
        killProcesses(pod);
    }

    private void killProcesses(TestPod pod) throws IOException {
        node.node.count(pod.main.path(), PlainNode.Event.OOM_KILL, PROCESSES_PER_KILL);
        node.node.count(pod.main.path(), PlainNode.Event.OOM_GROUP_KILL, 1);
        killedProcesses += PROCESSES_PER_KILL;
        writeVmstat();
    }

    private void writeVmstat() throws IOException {
        Files.writeString(node.node.procfs.resolve("vmstat"), "oom_kill " + killedProcesses + "\n");
    }

    private void expectOneKillOf(TestPod pod) throws IOException {
        String container = pod.name + "/main";
        assertEquals(
                new TreeMap<>(Map.of(
                        "kubepods_ooms_total " + container,
                        1,
                        OF_CADVISOR + " " + container,
                        1,
                        "kubepods_container_oom_kills_total " + container,
                        PROCESSES_PER_KILL,
                        "kubepods_slice_oom_kills_total kubepods",
                        PROCESSES_PER_KILL,
                        "kubepods_slice_oom_kills_total burstable",
                        PROCESSES_PER_KILL,
                        "kubepods_node_oom_kills_total",
                        PROCESSES_PER_KILL)),
                increasesInNext(SECONDS_TO_SHOW));
        assertEquals(
                List.of(
                        OF_CADVISOR,
                        "kubepods_container_oom_kills_total",
                        "kubepods_node_oom_kills_total",
                        "kubepods_ooms_total",
                        "kubepods_slice_oom_kills_total"),
                lastOomCounters().keySet().stream()
                        .map(Sample::name)
                        .distinct()
                        .sorted()
                        .toList());
    }

    /** Waits until the series of deleted pods have ended. */
    private void expectNoKill() throws IOException {
        assertEquals(Map.of(), increasesInNext(900));
    }

    /** Returns the increases above 0, from the last scrape on. Each key is a counter's name and its subject. */
    private Map<String, Integer> increasesInNext(int seconds) throws IOException {
        Increases increases = new Increases();
        increases.add(node.scrapes.reversed().stream()
                .filter(scrape -> !scrape.isEmpty())
                .findFirst()
                .orElseThrow());
        int scrapesBefore = node.scrapes.size();
        node.pass(seconds);
        node.scrapes.subList(scrapesBefore, node.scrapes.size()).forEach(increases::add);

        Map<String, Integer> risen = new TreeMap<>();
        increases.bySeries().forEach((series, increase) -> {
            if (isOomCounter(series) && increase > 0) {
                risen.merge((series.name() + " " + subject(series)).strip(), increase.intValue(), Integer::sum);
            }
        });
        return risen;
    }

    private static String subject(Sample series) {
        return series.label("pod").isEmpty()
                ? series.label("slice")
                : series.label("pod") + "/" + series.label("container");
    }

    private static boolean isOomCounter(Sample sample) {
        return sample.name().matches(".*oom.*_total");
    }

    private Map<Sample, Double> lastOomCounters() {
        return oomCounters(node.scrapes.getLast());
    }

    /** Returns the values by series. */
    private static Map<Sample, Double> oomCounters(List<Sample> scrape) {
        Map<Sample, Double> values = new HashMap<>();
        scrape.stream()
                .filter(OomIncreaseTest::isOomCounter)
                .forEach(each -> values.put(new Sample(each.name(), each.labels(), 0), each.value()));
        return values;
    }

    private static Map<Sample, Double> withoutCadvisor(Map<Sample, Double> counters) {
        counters.keySet().removeIf(series -> series.name().equals(OF_CADVISOR));
        return counters;
    }

    /** Returns the values above 0, by pod and container. */
    private static Map<String, Double> cadvisorValues(List<Sample> scrape) {
        return Exposition.of(scrape, OF_CADVISOR).stream()
                .filter(each -> each.value() > 0)
                .collect(Collectors.toMap(OomIncreaseTest::subject, Sample::value));
    }
}
