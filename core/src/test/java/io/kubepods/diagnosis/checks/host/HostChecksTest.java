package io.kubepods.diagnosis.checks.host;

import static io.kubepods.diagnosis.FactsText.assertVerdict;
import static io.kubepods.diagnosis.FactsText.verdict;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kubepods.diagnosis.EndProblems;
import io.kubepods.diagnosis.FactsText;
import io.kubepods.diagnosis.Problem;
import io.kubepods.diagnosis.checks.IoWait;
import io.kubepods.diagnosis.checks.cpu.CpuContention;
import io.kubepods.diagnosis.checks.ends.ProbeFailed;
import io.kubepods.model.kubelet.ContainerExit;
import io.kubepods.model.kubelet.Pod;
import io.kubepods.model.kubelet.PodResources;
import io.kubepods.model.kubelet.PodText;
import io.kubepods.model.kubelet.Workload;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The pod is shop/cart, and "other." stands for the container of its neighbour shop/db. */
class HostChecksTest {
    private static final String LIVENESS = "probes.0.type=liveness, probes.0.timeoutSeconds=1";
    private static final String OWN_DISK =
            "host.disk.device=sda, host.disk.user=shop/cart, host.disk.isOwn=true, host.disk.readBytes=90Mi, host.disk.requests=700";

