package io.kubepods.lab.kernel;

import io.kubepods.agent.support.Fixtures;
import io.kubepods.agent.support.RunningJar;
import io.kubepods.lab.Lab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * One run of a real kernel: {@code agent/lab/run} boots it as a process, and a script of {@code agent/lab/scenarios/kernel} runs the agent's jar in it.
 * The script's results and the console are kept below {@code target/kernel-lab}.
 *
 * <p>All tests run on {@link #KERNEL}. Tests whose result depends on the kernel run on {@link #kernels()}.
 */
final class KernelLab {
    private static final Path RESULTS = Path.of("target/kernel-lab").toAbsolutePath();
    private static final Path NODE = Fixtures.node("kubeadm");

    private static final String DEBIANS_KERNEL = "linux.uml";

    /** The lab's Linux 6.12, unless the environment names another kernel. */
    static final String KERNEL = System.getenv().getOrDefault("KERNEL", "");

    private static boolean hasArchive;

    private final Path results;

    private KernelLab(Path results) {
        this.results = results;
    }

    /** {@link #KERNEL} and Debian's, without repetition. */
    static List<String> kernels() {
        return Stream.of(KERNEL, DEBIANS_KERNEL).distinct().toList();
    }

    /** Boots the kernel and runs {@code scenarios/kernel/<script> <arguments>} in it. */
    static KernelLab boot(String kernel, String script, String... arguments) throws IOException, InterruptedException {
        List<String> name = new ArrayList<>(List.of(script));
        name.addAll(List.of(arguments));
        if (kernel.equals(DEBIANS_KERNEL)) {
            name.add("debian");
        }
        KernelLab lab = new KernelLab(RESULTS.resolve(String.join("-", name)));
        Lab.clear(lab.results);
        lab.run(kernel, script, archive(), arguments);
        return lab;
    }

    Path path(String file) {
        return results.resolve(file);
    }

    String text(String file) throws IOException {
        return Files.readString(results.resolve(file));
    }

    /** The body of an HTTP response. */
    String body(String file) throws IOException {
        return response(file).body();
    }

    KernelLabResponse response(String file) throws IOException {
        return KernelLabResponse.parse(Files.readAllBytes(results.resolve(file)));
    }

    /** The class data of the agent's JVM (CDS), from a short run on this machine. With it, the agent starts faster in the guest. */
    private static synchronized Path archive() throws IOException, InterruptedException {
        Path archive = RESULTS.resolve("agent.jsa");
        if (!hasArchive) {
            Files.deleteIfExists(archive);
            Path classes = RESULTS.resolve("agent.classes");
            try (RunningJar agent = RunningJar.startWith(
                    "-Xlog:disable -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:DumpLoadedClassList=" + classes,
                    "--path.cgroupfs=" + NODE.resolve("sys/fs/cgroup"),
                    "--state.file=" + RESULTS.resolve("state.json"),
                    "--pods.file=" + NODE.resolve("pods.yaml"))) {
                for (String path : List.of("/metrics", "/metrics/cadvisor", "/api/v1/oom")) {
                    agent.get(path);
                }
                agent.stop();
            }
            dump(classes, archive);
            hasArchive = true;
        }
        return archive;
    }

    private static void dump(Path classes, Path archive) throws IOException, InterruptedException {
        List<String> command = RunningJar.command();
        command.addAll(
                1,
                List.of(
                        "-Xshare:dump",
                        "-XX:+UseSerialGC",
                        "-XX:SharedClassListFile=" + classes,
                        "-XX:SharedArchiveFile=" + archive));
        Lab.run(new ProcessBuilder(command), RESULTS.resolve("archive.log"));
    }

    private void run(String kernel, String script, Path archive, String... arguments)
            throws IOException, InterruptedException {
        // A guest that waits for the CPU believes that its programs used it. Where quotas are measured, it must not
        // wait for other guests.
        boolean isMeasured = script.equals("throttle.sh") || script.equals("advice.sh");
        List<String> command = new ArrayList<>(List.of("nice", "-n", isMeasured ? "-10" : "0"));
        String memory = switch (script) {
            case "advice.sh" -> "MEM=2048";
            case "heaps.sh", "runtimes.sh" -> "MEM=8192"; // far above the limits; little of it is used
            default -> "MEM=1024";
        };
        String boot = script.equals("no-memory.sh") ? "cgroup_disable=memory" : "";
        command.addAll(List.of("env", memory, "BOOT=" + boot, "KERNEL=" + kernel, Lab.RUN, "bare"));
        command.addAll(List.of(
                "env",
                "JAVA_HOME=" + System.getProperty("java.home"),
                "JAR="
                        + Path.of(System.getProperty("kubepods.jar", "target/kubepods-exporter.jar"))
                                .toAbsolutePath(),
                "ARCHIVE=" + archive,
                "bash",
                Lab.DIRECTORY.resolve("scenarios/kernel").resolve(script).toString()));
        command.addAll(List.of(arguments));
        Lab.run(new ProcessBuilder(command).directory(results.toFile()), results.resolve("console.log"));
    }
}
