package io.kubepods.sampler;

import static io.kubepods.PlainNode.containerPath;
import static io.kubepods.PlainNode.id;
import static io.kubepods.PlainNode.podPath;
import static io.kubepods.PlainNode.uid;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.Diagnosed;
import io.kubepods.PlainNode;
import io.kubepods.diagnosis.problems.ProblemLine;
import io.kubepods.linux.cgroup.CgroupFile;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The machine's files in, verdicts on the pods shop/db and shop/backup out. */
class HostTest extends DiagnosedScenario {
    private static final String SERVICE = "system.slice/rsync.service";
    private static final String WAITS = "db io_wait: waited 40 % of the time for I/O";

    private interface Writer {
        void write(long second) throws IOException;
    }

    @BeforeEach
    void makeNode() {
        node.cgroup(containerPath(1, 1));
        node.cgroup(containerPath(2, 2));
        node.cgroup(SERVICE);
        node.name(uid(1), "db", Map.of(id(1), "db"));
        node.name(uid(2), "backup", Map.of(id(2), "backup"));
    }

    private void run(int from, int to, Writer files) throws IOException {
        for (long second = from; second <= to; second++) {
            node.write(containerPath(1, 1), "cpu.stat", PlainNode.cpuStat(100_000 * second, 0, 0, 0));
            files.write(second);
            node.tick();
        }
    }

    private void proc(String file, String text) throws IOException {
        Files.writeString(node.procfs.resolve(file), text);
    }

    private void stat(long used, long idle, long stolen) throws IOException {
        proc("stat", "cpu  " + used + " 0 0 " + idle + " 0 0 0 " + stolen + " 0 0\nintr" + " 0".repeat(40_000) + "\n");
    }

    @Test
    void stealTimeIsReportedWhileItLasts() throws IOException {
        run(0, 70, second -> stat(30 * second, 38 * second, 132 * second));
        assertEquals(
                List.of("db cpu_stolen: slowed down because the hypervisor takes 66 % of the node's CPU time"),
                problems());
        run(71, 140, second -> stat(30 * second, 170 * second, 132 * 70));
        assertEquals(List.of(), problems());
        assertEquals(Map.of(), node.errors());
    }

    @Test
    void iowaitIsNoBusyTime() throws IOException {
        run(
                0,
                70,
                second -> proc(
                        "stat", "cpu  %d 0 0 0 %d 0 0 %d 0 0\n".formatted(30 * second, 140 * second, 30 * second)));
        assertEquals(
                List.of("db cpu_stolen: slowed down because the hypervisor takes 15 % of the node's CPU time"),
                problems());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"cpu  1 2 3 4\n", "cpu  1 2 3 4 5 6 7 x\n", "intr 1 2 3 4 5 6 7 8\n", "cpu  1 2 3 4 5 6 7 8"})
    void aMalformedFileIsCounted(String text) throws IOException {
        run(0, 20, _ -> proc("stat", text));
        assertEquals(List.of(), problems());
        assertEquals(1, node.errors().size());
    }

    private void write(String cgroup, String device, long mebibytes, long requests) {
        node.write(
                cgroup,
                "io.stat",
                device + " rbytes=0 wbytes=" + (mebibytes << 20) + " rios=0 wios=" + requests + "\n");
    }

    private void waitForIo(long micros) {
        String values = " avg10=0.00 avg60=0.00 avg300=0.00 total=" + micros + "\n";
        node.write(containerPath(1, 1), "io.pressure", "some" + values + "full" + values);
    }

    /** The amounts are MiB a second. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # db, backup, its disk, the service, the whole disk, its busy time in percent
             1 | 80 | 8:0  |  0 |  81 | 98 | , while shop/backup kept the disk sda busy. shop/backup writes 80Mi a second, in 80 requests. The disk was busy 98 %
             1 |  0 | 8:0  | 80 |  81 | 98 | , while /system.slice/rsync.service kept the disk sda busy.
            80 |  1 | 8:0  |  0 |  81 | 98 | , and its own pod keeps the disk sda busy. shop/db writes 80Mi
             1 | 80 | 8:16 |  0 |   1 | 98 | . In that time
             1 | 40 | 8:0  | 40 |  81 | 98 | . In that time
             1 | 80 | 8:0  |  0 | 200 | 98 | . In that time
             1 | 80 | 8:0  |  0 |  81 | 10 | . In that time
             0 | 80 | 8:0  |  0 |  80 | 98 | . In that time
             1 |  3 | 8:0  |  0 |   4 | 98 | . In that time
            """)
    void onlyTheMainUserOfTheSameBusyDiskIsNamed(
            int db, int backup, String device, int service, int all, int busy, String rest) throws IOException {
        run(0, 70, second -> {
            waitForIo(400_000 * second);
            write(podPath(1), "8:0", db * second, db * second);
            write(podPath(2), device, backup * second, backup * second);
            write(SERVICE, "8:0", service * second, service * second);
            write("system.slice", "8:0", service * second, service * second);
            proc(
                    "diskstats",
                    "   8       0 sda 0 0 0 0 " + all * second + " 0 " + 2_048L * all * second + " 0 0 "
                            + 10L * busy * second + " 0\n");
        });
        String line = Diagnosed.reports(node.sampler).node().containers().stream()
                .filter(row -> row.podPath().equals("shop/db"))
                .map(row -> ProblemLine.of(row.problems().getFirst()))
                .findFirst()
                .orElseThrow();
        assertTrue(("db io_wait: " + line).startsWith(WAITS + rest), line);
        assertEquals(Map.of(), node.errors());
    }

    @Test
    void noDiskFileIsReadWhileNobodyWaits() throws IOException {
        run(0, 70, second -> waitForIo(10_000 * second));
        assertEquals(
                0,
                Objects.requireNonNull(node.sampler.status().files().get(CgroupFile.IO_STAT))
                        .reads());
        assertTrue(node.reads.stream().noneMatch(path -> path.endsWith("diskstats")));
    }
}