    private static String paths(String facts) {
        String other = facts.contains("other.") ? "neighbours.0.pod=shop/db, " : "";
        return other
                + facts.replaceAll("(^|, )host\\.", "$1running.0.host.").replace("other.", "neighbours.0.running.0.");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # stolen, used, CPUs, the container's cores, its contention
            1.32 | 0.3 |  2 | 0.1   | 0.5 | 49 …hypervisor takes 66 %…2 CPUs…used 300m, and lost 1320m…waited 50 %…requests do not help. | fine
            1.32 | 0.3 |  2 | 0.1   | 0   | 49 …hypervisor takes 66 %…as steal time. Move the node… | fine
            1.32 | 0.3 |  2 | 0.002 | 0   | fine | fine
            0.6  | 1.4 |  2 | 0.1   | 0.9 | 18 …hypervisor takes 30 %… | 54 …Raise its requests.cpu.
            0.3  | 1.7 |  2 | 0.1   | 0.5 | fine | 30 …Raise its requests.cpu.
            0.5  | 0.5 | 64 | 0.1   | 0   | fine | fine
            0    | 0   |  2 | 0.1   | 0   | fine | fine
            """)
    void stealTime(
            double stolen, double used, int cpus, double cores, double contention, String steal, String waiting) {
        String facts = paths("host.steal.stolenCores=" + stolen + ", host.steal.usedCores=" + used
                + ", host.steal.cpus=" + cpus + ", cpu.cores=" + cores + ", cpu.contention=" + contention);
        assertVerdict(steal, verdict(new CpuStolen(), facts));
        assertVerdict(waiting, verdict(new CpuContention(), facts));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            app cpu=100m | cpu.cores=1.8, other.cpu.contention=0.6 | 20 …uses 1800m and requests 100m. Waiting for CPUs: shop/db…requests.cpu…
            app          | cpu.cores=1.8, other.cpu.contention=0.6 | 20 …requests none…
            app cpu=100m | cpu.cores=1.8, other.cpu.contention=0.1 | fine
            app cpu=1    | cpu.cores=1.8, other.cpu.contention=0.6 | fine
            app cpu=20m  | cpu.cores=0.2, other.cpu.contention=0.6 | fine
            app cpu=100m | cpu.cores=1, other.cpu.contention=0.5, neighbours.0.cores=1 | fine
            app cpu=100m | cpu.cores=1, other.cpu.contention=0.6, host.steal.usedCores=16, host.steal.cpus=16 | fine
            app cpu=100m | cpu.cores=0.5, other.cpu.contention=0.6, other.host.steal.stolenCores=1.4, other.host.steal.usedCores=0.6, other.host.steal.cpus=2 | fine
            """)
    void cpuHog(String spec, String facts, String verdict) {
        Pod.Container old = new Pod.Container("app", true, "", "", "", FactsText.NOW.minusSeconds(600), 0);
        assertVerdict(verdict, verdict(new CpuHog(), spec, Map.of("id", old), paths(facts)));
        assertVerdict("fine", verdict(new CpuHog(), spec, paths(facts))); // too new to be in the status
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "ioWait=0.4, host.disk.device=sda, host.disk.user=ml/backup, host.disk.writtenBytes=80Mi, host.disk.requests=160, host.disk.busy=0.98"
                        + " | 20 …while ml/backup kept the disk sda busy. ml/backup writes 80Mi a second, in 160 requests. The disk was busy 98 %…",
                "ioWait=0.4, " + OWN_DISK
                        + " | 20 …its own pod keeps the disk sda busy. shop/cart reads 90Mi a second…faster disk.",
                "ioWait=0.05, " + OWN_DISK + " | fine",
            })
    void ioWait(String facts, String verdict) {
        assertVerdict(verdict, verdict(new IoWait(), paths(facts)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            other.ioWait=0.4, other.host.disk.user=shop/cart  | 20 keeps the disk sda busy…reads 90Mi a second…Waiting for I/O: shop/db…
            other.ioWait=0.05, other.host.disk.user=shop/cart | fine
            other.ioWait=0.4, other.host.disk.user=ml/backup  | fine
            other.ioWait=0.4                                  | fine
            """)
    void diskHog(String facts, String verdict) {
        assertVerdict(verdict, verdict(new DiskHog(), paths(OWN_DISK + ", " + facts)));
    }

    @ParameterizedTest
    @CsvSource({"cpu_hog, false", "memory_hog, false", "disk_hog, false", "cpu_stolen, true"})
    void whatAPodDoesToOthersExplainsNoTimeoutOfItsProbe(String id, boolean isSlow) {
        Problem problem = Problem.titled("").id(id).severity(30).build();
        assertEquals(isSlow, ProbeFailed.slowness(List.of(problem)).isPresent());
    }

    @ParameterizedTest
    @CsvSource({"30, false", "90, true"})
    void aPodThatStartsIsNoCpuHog(int seconds, boolean isHog) {
        Instant start = FactsText.NOW.minusSeconds(seconds);
        Pod.Info info = new Pod.Info(
                "", "", false, null, PodResources.NONE, PodText.pod("app"), false, Workload.NONE, Map.of());
        Pod pod = new Pod(
                "uid", "shop", "cart", Map.of("id", new Pod.Container("app", true, "", "", "", start, 0)), info);
        String verdict = verdict(new CpuHog(), pod, paths("cpu.cores=1.8, other.cpu.contention=0.6"));
        assertEquals(isHog, !verdict.equals("fine"), verdict);
    }

    /** The status still shows the end of the last instance, so the new one has its id as its name. */
    @Test
    void aRestartThatTheStatusDoesNotShowYetIsNoCpuHog() {
        ContainerExit exit = new ContainerExit(ContainerExit.SIGKILL, "Error", FactsText.NOW.minusSeconds(8), null);
        Pod.Container ended = new Pod.Container("app", true, "", "", "", FactsText.NOW.minusSeconds(600), 0, exit);
        String facts = "running.1.container=c097718e676f, running.1.cpu.cores=1.8, other.cpu.contention=0.6";
        assertVerdict("fine", verdict(new CpuHog(), "app", Map.of("id", ended), paths(facts)));
    }

    @ParameterizedTest
    @CsvSource({"30, 600, fine", "600, 30, 20 uses far more CPU…"})
    void eachContainerHasItsOwnFirstMinute(int busySeconds, int idleSeconds, String verdict) {
        Map<String, Pod.Container> status = Map.of(
                "busy", new Pod.Container("app", true, "", "", "", FactsText.NOW.minusSeconds(busySeconds), 0),
                "idle", new Pod.Container("proxy", true, "", "", "", FactsText.NOW.minusSeconds(idleSeconds), 0));
        String facts = "cpu.cores=1.8, running.1.container=proxy, running.1.cpu.cores=0.01, other.cpu.contention=0.6";
        assertVerdict(verdict, verdict(new CpuHog(), "app", status, paths(facts)));
    }

    /** WAITS and EVICTED stand for what has happened to shop/db. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            app mem=100Mi | WAITS   | 20 …holds 600Mi and requests 100Mi. Short of memory: shop/db. Raise its requests.memory…
            app mem=100Mi | EVICTED | 30 …Evicted or OOM-killed: shop/db…
            app mem=100Mi | ''      | fine
            app mem=500Mi | WAITS   | fine
            app mem=500Mi | EVICTED, node.shortages.0.shortage.suspects.0.workingSetBytes=2000Mi | 30 took…reached 1.95Gi. Now it has 600Mi…shop/db…
            app mem=1900Mi | EVICTED, node.shortages.0.shortage.suspects.0.workingSetBytes=2000Mi | fine
            app mem=100Mi | EVICTED, node.shortages.0.shortage.suspects.0.workingSetBytes=620Mi, podCgroup.activeFileBytes=480Mi | fine
            app mem=100Mi | WAITS, podCgroup.activeFileBytes=480Mi | fine
            app mem=100Mi | WAITS, neighbours.1.workingSetBytes=1200Mi, neighbours.1.requestBytes=0 | fine
            app mem=100Mi | WAITS, node.services.0.workingSetBytes=900Mi | fine
            app mem=100Mi | WAITS, node.podsLimitBytes=64000Mi | fine
            app mem=100Mi | WAITS, other.memory.reclaim.hits.own=100 | fine
            app mem=100Mi | EVICTED, node.shortages.0.time=700 | fine
            app mem=100Mi | EVICTED, node.shortages.0.shortage.suspects.0.name=ml/job | fine
            """)
    void memoryHog(String spec, String facts, String verdict) {
        String all = facts.replace(
                        "WAITS",
                        "other.memory.waiting=0.6, other.memory.reclaim.hits.own=0, other.memory.reclaim.hits.pod=0,"
                                + " other.memory.reclaim.hits.high=0, other.memory.reclaim.hits.inner=0,"
                                + " other.memory.reclaim.rates.seconds=60, other.memory.reclaim.rates.reclaimedBytes=50Mi")
                .replace(
                        "EVICTED",
                        "node.shortages.0.namespace=shop, node.shortages.0.pod=db, node.shortages.0.shortage.suspects.0.name=shop/cart");
        assertVerdict(verdict, verdict(new MemoryHog(), spec, paths("podCgroup.workingSetBytes=600Mi, " + all)));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "cause=KILLED, exit.code=137, before.0.host.steal.stolenCores=1.32, before.0.host.steal.usedCores=0.3, before.0.host.steal.cpus=2, "
                        + LIVENESS
                        + " | probe_failed operator …Before: slowed down because the hypervisor takes 66 %…too slow…Move the node…",
                "cause=KILLED, exit.code=137, before.0.host.steal.usedCores=0.3, before.0.host.steal.cpus=2, "
                        + LIVENESS + " | probe_failed owner …Suspicion: The probe failed…",
                "cause=ERROR, exit.code=1, before.0.host.isOutsidePod=true, " + LIVENESS
                        + " | error owner …Before: the cgroup drivers of the kubelet and the container runtime differ. Read its log.",
                "cause=KILLED, exit.code=137, containers.0.killer.name=of-a-later-version | killed owner …",
            })
    void ends(String facts, String verdict) {
        Problem problem = EndProblems.problem(FactsText.end(facts));
        assertVerdict(verdict, problem.id() + " " + problem.fixedBy() + " " + FactsText.line(problem));
    }
}
