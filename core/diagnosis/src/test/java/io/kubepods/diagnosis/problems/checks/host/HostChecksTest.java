package io.kubepods.diagnosis.problems.checks.host;

import static io.kubepods.diagnosis.problems.FactsText.assertVerdict;
import static io.kubepods.diagnosis.problems.FactsText.verdict;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kubepods.diagnosis.problems.FactsText;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.problems.TerminationProblems;
import io.kubepods.diagnosis.problems.checks.IoWait;
import io.kubepods.diagnosis.problems.checks.cpu.CpuContention;
import io.kubepods.diagnosis.problems.checks.termination.ProbeFailed;
import java.util.List;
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

    /** EVICTED stands for what has happened to shop/db. BlameTest has the pods that wait. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            app mem=100Mi | EVICTED | 30 …Evicted or OOM-killed: shop/db…
            app mem=100Mi | ''      | fine
            app mem=500Mi | EVICTED, node.shortages.0.shortage.suspects.0.workingSetBytes=2000Mi | 30 took…reached 1.95Gi. Now it has 600Mi…shop/db…
            app mem=1900Mi | EVICTED, node.shortages.0.shortage.suspects.0.workingSetBytes=2000Mi | fine
            app mem=100Mi | EVICTED, node.shortages.0.shortage.suspects.0.workingSetBytes=620Mi, podCgroup.activeFileBytes=480Mi | fine
            app mem=100Mi | EVICTED, node.shortages.0.time=700 | fine
            app mem=100Mi | EVICTED, node.shortages.0.shortage.suspects.0.name=ml/job | fine
            """)
    void memoryHog(String spec, String facts, String verdict) {
        String all = facts.replace(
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
        Problem problem = TerminationProblems.problem(FactsText.end(facts));
        assertVerdict(verdict, problem.id() + " " + problem.fixedBy() + " " + FactsText.line(problem));
    }
}
