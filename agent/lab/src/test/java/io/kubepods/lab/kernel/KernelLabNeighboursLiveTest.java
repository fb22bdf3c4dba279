package io.kubepods.lab.kernel;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.ObjectMapper;

/** Pods that keep a disk or the CPU busy on a real kernel: {@code ./mvnw -Pkernel-lab verify}, as root on Debian 12. */
class KernelLabNeighboursLiveTest {
    private static KernelLab lab;

    @BeforeAll
    static void boot() throws Exception {
        lab = KernelLab.boot(KernelLab.KERNEL, "neighbours.sh");
    }

    @ParameterizedTest
    @CsvSource({
        "db, while lab/backup kept the disk loop0 busy",
        "backup, Waiting for I/O: lab/db.",
        "elsewhere, its own pod keeps the disk loop1 busy",
        "spinner, cpu_hog"
    })
    void theCauseIsNamed(String pod, String words) throws IOException {
        String problems = problems(pod);
        assertTrue(problems.contains(words), problems);
    }

    @ParameterizedTest
    @CsvSource({"spinner-alone, _hog", "web, _hog", "db, _hog", "elsewhere, disk_hog", "idle, _hog", "idle, io_wait"})
    void aTwinIsNotBlamed(String pod, String words) throws IOException {
        String problems = problems(pod);
        assertFalse(problems.contains(words), problems);
    }

    private static String problems(String pod) throws IOException {
        return new ObjectMapper()
                .readTree(lab.body(pod + ".http"))
                .required("problems")
                .toString();
    }
}
