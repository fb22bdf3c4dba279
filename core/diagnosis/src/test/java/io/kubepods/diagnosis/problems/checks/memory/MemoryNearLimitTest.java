package io.kubepods.diagnosis.problems.checks.memory;

import io.kubepods.diagnosis.problems.FactsText;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MemoryNearLimitTest {
    private static final String FULL = "memory.workingSetBytes=95Mi, memory.limitBytes=100Mi";

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "app mem=/100Mi | " + FULL
                        + ", memory.usageBytes=95Mi, memory.anonBytes=90Mi | 57 at 95 % of its memory limit of 100Mi. Of 95Mi in use: 90Mi anonymous, 5Mi other. Raise its limits.memory…",
                "app mem=/100Mi | " + FULL + ", memory.activeFileBytes=6Mi | fine",
                "app mem=/100Mi | " + FULL + ", memory.reclaimableSlabBytes=6Mi | fine",
                "app mem=/100Mi | " + FULL + ", memory.unlistedBytes=6Mi | fine",
                "app mem=/100Mi | memory.workingSetBytes=89Mi, memory.limitBytes=100Mi | fine",
                "app mem=/100Mi | " + FULL
                        + ", memory.activeFileBytes=65Mi | 0 its working set is 95Mi of 100Mi, but the program holds only 30Mi. The kernel can free the rest…",
                "pod mem=/100Mi; app | " + FULL + " | fine",
                "app mem=/100Mi | memory.limitBytes=100Mi | not checked: memory (its files cannot be read)",
            })
    void ofTheContainer(String spec, String facts, String verdict) {
        FactsText.assertVerdict(verdict, FactsText.verdict(new MemoryNearLimit(), spec, facts));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "pod mem=/100Mi; app | " + FULL
                        + " | 58 at 96 % of the pod's memory limit of 100Mi. Of 96Mi in its working set: 95Mi in container app, 1Mi other. …raise the pod's spec.resources.limits.memory.",
                "pod mem=/100Mi; app mem=/100Mi | " + FULL + " | 58 at 96 %…",
                "app mem=/100Mi | " + FULL + " | fine",
                "app mem=/100Mi | memory.workingSetBytes=9Mi | …the containers' limits.memory…",
                "pod mem=/100Mi; app | podCgroup.activeFileBytes=7Mi | fine",
                "pod mem=/100Mi; app | podCgroup.reclaimableSlabBytes=7Mi | fine",
                "pod mem=/100Mi; app | podCgroup.unlistedBytes=7Mi | fine",
            })
    void ofThePod(String spec, String facts, String verdict) {
        String pod = ", podCgroup.workingSetBytes=96Mi, podCgroup.limitBytes=100Mi";
        FactsText.assertVerdict(verdict, FactsText.verdict(new PodMemoryNearLimit(), spec, facts + pod));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            podCgroup.leftoverBytes=32Mi, podCgroup.limitBytes=64Mi | 30 old files take 32Mi of the pod's memory limit of 64Mi…
            podCgroup.leftoverBytes=7Mi, podCgroup.limitBytes=64Mi | fine
            podCgroup.leftoverBytes=0, podCgroup.limitBytes=0 | fine
            """)
    void leftoverFiles(String facts, String verdict) {
        FactsText.assertVerdict(verdict, FactsText.verdict(new LeftoverFiles(), facts));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # option   | bound | used | limit | verdict
            -Xmx       | 256   | 369  | 384   | 0 at 96 % …Its -Xmx of 256Mi should keep it below the limit.
            -Xmx       | 3072  | 3932 | 4096  | 0 at 96 % …
            GOMEMLIMIT | 921   | 983  | 1024  | 0 at 96 % …
            GOMEMLIMIT | 980   | 983  | 1024  | 0 at 96 % …
            -Xmx       | 256   | 381  | 384   | 60 at 99 % …Raise its limits.memory…
            -Xmx       | 256   | 983  | 1024  | 58 at 96 % …Raise its limits.memory…
            -Xmx       | 980   | 983  | 1024  | 58 at 96 % …Raise limits.memory from 1Gi to 1312Mi…
            GOMEMLIMIT | 512   | 983  | 1024  | 58 at 96 % …Raise its limits.memory…
            GOMEMLIMIT | 1024  | 983  | 1024  | 58 at 96 % …Raise its limits.memory…
            """)
    void itIsANoteWhileAKnownBoundHoldsIt(String option, int bound, int used, int limit, String verdict) {
        String facts =
                "~isProven=true, ~heap.isFixed=true, ~heap.option=%s, ~heap.bytes=%dMi, memory.workingSetBytes=%dMi, memory.limitBytes=%dMi"
                        .formatted(option, bound, used, limit)
                        .replace("~", "running.0.runtime.");
        FactsText.assertVerdict(verdict, FactsText.verdict(new MemoryNearLimit(), "app mem=/" + limit + "Mi", facts));
    }
}
