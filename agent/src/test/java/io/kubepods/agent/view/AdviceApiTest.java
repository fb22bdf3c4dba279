package io.kubepods.agent.view;

import static io.kubepods.PlainNode.containerPath;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.PlainNode;
import io.kubepods.agent.contract.Contract;
import io.kubepods.agent.contract.JsonFields;
import io.kubepods.agent.pods.PodsFile;
import io.kubepods.kernel.PosixFiles;
import io.kubepods.report.AdviceReport;
import io.kubepods.report.PodReport;
import io.kubepods.sampler.NodeSampler;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Recommended requests and limits as people see them. */
@Tag("any-jdk")
class AdviceApiTest {
    private static final String UID = "00000000-0000-4000-8000-000000000001";
    private static final String API = "a".repeat(64);
    private static final String LOG = "b".repeat(64);
    private static final long MIB = 1L << 20;
    private static final long SECOND = 1_000_000_000L;

    private final AtomicLong now = new AtomicLong();
    private long usedByLog = 90 * MIB;
    private long cacheOfLog;
    private boolean isSampled = true;
    private final PlainNode node;
    private final Path list;
    private final PodsFile pods;
    private final NodeSampler sampler;

    AdviceApiTest(@TempDir Path directory) throws IOException {
        node = PlainNode.withKubepods(directory.resolve("node"));
        node.add(UID, API);
        node.add(UID, LOG);
        list = Files.writeString(directory.resolve("pods.json"), """
            {"apiVersion": "v1", "kind": "List", "items": [
            {"kind": "Node", "metadata": {"name": "oak-1"}, "status": {"allocatable": {"cpu": "4", "memory": "4Gi"}}},
            {"kind": "Pod", "metadata": {"namespace": "shop", "name": "order-0", "uid": "%s"},
             "spec": {"containers": [
               {"name": "api", "resources": {"requests": {"cpu": "2", "memory": "2Gi"}, "limits": {"cpu": "2", "memory": "2Gi"}}},
               {"name": "log", "resources": {"requests": {"cpu": "50m", "memory": "64Mi"}, "limits": {"memory": "64Mi"}}}]},
             "status": {"containerStatuses": [
               {"name": "api", "containerID": "containerd://%s"}, {"name": "log", "containerID": "containerd://%s"}]}}]}
            """.formatted(UID, API, LOG));
        pods = new PodsFile(list, "", Set.of());
        PosixFiles posix = new PosixFiles();
        sampler = new NodeSampler(posix, posix, node.cgroupfs, node.procfs, pods, now::get);
    }

    /** Lets the containers run. Each uses the same CPU and memory all the time. */
    private void run(int seconds) throws IOException {
        long sampleDue = 0;
        for (int period = 0; period <= 10 * seconds; period++) {
            use(API, 50_000L * period, 300 * MIB, 200 * MIB);
            use(LOG, 2_000L * period, usedByLog, cacheOfLog);
            if (isSampled && now.get() >= sampleDue) {
                sampleDue = now.get() + sampler.samplePeriods();
            }
            if (period % 10 == 0) {
                sampler.tick();
            }
            if (period % 150 == 0) {
                sampler.sample(model -> 0);
            }
            now.addAndGet(SECOND / 10);
        }
    }

    private void use(String container, long cpuMicros, long anon, long cache) throws IOException {
        node.write(
                containerPath(UID, container),
                "cpu.stat",
                "usage_usec " + cpuMicros + "\nuser_usec 0\nsystem_usec 0\n");
        node.write(containerPath(UID, container), "memory.current", anon + cache + "\n");
        node.write(
                containerPath(UID, container),
                "memory.stat",
                "anon " + anon + "\nfile " + cache + "\nshmem 0\ninactive_file " + cache + "\nactive_file 0\n");
    }

    private void oomKill() throws IOException {
        node.write(containerPath(UID, LOG), "memory.max", 64 * MIB + "\n");
        node.oomKills(UID, LOG, 0);
        run(10);
        node.oomKills(UID, LOG, 1);
    }

    private void changePods(String from, String to) throws IOException {
        Files.writeString(list, Files.readString(list).replace(from, to));
        pods.refresh();
    }

    private String advice() {
        AdviceReport report = sampler.adviceReport();
        assertEquals(AdviceText.of(report), AdviceText.of(Rendered.readBack(report, AdviceReport.class)));
        return AdviceText.of(report);
    }

