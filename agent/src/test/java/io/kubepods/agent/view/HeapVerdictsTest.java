package io.kubepods.agent.view;

import static io.kubepods.PlainNode.containerPath;
import static io.kubepods.PlainNode.id;
import static io.kubepods.PlainNode.uid;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.Diagnosed;
import io.kubepods.PlainNode;
import io.kubepods.agent.support.PodsFileScenario;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.problems.ProblemLine;
import io.kubepods.diagnosis.report.PodReport;
import java.io.IOException;
import java.nio.file.Files;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** From the processes of a container with a limit of 1Gi to the verdict on its heap. KernelLabRuntimesLiveTest has the real programs. */
class HeapVerdictsTest extends PodsFileScenario {
    private static final String APP = containerPath(1, 1);

    private int pid = 70;

    @BeforeEach
    void addPod() throws IOException {
        ticks(1);
        node.add(uid(1), id(1));
        node.write(APP, "memory.max", (1L << 30) + "\n");
        list("""
            {"kind": "Pod", "metadata": {"namespace": "shop", "name": "cart", "uid": "%s"},
             "spec": {"containers": [{"name": "app", "resources": {"limits": {"memory": "1Gi"}}}]},
             "status": {"containerStatuses": [{"name": "app", "containerID": "containerd://%s"}]}}
            """.formatted(uid(1), id(1)));
    }

    private void start(String name, String commandLine) throws IOException {
        pid++;
        node.process(APP, pid, new PlainNode.ProcessFiles(name, pid - 1, pid + "\t" + (pid - 70)));
        Files.writeString(node.procfs.resolve(pid + "/cmdline"), commandLine.replace(' ', '\0') + "\0");
    }

    private void thread(String name) throws IOException {
        node.write(APP, "cgroup.threads", "99\n");
        Files.writeString(Files.createDirectory(node.procfs.resolve("99")).resolve("status"), "Name:\t" + name + "\n");
    }

    private void assertVerdict(@Nullable String expected) {
        ticks(3);
        PodReport report = PodSearch.explain(Diagnosed.of(sampler), "shop/cart");
        String verdict = Stream.concat(report.problems().stream().map(ProblemLine::of), report.notChecked().stream())
                .filter(each -> each.contains("heap"))
                .collect(Collectors.joining());
        assertTrue(expected == null ? verdict.isEmpty() : verdict.matches(".*" + expected + ".*"), verdict);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            -Xmx4g -cp @/app/jib-classpath-file Main                      | grow to 4Gi
            -Xmx4g -cp @/app/jib-classpath-file @/app/jib-main-class-file | grow to 4Gi
            -Xmx4g --module-path @modules -m app/Main                     | grow to 4Gi
            -Xmx512m -cp @/app/jib-classpath-file Main                    |
            -Xmx4g @options Main                                          | the heap of app .the options
            -jar app.jar                                                  | the heap of app .the options
            -Xmx64m Launcher; -Xms2g -Xmx2g -m server/Main                | grow to 2Gi
            -Xmx64m Launcher; -Xmx512m -m server/Main                     |
            -Xmx2g Main; -Xmx32m Probe                                    | grow to 2Gi
            Launcher; -Xmx2g Main                                         | grow to 2Gi
            -Xmx64m Launcher; Main                                        | the heap of app .several
            -Xmx700m Web; -Xmx700m Search                                 | the heap of app .several
            """)
    void jvms(String commandLines, String expected) throws IOException {
        for (String each : commandLines.split("; ", -1)) {
            start("java", "java " + each);
        }
        assertVerdict(expected);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theVictimsOptionsDecideTheNewLimit(boolean isSearchedWhileDying) throws IOException {
        start("tini", "tini");
        start("java", "java -Xmx1536m Main");
        ticks(4);
        node.end(pid);
        ticks(isSearchedWhileDying ? 1 : 0);
        node.end(pid - 1);
        node.count(APP, PlainNode.Event.OOM, 1);
        node.count(APP, PlainNode.Event.OOM_KILL, 1);
        ticks(1);
        node.remove(APP);
        ticks(5);

        assertVerdict("grow to 1536Mi.*Raise limits.memory from 1Gi to 2Gi");
        Problem listed = Diagnosed.reports(sampler)
                .ooms()
                .incidents()
                .getFirst()
                .problems()
                .getFirst();
        assertEquals("2Gi", listed.edits().getFirst().to());
    }

    /** A kill makes the agent read the limits again, and the runtime delete the cgroup. Here, the runtime is faster. */
    @Test
    void theVictimsHeapIsKnownIfItsCgroupIsDeletedDuringTheTick() throws IOException {
        start("java", "java -XX:MaxRAMPercentage=100 Main");
        ticks(10);
        node.end(pid);
        node.count(APP, PlainNode.Event.OOM, 1);
        node.count(APP, PlainNode.Event.OOM_KILL, 1);
        Files.delete(node.cgroupfs.resolve(APP + "/memory.max"));
        Files.delete(node.cgroupfs.resolve(APP + "/cgroup.procs"));
        ticks(1);
        node.remove(APP);
        ticks(5);

        assertVerdict("OOM-killed.*grow to 1Gi");
    }

    @Test
    void aHelperThatHasEndedIsForgotten() throws IOException {
        start("sh", "sh");
        start("java", "java -Xmx4g Migration");
        assertVerdict("grow to 4Gi");
        node.end(pid);
        assertVerdict(null);
    }

    @Test
    void aLateServerIsFoundByItsMemory() throws IOException {
        start("java", "java -Xmx64m Launcher");
        node.write(APP, "memory.current", (80 << 20) + "\n");
        node.write(APP, "memory.stat", "inactive_file 0\n");
        ticks(70);
        start("java", "java -Xmx2g Server");
        node.write(APP, "memory.current", (400 << 20) + "\n");
        ticks(10);
        assertVerdict("grow to 2Gi");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            MainThread | V8Worker | node --max-old-space-size=4096 a.js | grow to 4Gi
            MainThread | V8Worker | node --max-old-space-size=512 a.js  |
            my title   | V8Worker | my title                            | the heap of app .the options
            MainThread | worker   | python a.py                         |
            """)
    void node24(String name, String thread, String commandLine, String expected) throws IOException {
        start(name, commandLine);
        thread(thread);
        assertVerdict(expected);
    }

