package io.kubepods.diagnosis.checks.cpu;

import io.kubepods.diagnosis.FactsText;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The three checks of throttling share their thresholds. */
class ThrottledTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            cpu.own.limitCores=0.2, cpu.own.share=0.9, cpu.own.worst=1, cpu.cores=0.19, cpu.waitSeconds=41 | 63 throttled in 90 % of periods by its CPU limit of 200m. …used 190m…41 s…Raise its limits.cpu…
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
            pod cpu=/500m; app | cpu.pods.limitCores=0.5, cpu.pods.share=1 | 65 throttled in 100 % of periods by the pod's CPU limit of 500m. Raise the pod's spec.resources.limits.cpu.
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
            cpu.own.limitCores=1, cpu.own.share=0.02, cpu.own.worst=0.6 | 16 throttled in bursts by its CPU limit of 1. …worst second…60 %…average was 2 %…
            cpu.own.limitCores=1, cpu.own.share=0.02, cpu.own.worst=0.4 | fine
            cpu.own.limitCores=1, cpu.own.share=0, cpu.burstsOfHour=36 | 15 throttled in bursts…last hour…36 seconds…
            cpu.own.limitCores=1, cpu.own.share=0, cpu.burstsOfHour=35 | fine
            cpu.own.limitCores=1, cpu.own.share=0.9, cpu.own.worst=1, cpu.burstsOfHour=999 | fine
            cpu.pods.limitCores=1, cpu.pods.share=0.02, cpu.pods.worst=0.6 | 16 throttled in bursts by the pod's CPU limit…
            cpu.burstsOfHour=99 | fine
            cpu.own.limitCores=1, cpu.own.worst=0.88, memory.historySeconds=1 | fine
            cpu.own.limitCores=1, cpu.own.worst=0.88, cpu.cores=0.9, memory.historySeconds=600 | fine
            cpu.own.limitCores=1, cpu.own.worst=0.88, memory.historySeconds=600 | 15 throttled in bursts…were throttled. Raise…
            """)
    void inBursts(String facts, String verdict) {
        FactsText.assertVerdict(verdict, FactsText.verdict(new ThrottledInBursts(), facts));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            app; log          | log | 0.45 | 66 uses up the pod's CPU limit of 500m, although it is a sidecar…Set limits.cpu of log to 250m…
            app; log          | app | 0.45 | 65 throttled…which the sidecar log uses up…used 450m. Set limits.cpu of log to 250m…
            +log; app         | log | 0.45 | 66 uses up…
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
}