    private String explain(String container) {
        PodReport report = sampler.sample(model -> PodSearch.explain(model, sampler.ooms(), container));
        assertEquals(ExplainText.of(report), ExplainText.of(Rendered.readBack(report, PodReport.class)));
        return ExplainText.of(report);
    }

    @Test
    void saysNothingInTheFirstMinutes() throws IOException {
        run(60);
        assertEquals("""
            2 containers have no recommendation yet. It takes ten minutes without a restart. `kubepods-exporter explain POD` prints a\
             resources block to copy.
            """, advice());
    }

    @Test
    void listsWhatIsTooLowAndWhatIsTooHigh() throws IOException {
        run(700);
        assertEquals("""
            1 container needs more than it has:
              shop/order-0/log
                requests.memory 64Mi → 90Mi: the highest working set
                limits.memory 64Mi → 99Mi: the highest need and at least a tenth more
            2 containers request more than they need: 1.50 CPU and 1.71 Gi memory together:
              shop/order-0/api
                requests.cpu 2 → 530m: enough for 95 % of the time; the busiest minute took 503m
                requests.memory 2Gi → 300Mi: the highest working set; another 200Mi are page cache that it does not need
              shop/order-0/log
                requests.cpu 50m → 21m: enough for 95 % of the time; the busiest minute took 20m
            With all of these values, the pods request 14 % of the node's CPU (now 51 %) and 10 % of its memory (now 52 %).
            `kubepods-exporter explain POD` prints a resources block to copy.
            """, advice());
    }

    /** It never runs long enough to be observed. */
    @Test
    void aContainerThatIsOomKilledNeedsMoreMemory() throws IOException {
        oomKill();
        run(10);
        assertEquals("""
            1 container needs more than it has:
              shop/order-0/log
                limits.memory 64Mi → 164Mi: at least, because it was OOM-killed. Look again after the change
            1 container has no recommendation yet. It takes ten minutes without a restart. `kubepods-exporter explain POD` prints a\
             resources block to copy.
            """, advice());
        String text = explain("shop/order-0/log");
        assertEquals("""
              Recommended after its OOM kill:
              resources:
                requests:
                  cpu: 50m       # as now
                  memory: 64Mi   # as now
                limits:
                  memory: 164Mi  # now 64Mi; at least, because it was OOM-killed. Look again after the change
            """, text.substring(text.indexOf("  Recommended")));
    }

    /** It has not had its peak again yet. */
    @Test
    void anOomKillCountsUntilTheLimitIsRaised() throws IOException {
        oomKill();
        run(700);
        assertTrue(advice().contains("limits.memory 64Mi → 164Mi: at least, because it was OOM-killed."), advice());
    }

    /** It may have CPUs of its own. */
    @Test
    void wholeCoresOfAGuaranteedPodAreNotLowered() throws IOException {
        changePods("\"containerStatuses\"", "\"qosClass\": \"Guaranteed\", \"containerStatuses\"");
        run(700);
        String advice = advice();
        assertFalse(advice.contains("requests.cpu 2 →"), advice);
        assertTrue(advice.contains("requests.cpu 50m → 21m"), advice);
    }

    /** Its limit was recommended before, and has since filled with page cache. */
    @Test
    void aLimitThatIsEnoughIsNotRaisedForPageCache() throws IOException {
        changePods("\"limits\": {\"memory\": \"64Mi\"}", "\"limits\": {\"memory\": \"56Mi\"}");
        usedByLog = 50 * MIB;
        cacheOfLog = 6 * MIB;
        run(700);
        assertFalse(advice().contains("limits.memory"), advice());
    }

    /** CRI-O does not start a container with less than 12Mi. */
    @Test
    void aNewMemoryLimitIsNotTooSmallToStart() throws IOException {
        changePods(", \"limits\": {\"memory\": \"64Mi\"}", "");
        usedByLog = 2 * MIB;
        run(700);
        String text = explain("shop/order-0/log");
        assertTrue(text.contains("memory: 12Mi "), text);
    }

    /** The API server rejects a container's limit above the pod's. */
    @Test
    void saysThatThePodsOwnLimitMustRiseToo() throws IOException {
        changePods("\"spec\": {", "\"spec\": {\"resources\": {\"limits\": {\"memory\": \"80Mi\"}}, ");
        run(700);
        String text = explain("shop/order-0/log");
        assertTrue(
                text.endsWith(
                        "  Also raise spec.resources.limits.memory from 80Mi to 99Mi: no container may have more.\n"),
                text);
        assertTrue(
                advice().contains("\n    spec.resources.limits.memory 80Mi → 99Mi: no container may have more\n"),
                advice());
    }