    /** The node has 32Gi. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            cpuset        | Monitor Deflati | -XX:MaxRAMPercentage=50 | 19 | 20  | JDK-8346874.*about 16Gi. Raise.* to 2Gi.*also set -Xmx1024m
            memory        | Monitor Deflati | -Da=b                   | 11 | 20  | JDK-8346874.*about 8Gi. Raise.* to 2Gi.*also set -Xmx1024m
            cpuset memory | VM Thread       | -XX:MaxRAMPercentage=50 | 19 | 20  | before 8u372.*also set -Xmx1024m
            cpuset memory | Monitor Deflati | -XX:MaxRAMPercentage=50 | 19 | 20  |
            cpuset        | Monitor Deflati | -XX:MaxRAMPercentage=50 | 3  | 20  |
            cpuset        | Monitor Deflati | -Xmx512m                | 19 | 20  |
            cpuset        | Monitor Deflati | -XX:MaxRAMPercentage=50 | 19 | 300 | the heap of app .the JVM may
            cpuset        | Monitor Deflati | -XX:MaxRAMPercentage=50 | 99 | 20  | the heap of app .the JVM may
            cpuset        | Monitor Deflati | -Xms7g                  | 10 | 20  | the heap of app .the JVM may
            cpuset        | Monitor Deflati | -XX:MinHeapSize=7g      | 10 | 20  | the heap of app .the JVM may
            cpuset        | Monitor Deflati | -Xms256m                | 11 | 20  | JDK-8346874.*about 8Gi
            cpuset        | ZWorker#0       | -XX:MaxRAMPercentage=50 | 19 | 20  | the heap of app .the JVM may
            """)
    void aJvmThatMissesItsLimit(
            String controllers, String thread, String option, int addressGib, int threads, String expected)
            throws IOException {
        Files.writeString(node.procfs.resolve("meminfo"), "MemTotal: " + (32 << 20) + " kB\n");
        Files.writeString(node.procfs.resolve("cgroups"), (controllers + " cpu cpuacct ").replace(" ", "\t0\t9\t1\n"));
        start("java", "java " + option + " Main");
        thread(thread);
        Files.writeString(
                node.procfs.resolve(pid + "/status"),
                "Name:\tjava\nPPid:\t1\nNSpid:\t71\t1\nVmSize:\t%d kB\nThreads:\t%d\n"
                        .formatted(addressGib << 20, threads));
        assertVerdict(expected);
    }
}
