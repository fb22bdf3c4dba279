package io.kubepods.agent.lab.kernel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/**
 * Applies recommended memory limits on a real kernel: {@code ./mvnw -Pkernel-lab verify}, as root on Debian 12.
 *
 * <p>With {@code -Dkernel.lab.search=5} it also finds the smallest good limit of each workload, in ten minutes, and prints a table. For CPU
 * limits, see CpuAdviceBenchmark: the clock of this kernel is not exact enough.
 */
@Order(5)
class KernelLabAdviceLiveTest {
    private static final int WORKLOADS = 10;
    private static final int SEARCH_ROUNDS = Integer.getInteger("kernel.lab.search", 0);
    private static final double MIB = 1 << 20;
    /** KRR and VPA both recommend the highest working set and 15 %. VPA's result is at least 250 MiB. */
    private static final double MARGIN_OF_OTHERS = 1.15;

    private static final double LEAST_OF_VPA = 250 * MIB;

    /** A run of one workload: a line of the script's output. */
    private record Run(String workload, long limit, long kills, long seconds, long stalledMicros) {
        static Run of(String line) {
            String[] words = line.split("\t", -1);
            return new Run(
                    words[0],
                    Long.parseLong(words[1]),
                    Long.parseLong(words[2]),
                    Long.parseLong(words[3]),
                    Long.parseLong(words[4]));
        }

        boolean isGood() {
            return kills == 0 && stalledMicros <= seconds * 10_000;
        }
    }

    @Test
    void recommendedMemoryLimitsAreEnough() throws Exception {
        KernelLab lab = SEARCH_ROUNDS == 0
                ? KernelLab.boot(KernelLab.KERNEL, "advice.sh")
                : KernelLab.boot(KernelLab.KERNEL, "advice.sh", Integer.toString(SEARCH_ROUNDS));
        List<Run> runs = lab.text("applied.tsv").lines().map(Run::of).toList();
        Map<String, Long> workingSets = workingSets(lab);
        if (SEARCH_ROUNDS > 0) {
            print(runs, workingSets, lab.text("search.tsv"));
        }
        assertEquals(WORKLOADS, runs.size());
        for (Run run : runs) {
            assertTrue(run.limit > 0, "no value: " + run);
            assertEquals(0, run.kills, run.toString());
        }
        // It has read files of 130 MB, and needs none of them.
        Run reader = runs.stream()
                .filter(run -> run.workload.equals("reader"))
                .findFirst()
                .orElseThrow();
        assertTrue(reader.limit < 20 * MIB, reader.toString());
    }

    /** The highest one of each workload. */
    private static Map<String, Long> workingSets(KernelLab lab) throws IOException {
        Map<String, Long> highest = new LinkedHashMap<>();
        for (String line : lab.text("series.tsv").lines().toList()) {
            String[] words = line.split("\t", -1);
            highest.merge(words[0], Long.parseLong(words[1]) - Long.parseLong(words[2]), Math::max);
        }
        return highest;
    }

    private static void print(List<Run> applied, Map<String, Long> workingSets, String search) {
        System.out.println("| workload | smallest good limit | ours | ours / smallest | KRR | VPA |");
        System.out.println("| --- ".repeat(6) + "|");
        for (Run ours : applied) {
            long smallest = search.lines()
                    .map(Run::of)
                    .filter(run -> run.workload.equals(ours.workload) && run.isGood())
                    .mapToLong(Run::limit)
                    .min()
                    .orElse(ours.limit);
            double others = MARGIN_OF_OTHERS * workingSets.getOrDefault(ours.workload, 0L);
            System.out.printf(
                    Locale.ROOT,
                    "| %s | %.1f MiB | %.1f MiB | %.2f | %.1f MiB | %.1f MiB |%n",
                    ours.workload,
                    smallest / MIB,
                    ours.limit / MIB,
                    (double) ours.limit / smallest,
                    others / MIB,
                    Math.max(LEAST_OF_VPA, others) / MIB);
        }
    }
}