    /** The API server rejects a pod whose containers request more than the pod. */
    @Test
    void saysWhatThePodMustRequest() throws IOException {
        changePods("\"spec\": {", "\"spec\": {\"resources\": {\"requests\": {\"memory\": \"2112Mi\"}}, ");
        run(700);
        String text = explain("shop/order-0/log");
        assertTrue(text.contains("spec.resources.requests.memory from 2112Mi to 2138Mi: "), text);
    }

    /** 90Mi for this container, and 300Mi for the other one, which should request more too. */
    @Test
    void thePodMustRequestWhatAllContainersNeed() throws IOException {
        changePods("\"spec\": {", "\"spec\": {\"resources\": {\"requests\": {\"memory\": \"164Mi\"}}, ");
        changePods(
                "\"requests\": {\"cpu\": \"2\", \"memory\": \"2Gi\"}",
                "\"requests\": {\"cpu\": \"2\", \"memory\": \"100Mi\"}");
        run(700);
        String text = explain("shop/order-0/log");
        assertTrue(text.contains("spec.resources.requests.memory from 164Mi to 390Mi: "), text);
    }

    /** Without samples of 100 ms, its need is not known. */
    @Test
    void theBlockKeepsACpuLimitWhoseNeedIsUnknown() throws IOException {
        isSampled = false;
        run(700);
        String text = explain("shop/order-0/api");
        assertTrue(text.contains("      cpu: \"2\"       # as now\n"), text);
    }

    /** 164Mi after the OOM kill are more than the pod has; the 99Mi that it needed since are not. */
    @Test
    void saysSoAlsoAfterAnOomKill() throws IOException {
        changePods("\"spec\": {", "\"spec\": {\"resources\": {\"limits\": {\"memory\": \"120Mi\"}}, ");
        oomKill();
        run(700);
        String text = explain("shop/order-0/log");
        assertTrue(text.contains("spec.resources.limits.memory from 120Mi to 164Mi: "), text);
    }

    /** They could move the cursor of a terminal. */
    @Test
    void replacesControlCharactersInNames() {
        String text = AdviceText.of(ReportJson.read("""
            {"containers": [{"namespace": "shop", "pod": "order\\u001b[2J", "container": "api", "settings": [
              {"setting": "limits.cpu", "now": "1", "recommended": "2", "change": "raise", "reason": "more"}]}]}
            """, AdviceReport.class));
        assertEquals("  shop/order?[2J/api", text.lines().toList().get(1));
    }

    @Test
    void explainEndsWithABlockToCopy() throws IOException {
        run(700);
        String text = explain("shop/order-0/api");
        assertEquals("""
              Recommended from the last 11 minutes:
              resources:
                requests:
                  cpu: 530m      # now 2; enough for 95 % of the time; the busiest minute took 503m
                  memory: 300Mi  # now 2Gi; the highest working set; another 200Mi are page cache that it does not need
                limits:
                  cpu: "2"       # as now; needs 610m: throttles less than 1 % of periods; the busiest 100 ms took 503m
                  memory: 2Gi    # as now; needs 340Mi: the highest need and at least a tenth more
            """, text.substring(text.indexOf("  Recommended")));
    }

    /** These fields appear only after ten minutes, which {@code AgentContractTest} cannot wait for. */
    @Test
    void keepsTheReleasedFields() throws IOException {
        String readers = "Scripts written for released versions read it.";
        Contract advice = new Contract("api-advice.txt", "GET /api/v1/advice no longer has the field %s.", readers);
        Contract explain =
                new Contract("api-explain-advice.txt", "GET /api/v1/explain no longer has the field %s.", readers);
        changePods("\"spec\": {", "\"spec\": {\"resources\": {\"limits\": {\"memory\": \"80Mi\"}}, ");
        run(700);

        Set<String> choices = Set.of("setting", "change");
        new JsonFields(advice, Set.of(), choices).read(Rendered.json(sampler.adviceReport()));
        new JsonFields(explain, Set.of(), choices)
                .read(sampler.sample(model -> Rendered.json(PodSearch.explain(model, sampler.ooms(), "order-0"))
                        .retain("recommended")));
        advice.check();
        explain.check();
    }
}
