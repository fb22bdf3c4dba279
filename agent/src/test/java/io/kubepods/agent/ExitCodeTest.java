package io.kubepods.agent;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.kubepods.PlainNode;
import io.kubepods.agent.kubernetes.kube.Wait;
import io.kubepods.agent.state.ChangeOwner;
import io.kubepods.agent.support.Fixtures;
import io.kubepods.agent.support.RunningJar;
import java.io.BufferedReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Exit codes that depend on how the process starts or ends. */
@Tag("long")
class ExitCodeTest {
    private static Process start(List<String> before, String... arguments) throws Exception {
        return new ProcessBuilder(command(before, Main.class, arguments)).start();
    }

    private static List<String> command(List<String> before, Class<?> program, String... arguments) {
        Stream<String> java = Stream.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "--enable-native-access=ALL-UNNAMED",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1");
        Stream<String> main = Stream.of("-cp", System.getProperty("java.class.path"), program.getName());
        return Stream.of(before.stream(), java, main, Stream.of(arguments))
                .flatMap(part -> part)
                .toList();
    }

    @Test
    void isZeroAfterSigterm(@TempDir Path directory) throws Exception {
        PlainNode node = PlainNode.withKubepods(directory);
        Files.writeString(node.procfs.resolve("meminfo"), "MemTotal: 8388608 kB\n");
        node.writePods(Stream.of(), Instant.EPOCH);
        Process agent = start(
                List.of(),
                Stream.concat(Stream.of(node.flags()), Stream.of("--web.listen-address=127.0.0.1:0"))
                        .toArray(String[]::new));
        try (BufferedReader log = agent.errorReader(UTF_8)) {
            assertTrue(log.lines().anyMatch(line -> line.contains(" serves ")));
            agent.destroy();
            assertEquals(0, agent.waitFor());
        } finally {
            agent.destroyForcibly();
        }
    }

    /** The metrics do not fit into the pipe, so writing fails. */
    @Test
    void isZeroIfHeadHasReadEnough() throws Exception {
        Process snapshot = start(
                List.of("bash", "-c", "\"$@\" | head -1; exit ${PIPESTATUS[0]}", "-"),
                "snapshot",
                "--log.level=error",
                "--path.cgroupfs=" + Fixtures.node("kubeadm") + "/sys/fs/cgroup");
        assertEquals("", new String(snapshot.getErrorStream().readAllBytes(), UTF_8));
        assertEquals(0, snapshot.waitFor());
    }

    /** Runs the following command with a read-only file system at the directory. Only that command sees it. */
    private static List<String> onReadOnlyDisk(Path directory) throws Exception {
        List<String> prefix = List.of(
                "unshare",
                "--map-root-user",
                "--mount",
                "sh",
                "-c",
                "mount -t tmpfs -o ro none \"$0\" && exec \"$@\"",
                directory.toString());
        return ifAllowed(prefix);
    }

    /** Runs the following command without capabilities, so that modes apply to it even if the test runs as root. */
    private static List<String> withoutCapabilities() throws Exception {
        return ifAllowed(List.of("unshare", "--user"));
    }

    private static List<String> ifAllowed(List<String> prefix) throws Exception {
        Process trial = new ProcessBuilder(
                        Stream.concat(prefix.stream(), Stream.of("true")).toList())
                .start();
        assumeTrue(trial.waitFor() == 0, "this user may not run " + prefix);
        return prefix;
    }

    private static String[] flags(Path directory, Path disk) throws Exception {
        PlainNode node = PlainNode.withKubepods(directory.resolve("node"));
        node.bootId("boot");
        Files.writeString(node.procfs.resolve("meminfo"), "MemTotal: 8388608 kB\n");
        node.writePods(Stream.of(), Instant.EPOCH);
        return Stream.concat(Stream.of(node.flags()), Stream.of("--state.file=" + disk + "/state.json"))
                .toArray(String[]::new);
    }

