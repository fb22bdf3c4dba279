package io.kubepods.diagnosis.problems.checks.cpu;

import io.kubepods.diagnosis.problems.FactsText;
import io.kubepods.model.kubelet.Lifecycle;
import io.kubepods.model.kubelet.Pod;
import io.kubepods.model.kubelet.PodResources;
import io.kubepods.model.kubelet.PodSpec;
import io.kubepods.model.kubelet.StorageSpec;
import io.kubepods.model.kubelet.Workload;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The three checks of throttling share their thresholds. */
class ThrottledTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            cpu.own.limitCores=0.2, cpu.own.share=0.9, cpu.own.worst=1, cpu.cores=0.19, cpu.waitSeconds=41 | 18 throttled in 90 % of periods by its CPU limit of 200m. …used 190m…41 s…Raise its limits.cpu…
            cpu.own.limitCores=0.2, cpu.own.share=0.05, cpu.own.worst=0.2, cpu.waitSeconds=1 | 4 throttled in 5 % …
            cpu.own.limitCores=0.2, cpu.own.share=0.04, cpu.own.worst=0.2, cpu.waitSeconds=1 | fine
            cpu.own.limitCores=0.2, cpu.own.share=0.3, cpu.own.worst=0.3, cpu.waitSeconds=0.2 | fine
            cpu.own.limitCores=0.2, cpu.own.share=0.2, cpu.own.worst=1, cpu.waitSeconds=9 | fine
            cpu.pods.limitCores=0.2, cpu.pods.share=0.9 | fine
            cpu.own.limitCores=0.2, cpu.cores=0 | fine
            cpu.own.limitCores=0.2 | not checked: CPU throttling (not watched long enough)
            """)
    void byItsOwnLimit(String facts, String verdict) {
        FactsText.assertVerdict(verdict, FactsText.verdict(new Throttled(), facts));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            pod cpu=/500m; app | cpu.pods.limitCores=0.5, cpu.pods.share=1 | 18 throttled in 100 % of periods by the pod's CPU limit of 500m. Raise the pod's spec.resources.limits.cpu.
            app cpu=/500m | cpu.pods.limitCores=0.5, cpu.pods.share=1 | …sum of the containers' limits.cpu…
            pod cpu=/500m; app | cpu.pods.limitCores=0.5, cpu.pods.share=0.04 | fine
            app cpu=/500m | cpu.pods.limitCores=0.5, cpu.pods.share=1, cpu.own.limitCores=0.5, cpu.own.share=1 | fine
            pod cpu=/500m; app | cpu.own.limitCores=0.5, cpu.own.share=1 | fine
            """)
    void byThePodsLimit(String spec, String facts, String verdict) {
        FactsText.assertVerdict(verdict, FactsText.verdict(new PodThrottled(), spec, facts));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            cpu.own.limitCores=1, cpu.own.share=0.02, cpu.own.worst=0.6 | 2 throttled in bursts by its CPU limit of 1. …worst second…60 %…average was 2 %…
            cpu.own.limitCores=1, cpu.own.share=0.02, cpu.own.worst=0.4 | fine
            cpu.own.limitCores=1, cpu.own.share=0, cpu.burstsOfHour=36 | 1 throttled in bursts…last hour…36 seconds…
            cpu.own.limitCores=1, cpu.own.share=0, cpu.burstsOfHour=35 | fine
            cpu.own.limitCores=1, cpu.own.share=0.9, cpu.own.worst=1, cpu.burstsOfHour=999 | fine
            cpu.pods.limitCores=1, cpu.pods.share=0.02, cpu.pods.worst=0.6 | 2 throttled in bursts by the pod's CPU limit…
            cpu.burstsOfHour=99 | fine
            cpu.own.limitCores=1, cpu.own.worst=0.88, memory.historySeconds=1 | fine
            cpu.own.limitCores=1, cpu.own.worst=0.88, cpu.cores=0.9, memory.historySeconds=600 | fine
            cpu.own.limitCores=1, cpu.own.worst=0.88, memory.historySeconds=600 | 1 throttled in bursts…were throttled. Raise…
            """)
    void inBursts(String facts, String verdict) {
        FactsText.assertVerdict(verdict, FactsText.verdict(new ThrottledInBursts(), facts));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            app; log          | log | 0.45 | 19 uses up the pod's CPU limit of 500m, although it is a sidecar…Set limits.cpu of log to 250m…
            app; log          | app | 0.45 | 18 throttled…because the sidecar log uses it up…used 450m. Set limits.cpu of log to 250m…
            +log; app         | log | 0.45 | 19 uses up…
            app; log          | log | 0.25 | …Raise the pod's…
            log; app          | log | 0.45 | …Raise the pod's…
            -log; app         | log | 0.45 | …Raise the pod's…
            istio-proxy; log  | log | 0.45 | …Raise the pod's…
            app; log cpu=100m | log | 0.45 | …Raise the pod's…
            +log cpu=400m; app | log | 0.45 | …Raise the pod's…
            """)
    void aSidecarThatUsesUpThePodsLimitIsTheCause(String containers, String asked, double coresOfLog, String verdict) {
        String facts =
                "cpu.pods.limitCores=0.5, cpu.pods.share=1, ~container=log, ~cpu.pods.limitCores=0.5, ~cpu.pods.share=1, ~cpu.cores="
                        + coresOfLog + ", container=" + asked;
        FactsText.assertVerdict(
                verdict,
                FactsText.verdict(
                        new PodThrottled(), "pod cpu=/500m; " + containers, facts.replace("~", "running.1.")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Deployment | 60 | 0.36 | ~seconds=0.07, ~minutes=0.07 0.07 0.07 | 2 its CPU limit of 200m delays work by up to about 70 ms. An alert needs a delay of 150 ms. It was throttled in 36 % of periods…
            Deployment | 60 | 0.14 | ~seconds=3.04, ~minutes=3 0 2 1 | 51 its CPU limit of 200m delays work by up to about 3 s. The delay reached 150 ms in 3 of the last 4 minutes…
            Deployment | 60 | 0.14 | ~seconds=3, ~minutes=3 2 0.1 | 18 its CPU limit…
            Deployment | 60 | 0.14 | ~seconds=0.05, ~minutes=0.05 1.23 1 1 | 42 …about 1.2 s…
            Deployment | 60 | 0.14 | ~seconds=0.05, ~minutes=0.05 0 0 0 0 0 1 1 1 | 1 …about 50 ms…
            Deployment | 6  | 0.14 | ~seconds=3, ~minutes=3 3 3 3 3 | 18 …
            Deployment | 60 | 1    | ~isAtLimit=true, ~minutes=30 30 30 | 65 overloaded at its CPU limit of 200m. …work may wait…
            Deployment | 60 | 0.14 | ~seconds=0.05, ~minutes=0.05 0 30 30 30 30 | 1 …about 50 ms…
            Deployment | 60 | 0.14 | ~minutes=0 0 30 0 30 0 30 | 65 overloaded at its CPU limit of 200m for long stretches…
            Job        | 60 | 1    | ~isAtLimit=true, ~minutes=30 30 30, ~pausedShare=0.8 | 65 its CPU limit of 200m makes it run about 5 times as long…
            CronJob    | 60 | 0.14 | ~seconds=3, ~minutes=3 3 3, ~pausedShare=0.1 | 18 its CPU limit of 200m makes it run about 11 % longer…
            """)
    void theDelaySetsTitleAndSeverity(String kind, int ageMinutes, double share, String delay, String verdict) {
        Pod.Container status =
                new Pod.Container("app", true, "", "", "", FactsText.NOW.minusSeconds(60L * ageMinutes), 0);
        Pod.Info info = new Pod.Info(
                "", "", false, null, PodResources.NONE, PodSpec.NONE, false, new Workload(kind, "web"), Map.of());
        Pod pod = new Pod(
                "uid",
                "shop",
                "web",
                Map.of("id", status),
                info,
                Lifecycle.UNKNOWN,
                StorageSpec.NONE,
                List.of(),
                Map.of(),
                kind.endsWith("Job"),
                false);
        String facts = "cpu.own.limitCores=0.2, cpu.own.share=" + share + ", " + delay.replace("~", "cpu.own.delay.");
        FactsText.assertVerdict(verdict, FactsText.verdict(new Throttled(), pod, facts));
    }
}
