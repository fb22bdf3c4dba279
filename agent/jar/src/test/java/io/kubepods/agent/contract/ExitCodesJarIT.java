package io.kubepods.agent.contract;

import io.kubepods.Repository;
import io.kubepods.agent.support.Fixtures;
import io.kubepods.agent.support.RunningJar;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The exit codes of the packaged jar, which scripts and runbooks name. */
@Tag("long")
class ExitCodesJarIT {
    private static final Path OPTIONS_OF_THE_IMAGE = Repository.path("deploy/java.options");

    @Test
    void exitCodes() throws Exception {
        Contract codes = new Contract(
                "exit-codes.txt", "The agent no longer exits with %s.", "Scripts and runbooks rely on it.");
        codes.offer(run(List.of(), "--version") + " after --version");
        codes.offer(run(List.of(), "--no-such-flag") + " after an unknown flag");
        codes.offer(run(withoutHeap(), "snapshot", "--demo") + " after an OutOfMemoryError");
        Path node = Fixtures.node("kubeadm");
        try (RunningJar jar = RunningJar.start(
                "--path.cgroupfs=" + node.resolve("sys/fs/cgroup"),
                "--path.procfs=" + node.resolve("proc"),
                "--path.kmsg=" + node.resolve("none"))) {
            codes.offer(jar.stop() + " after SIGTERM");
        }
        codes.check();
    }

    /** The image's JVM options, with a heap that is too small for any agent. */
    private static List<String> withoutHeap() throws IOException {
        List<String> options = new ArrayList<>();
        Files.readAllLines(OPTIONS_OF_THE_IMAGE).stream()
                .filter(line -> line.startsWith("-X") && !line.startsWith("-XX:AOTCache"))
                .forEach(options::add);
        options.addAll(List.of("-Xms4m", "-Xmx4m", "-Xmn1m"));
        return options;
    }

    private static int run(List<String> jvm, String... arguments) throws IOException, InterruptedException {
        List<String> command = RunningJar.command(arguments);
        command.addAll(1, jvm);
        return new ProcessBuilder(command)
                .redirectOutput(Redirect.DISCARD)
                .redirectError(Redirect.DISCARD)
                .start()
                .waitFor();
    }
}
