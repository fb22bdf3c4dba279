package io.kubepods.lab.kernel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.Seed;
import io.kubepods.agent.kubernetes.pods.PodsFile;
import io.kubepods.lab.Lab;
import io.kubepods.linux.kernel.ErrorCounts;
import io.kubepods.linux.kernel.PosixFiles;
import io.kubepods.linux.kernel.ValueReader;
import io.kubepods.linux.procfs.JvmReader;
import io.kubepods.model.runtime.Heap;
import io.kubepods.model.runtime.OptionParser;
import io.kubepods.model.runtime.RuntimeFacts;
import io.kubepods.model.runtime.RuntimeProcess;
import io.kubepods.model.runtime.RuntimeSettings;
import io.kubepods.model.runtime.RuntimeState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Gives random heap options and memory limits to real JVMs 8, 17 and 25, and compares our heap with their MaxHeapSize. */
class KernelLabHeapsLiveTest {
    private static final int CASES = 100;
    private static final Pattern STARTED = Pattern.compile("(?s) MaxHeapSize +:?= (\\d+).*\nidle");

    private final Random random = Seed.random(KernelLabHeapsLiveTest.class);

    /** @param controllers whether /proc/cgroups has all of them */
    private record Case(int number, int limitMib, String controllers, String variable, String value, String command) {
        String line() {
            return "%d %d %s %s=%s %s".formatted(number, limitMib, controllers, variable, value, command);
        }
    }

    @Test
    void ourHeapIsWithinFivePercentOrUnknown() throws Exception {
        List<Case> cases = IntStream.range(0, CASES).mapToObj(this::randomCase).toList();
        KernelLab lab = run(cases);
        List<String> wrong = new ArrayList<>();
        int started = 0;
        int known = 0;
        for (Case each : cases) {
            Matcher flags = STARTED.matcher(lab.text(each.number + "/flags"));
            if (!flags.find()) {
                continue; // the JVM has refused these options
            }
            long real = Long.parseLong(flags.group(1));
            Long ours = claimedBytes(facts(each, lab.path(Integer.toString(each.number))));
            started++;
            known += ours == null ? 0 : 1;
            if (ours != null && Math.abs(ours - real) > 0.05 * real) {
                wrong.add("%s: %d MiB, not %d\n".formatted(each.line(), real >> 20, ours >> 20));
            }
        }
        System.out.printf("%d JVMs started, %d heaps known, %d wrong%n", started, known, wrong.size());
        assertEquals(List.of(), wrong);
        assertTrue(known > CASES / 3, known + " heaps are known");
    }

    private static KernelLab run(List<Case> cases) throws Exception {
        Path programs = Path.of("target/heap-programs").toAbsolutePath();
        Lab.clear(programs);
        Lab.run(
                new ProcessBuilder(
                        Lab.DIRECTORY.resolve("scenarios/kernel/build-runtimes").toString(), programs.toString()),
                programs.resolve("build.log"));
        Files.writeString(programs.resolve("options"), "-Xmx333m");
        Files.writeString(programs.resolve("classpath"), ".");
        Files.write(programs.resolve("cases"), cases.stream().map(Case::line).toList());
        return KernelLab.boot(KernelLab.KERNEL, "heaps.sh");
    }

    private Case randomCase(int number) {
        String java = any("java8", "java17", "java25");
        String options = Stream.generate(this::option).limit(random.nextInt(4)).collect(Collectors.joining(" "));
        String classPath = java.equals("java8") ? "." : any(".", "@classpath");
        return new Case(
                number,
                random.nextInt(128, random.nextBoolean() ? 600 : 4_096),
                any("listed", "listed", "unlisted"),
                any("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS", "JAVA_OPTS"),
                option(),
                "%s/java -XX:+PrintFlagsFinal %s -cp %s HeapUser idle %s"
                        .formatted(java, options, classPath, option()));
    }

    private String option() {
        int mib = random.nextInt(64, 2_048);
        String size = any(mib + "m", (mib << 10) + "K", Integer.toString(mib << 20), "1g");
        String percent = random.nextInt(35, 96) + ".0";
        return switch (random.nextInt(10)) {
            case 0, 1 -> any("-Xmx", "-Xmx", "-XX:MaxHeapSize=", "-mx") + size;
            case 2, 3, 4 -> "-XX:MaxRAMPercentage=" + random.nextInt(5, 96) + ".5";
            case 5 -> any("-XX:MinRAMPercentage=", "-XX:InitialRAMPercentage=") + percent;
            case 6 -> any("-Xms", "-XX:InitialHeapSize=", "-Xmn", "-XX:MaxMetaspaceSize=") + mib / 4 + "m";
            case 7 -> any("-XX:+UseG1GC", "-XX:+UseParallelGC", "-XX:+UseZGC", "-XX:-UseCompressedOops");
            case 8 ->
                any("-XX:MaxRAMFraction=2", "-XX:MinRAMFraction=3", "-XX:MaxRAM=" + size, "-XX:MinHeapSize=" + size);
            default ->
                any(
                        "@options",
                        "-XX:VMOptionsFile=options",
                        "-XX:-UseContainerSupport",
                        "-XX:ErgoHeapSizeLimit=" + size,
                        "-XX:+AggressiveHeap");
        };
    }

    private String any(String... choices) {
        return choices[random.nextInt(choices.length)];
    }

    private static RuntimeFacts facts(Case each, Path procfs) throws IOException {
        RuntimeState state = new RuntimeState();
        state.setProcesses(RuntimeFacts.JVM, 1);
        RuntimeProcess jvm = state.processes().getFirst();
        List<String> words =
                List.of(Files.readString(procfs.resolve("1/cmdline")).split("\0", -1));
        jvm.setCommandLine(Objects.requireNonNull(OptionParser.ofCommandLine(words)));
        ErrorCounts errors = new ErrorCounts("errors");
        JvmReader reader = new JvmReader(new ValueReader(new PosixFiles(), errors, errors), procfs);
        jvm.setSigns(Objects.requireNonNull(reader.read(1, Files.readAllLines(procfs.resolve("threads")), 0)));
        return Objects.requireNonNull(
                state.facts(settings(each, procfs.resolve("pod.yaml")), (long) each.limitMib << 20));
    }

    private static RuntimeSettings settings(Case each, Path file) throws IOException {
        Files.writeString(file, """
                kind: Pod
                metadata: {namespace: lab, name: jvm, uid: jvm}
                spec: {containers: [{name: main, env: [{name: %s, value: '%s'}]}]}
                """.formatted(each.variable, each.value));
        return Objects.requireNonNull(new PodsFile(file, "", Set.of()).find("jvm"))
                .info()
                .spec()
                .container("main")
                .runtime();
    }

    /** Returns the size that a verdict would state. */
    private static @Nullable Long claimedBytes(RuntimeFacts facts) {
        RuntimeFacts.NodeHeap byNode = facts.nodeHeap();
        if (byNode != null) {
            return byNode.isLikely() ? byNode.bytes() : null;
        }
        Heap heap = facts.heap();
        return heap == null ? facts.defaultHeapBytes() : Long.valueOf(heap.bytes());
    }
}
