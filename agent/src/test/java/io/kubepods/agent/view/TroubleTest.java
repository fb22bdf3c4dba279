package io.kubepods.agent.view;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.audit.EnforcedFile;
import io.kubepods.audit.Finding;
import io.kubepods.oom.OomCause;
import io.kubepods.report.ContainerReport;
import io.kubepods.report.Trouble;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TroubleTest {
    private static final long NOW = 1_800_000_000_000L;
    private static final double NONE = Double.NaN;

    private record Scored(int points, List<String> reasons) {}

    /** NaN is unknown. */
    private record PodLimits(double throttled, double throttledWorst, double memory, double threads) {}

    private static final PodLimits UNKNOWN = new PodLimits(NONE, NONE, NONE, NONE);

    private static Scored trouble(
            double throttled,
            double worst,
            PodLimits pod,
            long workingSet,
            long limit,
            ContainerReport.@Nullable LastOom lastOom,
            List<EnforcedFile> drift,
            List<EnforcedFile> podDrift,
            List<Finding> findings) {
        ContainerReport row = new ContainerReport(
                "",
                "",
                "",
                "",
                true,
                0,
                List.of(),
                new ContainerReport.Cpu(null, null, known(throttled), known(worst), List.of(), null),
                new ContainerReport.Memory(
                        null, workingSet < 0 ? null : workingSet, limit < 0 ? null : limit, null, null, null, null),
                new ContainerReport.PodLimits(
                        known(pod.throttled), known(pod.throttledWorst), known(pod.memory), known(pod.threads)),
                null,
                lastOom,
                null,
                drift,
                podDrift,
                findings,
                null,
                null);
        Trouble trouble = Trouble.of(row, 0, Instant.ofEpochMilli(NOW));
        return new Scored(
                trouble.points(),
                trouble.symptoms().stream().map(SymptomSentences::of).toList());
    }

    private static @Nullable Double known(double value) {
        return Double.isNaN(value) ? null : value;
    }

    private static Scored of(double throttled, double worst, long workingSet, long limit) {
        return trouble(throttled, worst, UNKNOWN, workingSet, limit, null, List.of(), List.of(), List.of());
    }

    private static Scored oom(long secondsAgo) {
        return trouble(NONE, NONE, UNKNOWN, -1, -1, incident(secondsAgo), List.of(), List.of(), List.of());
    }

    private static ContainerReport.LastOom incident(long secondsAgo) {
        return new ContainerReport.LastOom(Instant.ofEpochMilli(NOW).minusSeconds(secondsAgo), OomCause.POD_LIMIT);
    }

    @Test
    void whatIsNotKnownIsNoTrouble() {
        assertEquals(new Scored(0, List.of()), of(NONE, NONE, -1, -1));
        assertEquals(new Scored(0, List.of()), of(0.04, 0.4, 89, 100));
        assertEquals(new Scored(0, List.of()), of(0, 0, 100, 0));
    }

    @Test
    void saysWhatItIs() {
        assertEquals(
                List.of("throttled in 94 % of periods"), of(0.94, 1, -1, -1).reasons());
        assertEquals(
                List.of("burst: throttled in 60 % of a second's periods"),
                of(0.01, 0.6, -1, -1).reasons());
        assertEquals(
                List.of("working set at 97 % of the limit"),
                of(NONE, NONE, 97, 100).reasons());
        assertEquals(List.of("OOM 5 min ago at the pod's limit"), oom(301).reasons());
        assertEquals(List.of("OOM 59 min ago at the pod's limit"), oom(3_599).reasons());
        assertEquals(List.of(), oom(3_600).reasons());
        assertEquals(List.of("OOM 0 s ago at the pod's limit"), oom(-5).reasons(), "of a clock that was set back");
        assertEquals(
                List.of("drift: cpu.max, memory.max", "drift of the pod: cpu.weight", "fractional CPU limit"),
                trouble(
                                NONE,
                                NONE,
                                UNKNOWN,
                                -1,
                                -1,
                                null,
                                List.of(EnforcedFile.CPU_MAX, EnforcedFile.MEMORY_MAX),
                                List.of(EnforcedFile.CPU_WEIGHT),
                                List.of(Finding.FRACTIONAL_CPU_LIMIT))
                        .reasons());
    }

    private static List<String> ofPod(double throttled, double worst, PodLimits pod) {
        return trouble(throttled, worst, pod, 89, 100, null, List.of(), List.of(), List.of())
                .reasons();
    }

    @Test
    void saysWhichLimitIsThePods() {
        PodLimits throttled = new PodLimits(0.98, 1, NONE, NONE);
        assertEquals(List.of("throttled in 98 % of periods by the pod's limit"), ofPod(0, 0, throttled));
        assertEquals(List.of("throttled in 98 % of periods by the pod's limit"), ofPod(NONE, NONE, throttled));
        assertEquals(List.of("throttled in 99 % of periods"), ofPod(0.99, 1, throttled));
        assertEquals(
                List.of("burst: throttled in 60 % of a second's periods by the pod's limit"),
                ofPod(0, 0, new PodLimits(0.01, 0.6, NONE, NONE)));
        assertEquals(
                List.of("the pod's working set at 95 % of its limit", "the pod's threads at 100 % of their limit"),
                ofPod(0, 0, new PodLimits(NONE, NONE, 0.95, 4_090 / 4_096.0)));
        assertEquals(List.of(), ofPod(0, 0, new PodLimits(0.04, 0.4, 0.89, 0.89)));
    }

    /** The table in agent/README.md has these points. */
    @Test
    void points() {
        assertEquals(100, oom(599).points());
        assertEquals(50, oom(600).points());
        assertEquals(35, of(0.5, 1, -1, -1).points());
        assertEquals(10, of(0.01, 0.5, -1, -1).points());
        assertEquals(54, of(NONE, NONE, 90, 100).points());
        PodLimits pod = new PodLimits(0.5, 1, 0.9, 0.9);
        assertEquals(
                35 + 54 + 54,
                trouble(0, 0, pod, 1, 100, null, List.of(), List.of(), List.of())
                        .points());
        List<EnforcedFile> file = List.of(EnforcedFile.CPU_MAX);
        List<Finding> findings = List.of(Finding.FRACTIONAL_CPU_LIMIT, Finding.OOM_GROUP_RESET);
        for (List<EnforcedFile> ofPod : List.of(file, List.<EnforcedFile>of())) {
            assertEquals(
                    40 + 2 * 5,
                    trouble(NONE, NONE, UNKNOWN, -1, -1, null, file, ofPod, findings)
                            .points());
        }
    }

    /** Containers that are killed again and again would swap places whenever one fills up. */
    @Test
    void fullMemoryDoesNotCountNextToItsOom() {
        for (int[] expected : new int[][] {{599, 100}, {600, 57}}) {
            Scored both = trouble(NONE, NONE, UNKNOWN, 95, 100, incident(expected[0]), List.of(), List.of(), List.of());
            assertEquals(expected[1], both.points());
            assertEquals(2, both.reasons().size());
        }
    }

    @Test
    void theWorstIsFirst() {
        int[] points = {
            oom(1).points(),
            of(1, 1, -1, -1).points(),
            of(NONE, NONE, 95, 100).points(),
            of(0.5, 1, -1, -1).points(),
            of(0.01, 1, -1, -1).points(),
            of(0.05, 0.1, -1, -1).points()
        };
        for (int i = 1; i < points.length; i++) {
            assertTrue(points[i - 1] > points[i] && points[i] > 0, i + ": " + points[i - 1] + ", " + points[i]);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "0, 0 B",
        "1023, 1023 B",
        "1024, 1.00 Ki",
        "10239, 10.0 Ki",
        "104857600, 100 Mi",
        "1048575, 1.00 Mi",
        "178257920, 170 Mi",
        "8589934592, 8.00 Gi",
        "-1, ''"
    })
    void bytesForPeople(long bytes, String text) {
        assertEquals(text, HumanUnits.bytes(bytes));
    }

    @ParameterizedTest
    @CsvSource({"0, 0m", "0.0004, 0m", "0.2, 200m", "1, 1.00", "12.34, 12.3", "NaN, ''"})
    void coresForPeople(double cores, String text) {
        assertEquals(text, HumanUnits.cores(cores));
    }

    @Test
    void sharesForPeople() {
        assertEquals("94 %", HumanUnits.percent(0.943));
    }
}
