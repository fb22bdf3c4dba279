package io.kubepods.lab.kernel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.lab.Lab;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Restarts real programs on a real kernel with the values that they needed: {@code ./mvnw -Pkernel-lab verify}, as root on Debian 12. */
@Order(5)
@Execution(ExecutionMode.SAME_THREAD)
class KernelLabAdviceLiveTest {
    @TempDir
    private Path directory;

    /** The numbers in a line of advice.sh, after the program. Memory is in MiB, CPU in thousandths of a core, time in microseconds. */
    private enum Column {
        /** -1 in the search for the smallest good limit. */
        ROUND,
        APPLIED_LIMIT,
        /** 1 without a crash, a failed request, a kill and 5 MiB of refaults. */
        GOOD,
        KILLS,
        REFAULTS,
        START,
        /** The part of the start in which the program was throttled or waited for memory. */
        HELD,
        CPU_REQUEST,
        CPU_LIMIT,
        MEMORY_REQUEST,
        MEMORY_LIMIT,
        WITHHELD_FOR_HEAP
    }

    private record Run(List<String> words) {
        long get(Column column) {
            return Long.parseLong(words.get(1 + column.ordinal()));
        }

        /** Compares the start with itself, because the machine's load differs between two runs. */
        double slowdown() {
            return (double) get(Column.START) / Math.max(1, get(Column.START) - get(Column.HELD));
        }
    }

    private Map<String, List<Run>> run(String packages, String arguments) throws Exception {
        String install = ". \"$0\" && install_packages e2fsprogs curl nginx-light tini " + packages;
        Lab.run(
                new ProcessBuilder(
                        "bash",
                        "-c",
                        install,
                        Lab.DIRECTORY.resolve("tools/packages.sh").toString()),
                directory.resolve("apt.log"));
        List<Run> runs = KernelLab.boot(KernelLab.KERNEL, "advice.sh", arguments.split(" ", -1))
                .text("runs.tsv")
                .lines()
                .map(line -> new Run(List.of(line.split("\t", -1))))
                .toList();
        runs.forEach(run -> assertTrue(run.get(Column.ROUND) < 0 || run.get(Column.GOOD) == 1, run::toString));
        return runs.stream()
                .collect(Collectors.groupingBy(run -> run.words.getFirst(), LinkedHashMap::new, Collectors.toList()));
    }

    @Test
    void hotFilesStayColdOnesDoNotAndAHeapGetsNoLimit() throws Exception {
        Map<String, List<Run>> all = run("", "4 1 0 nginx dd lazy jvm");
        assertEquals(4, all.size());
        all.forEach((program, runs) -> runs.forEach(run -> {
            long limit = run.get(Column.MEMORY_LIMIT);
            boolean isRight = switch (program) {
                case "nginx" -> limit > 120 && limit <= 180;
                case "lazy" -> limit > 150 && limit <= 200;
                case "dd" -> limit == 100;
                default -> limit == 0 && run.get(Column.WITHHELD_FOR_HEAP) == 1;
            };
            assertTrue(isRight, run::toString);
        }));
    }

    @Test
    void aReplacedSnapshotIsNoPeak() throws Exception {
        Run run = Objects.requireNonNull(run("redis-server", "4 0 0 snapshots").get("snapshots"))
                .getFirst();

        long limit = run.get(Column.MEMORY_LIMIT);
        assertTrue(limit > 125 && limit <= 210, run::toString);
    }

    /** Prints the figures for docs/benchmarks.md. {@code -Dkernel.lab.seconds} sets another length of each run. */
    @ParameterizedTest
    @CsvSource({
        "postgres, 20, 3",
        "prometheus, 20, 4",
        "nginx, 10, 2",
        "memcached, 10, 2",
        "sqlite, 10, 2",
        "jvm, 10, 0",
        "redis, 10, 2"
    })
    @EnabledIfSystemProperty(named = "kernel.lab.programs", matches = "true")
    void threeRoundsAreSafeAndSettle(String program, int seconds, int searches) throws Exception {
        List<Run> runs = Objects.requireNonNull(run(
                        "postgresql-15 redis-server prometheus memcached sqlite3",
                        Integer.getInteger("kernel.lab.seconds", seconds) + " 3 " + searches + " " + program)
                .get(program));
        List<Run> rounds = runs.subList(0, 4);
        long limit = rounds.get(3).get(Column.MEMORY_LIMIT);
        long smallest = runs.stream()
                .filter(run -> run.get(Column.GOOD) == 1 && run.get(Column.APPLIED_LIMIT) > 0)
                .mapToLong(run -> run.get(Column.APPLIED_LIMIT))
                .min()
                .orElse(0);
        double slowdown = rounds.stream().mapToDouble(Run::slowdown).max().orElseThrow();
        Function<Column, String> each = column ->
                rounds.stream().map(run -> Long.toString(run.get(column))).collect(Collectors.joining(", "));
        System.out.printf(
                Locale.ROOT,
                "| %s | %s | %d | %.2f | %s | %s | %s | %.2f |%n",
                program,
                each.apply(Column.MEMORY_LIMIT),
                smallest,
                (double) limit / smallest,
                each.apply(Column.MEMORY_REQUEST),
                each.apply(Column.CPU_LIMIT),
                each.apply(Column.CPU_REQUEST),
                slowdown);
        assertEquals(program.equals("jvm"), limit == 0);
        assertTrue(limit <= 1.5 * smallest && slowdown <= 2, runs::toString);
        for (Column column : List.of(Column.MEMORY_REQUEST, Column.MEMORY_LIMIT)) {
            double before = (double) rounds.get(2).get(column);
            assertEquals(before, (double) rounds.get(3).get(column), 0.1 * before, column::toString);
        }
    }
}