    private static void assertServesWithoutState(List<String> before, String[] flags) throws Exception {
        try (RunningJar agent = RunningJar.of(command(before, Main.class, flags))) {
            Wait.until(
                    "a failed write",
                    () -> agent.get("/metrics").matches("(?s).*\nkubepods_agent_state_file_errors_total [1-9].*"));
            assertEquals("ok", agent.get("/readyz").strip());
            assertEquals(0, agent.stop());
        }
    }

    @Test
    void theAgentServesOnAReadOnlyDisk(@TempDir Path directory) throws Exception {
        Path disk = Files.createDirectory(directory.resolve("disk"));
        assertServesWithoutState(onReadOnlyDisk(disk), flags(directory, disk));
    }

    /** SELinux denies access with the same errno as a mode does. */
    @Test
    void thePodStartsIfItsDirectoryIsDenied(@TempDir Path directory) throws Exception {
        Path disk = Files.createDirectories(directory.resolve("denied/disk"));
        Files.setPosixFilePermissions(disk.getParent(), Set.of());
        Process init =
                new ProcessBuilder(command(withoutCapabilities(), ChangeOwner.class, disk.toString(), "10990")).start();
        String errors = new String(init.getErrorStream().readAllBytes(), UTF_8);
        assertEquals(0, init.waitFor(), errors);
        assertTrue(errors.contains("cannot save its state. If the node has SELinux"), errors);
        assertServesWithoutState(withoutCapabilities(), flags(directory, disk));
    }

    @Test
    void theAgentServesIfItMayOnlyReadItsDirectory(@TempDir Path directory) throws Exception {
        Path disk = Files.createDirectory(directory.resolve("disk"));
        Files.setPosixFilePermissions(disk, PosixFilePermissions.fromString("r-xr-xr-x"));
        assertServesWithoutState(withoutCapabilities(), flags(directory, disk));
    }

    /** The agent may read everything, because the class path may be in root's home. But it may change only its own files. */
    @Test
    void theStateBecomesPrivateAfterAChangeOfTheLevel(@TempDir Path directory) throws Exception {
        List<String> init = ifAllowed(List.of("setpriv", "--bounding-set=-all,+chown"));
        List<String> standard = ifAllowed(
                List.of("setpriv", "--reuid=10990", "--inh-caps=+dac_read_search", "--ambient-caps=+dac_read_search"));
        Path disk = Files.createDirectory(directory.resolve("disk"));
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
        Path aside = Files.writeString(disk.resolve("state.json.aside"), "{}");
        String[] flags = flags(directory, disk);
        for (List<String> level : List.of(List.<String>of(), standard, standard, List.<String>of())) {
            Files.setPosixFilePermissions(aside, PosixFilePermissions.fromString("rw-r--r--"));
            if (level.equals(standard)) {
                assertEquals(
                        0,
                        new ProcessBuilder(command(init, ChangeOwner.class, disk.toString(), "10990"))
                                .start()
                                .waitFor());
            }
            try (RunningJar agent = RunningJar.of(command(level, Main.class, flags))) {
                assertFalse(agent.get("/metrics").contains("\nkubepods_agent_state_lost 1"));
                assertEquals(0, agent.stop());
            }
            for (Path file : List.of(aside, disk.resolve("state.json"))) {
                assertEquals(
                        "rw-------",
                        PosixFilePermissions.toString(Files.getPosixFilePermissions(file)),
                        file + " " + level);
            }
        }
    }

    @Test
    void theInitContainerSucceedsOnAReadOnlyDisk(@TempDir Path disk) throws Exception {
        Process init =
                new ProcessBuilder(command(onReadOnlyDisk(disk), ChangeOwner.class, disk.toString(), "0")).start();
        String errors = new String(init.getErrorStream().readAllBytes(), UTF_8);
        assertEquals(0, init.waitFor(), errors);
        assertTrue(errors.contains(disk + " is read-only"), errors);
    }

    @Test
    void theInitContainerFailsForAWrongPath(@TempDir Path disk) throws Exception {
        assertEquals(
                1,
                new ProcessBuilder(command(List.of(), ChangeOwner.class, disk + "/none", "0"))
                        .start()
                        .waitFor());
    }
}
