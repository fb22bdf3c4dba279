package io.kubepods.plugin;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.Repository;
import io.kubepods.agent.kubernetes.kube.Wait;
import io.kubepods.plugin.SimulatedCluster.Result;
import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The launcher and its class archive, outside the checkout. -Dlauncher.jdk names another JDK. */
class KubectlLauncherLiveTest {
    private static final String ANSWER = "explain cart-0 -o json";

    /** Java cannot use linked classes with this option. */
    private static final String ADD_OPENS = "--add-opens=java.base/java.lang=ALL-UNNAMED";

    private final Path directory;
    private final Path cache;
    private final SimulatedCluster cluster;
    private final Map<String, String> environment = new HashMap<>();

    KubectlLauncherLiveTest(@TempDir Path directory) throws Exception {
        this.directory = directory;
        Path installed = Files.createDirectory(directory.resolve("plugins"));
        Files.copy(
                Repository.path("deploy/kubectl-kubepods"),
                installed.resolve("kubectl-kubepods"),
                StandardCopyOption.COPY_ATTRIBUTES);
        Files.copy(Path.of(System.getProperty("kubepods.jar")), installed.resolve("kubepods-exporter.jar"));
        Files.createSymbolicLink(directory.resolve("link"), Path.of("plugins/kubectl-kubepods"));
        Path home = Files.createDirectory(directory.resolve("my home"));
        cache = home.resolve(".cache/kubectl-kubepods");
        cluster = new SimulatedCluster(directory);
        cluster.addAgent("oak", Map.of());
        cluster.addPod("cart", "cart-0", "oak", "");
        environment.putAll(cluster.environment);
        environment.put("HOME", home.toString());
        environment.put("PATH", System.getenv("PATH"));
        environment.put("JAVA_HOME", System.getProperty("launcher.jdk", System.getProperty("java.home")));
        environment.put("KUBECTL_KUBEPODS_REQUEST_TIMEOUT", "10m");
        environment.put("KUBECTL_KUBEPODS_JAVA_OPTIONS", "-Xlog:class+load,aot:file=loaded::filecount=0");
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    private Process start(String arguments) throws IOException {
        return shell("./link " + arguments);
    }

    private Process shell(String script) throws IOException {
        ProcessBuilder builder = new ProcessBuilder("sh", "-c", script).directory(directory.toFile());
        builder.environment().clear();
        builder.environment().putAll(environment);
        return builder.start();
    }

    private static Result result(Process process) throws Exception {
        String out = new String(process.getInputStream().readAllBytes(), UTF_8);
        String errors = new String(process.getErrorStream().readAllBytes(), UTF_8);
        return new Result(process.waitFor(), out, errors);
    }

    private void assertAnswers(Process process) throws Exception {
        Result expected = cluster.run(ANSWER);
        assertEquals("cart-0", expected.json().at("/pods/0/pod").asString());
        assertEquals(expected, result(process));
        awaitArchive();
    }

    /** The launcher writes it in the background. */
    private void awaitArchive() throws Exception {
        Wait.until(
                "the archive",
                () -> !Files.exists(cache)
                        || cached().stream().allMatch(file -> file.toString().endsWith(".jsa")));
    }

    private boolean usedTheArchive() throws IOException {
        return Files.readString(directory.resolve("loaded")).contains("HttpExchange source: shared objects file");
    }

    private List<Path> cached() throws IOException {
        try (Stream<Path> files = Files.list(cache)) {
            return files.toList();
        }
    }

    @Test
    void theFirstAnswerWritesAnArchiveAndADamagedOneIsDeleted() throws Exception {
        result(start("explain --help")).exits(0);
        awaitArchive();
        assertEquals(List.of(), cached());
        Process other = start(ANSWER);
        assertAnswers(start(ANSWER));
        assertAnswers(other);
        assertEquals(1, cached().size(), cached()::toString);
        assertAnswers(start(ANSWER));
        assertTrue(usedTheArchive());

        try (RandomAccessFile archive = openArchive()) {
            archive.setLength(archive.length() / 4);
        }
        assertDeletesTheArchive();
        assertAnswers(start(ANSWER)); // writes it again

        try (RandomAccessFile archive = openArchive()) {
            archive.seek(archive.length() / 4);
            archive.write(new byte[1 << 20]);
        }
        assertDeletesTheArchive();
    }

    /** The launcher does not see a change in a file of options, as it does not see one of the machine's memory. */
    @Test
    void theArchiveHasLinkedClassesAndJavaRefusesItSilently() throws Exception {
        Path options = Files.createFile(directory.resolve("options"));
        addJavaOptions("-XX:VMOptionsFile=options");
        assertAnswers(start(ANSWER));
        Files.writeString(options, "-XX:MaxRAM=128m");
        assertAnswers(start(ANSWER));
        assertTrue(usedTheArchive());
        assertTrue(Files.readString(directory.resolve("loaded")).contains("Using AOT-linked classes: true"));

        Files.writeString(options, ADD_OPENS);
        assertDeletesTheArchive();
    }

    @ParameterizedTest
    @ValueSource(strings = {ADD_OPENS, "-XX:+UseG1GC", "-XX:+UseZGC", "-Xms8m -Xmx64m -Xmn7m"})
    void theArchiveIsUsedWithTheOptionsOfTheUser(String options) throws Exception {
        addJavaOptions(options);
        assertAnswers(start(ANSWER));
        assertAnswers(start(ANSWER));
        assertTrue(usedTheArchive());
    }

    private void addJavaOptions(String options) {
        environment.merge("KUBECTL_KUBEPODS_JAVA_OPTIONS", " " + options, String::concat);
    }

    private RandomAccessFile openArchive() throws IOException {
        File archive = cached().getFirst().toFile();
        assertTrue(archive.setWritable(true));
        return new RandomAccessFile(archive, "rw");
    }

    private void assertDeletesTheArchive() throws Exception {
        assertAnswers(start(ANSWER));
        assertFalse(usedTheArchive());
        assertEquals(List.of(), cached());
    }

    @Test
    void anArchiveThatCannotBeWrittenIsTriedOnceForEachJar() throws Exception {
        environment.put("KUBECTL_KUBEPODS_JAVA_OPTIONS", "-Xshare:off");
        assertAnswers(start(ANSWER));
        Path marker = cached().getFirst();
        assertEquals(0, Files.size(marker));
        Path jar = directory.resolve("plugins/kubepods-exporter.jar");
        Path next = Files.copy(jar, directory.resolve("next"), StandardCopyOption.COPY_ATTRIBUTES);
        Files.move(next, jar, StandardCopyOption.REPLACE_EXISTING);
        assertAnswers(start(ANSWER));
        assertEquals(1, cached().size());
        assertFalse(Files.exists(marker));
    }

    @ParameterizedTest
    @ValueSource(strings = {"1.8.0_332-b09", "9+181", "17.0.15+6-Debian-1deb12u1", "21+35", "24.0.2+12"})
    void refusesAnOlderJava(String version) throws Exception {
        Path java = Files.createDirectories(directory.resolve("old/bin")).resolve("java");
        Files.writeString(java, "#!/bin/sh\necho 'openjdk full version \"" + version + "\"' >&2\n");
        assertTrue(java.toFile().setExecutable(true));
        environment.put("JAVA_HOME", directory.resolve("old").toString());
        String error = "error: kubectl kubepods needs Java 25 or later, but " + java
                + " is older. Install it, set JAVA_HOME, or use the archive for your platform.\n";
        assertEquals(new Result(1, "", error), result(start(ANSWER)));
    }

    @Test
    void worksWithoutAHomeAndALocale() throws Exception {
        environment.remove("HOME");
        String name = "\"$(printf 'j\\303\\274rgen')\"";
        Process copy = new ProcessBuilder("sh", "-c", "cp kubeconfig " + name)
                .directory(directory.toFile())
                .start();
        assertEquals(0, copy.waitFor());
        assertAnswers(start(ANSWER + " --kubeconfig " + name + "; code=$?; rm " + name + "; exit $code"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS", "KUBECTL_KUBEPODS_JAVA_OPTIONS"})
    void theUserMayChooseTheCollector(String variable) throws Exception {
        environment.put(variable, "-Xmx200m -XX:+UseG1GC");
        result(start("--version")).exits(0).has("^kubectl-kubepods ");
        awaitArchive();
    }

    @Test
    void sigtermEndsTheFirstCallAndItsLoginProgram() throws Exception {
        Path config = directory.resolve("kubeconfig");
        String login =
                "exec: {apiVersion: client.authentication.k8s.io/v1beta1, command: sh, args: [-c, 'touch asked; exec tail -f /dev/null']}";
        Files.writeString(config, Files.readString(config).replace("token: " + SimulatedCluster.USER_TOKEN, login));
        Process launcher = shell("exec ./link " + ANSWER);
        Wait.until("the login", () -> Files.exists(directory.resolve("asked")));
        List<ProcessHandle> started = launcher.descendants().toList();
        try {
            assertEquals(1, cached().size(), "the list of classes");
            launcher.toHandle().destroy();
            assertEquals(new Result(143, "", ""), result(launcher));
            // A process that has ended has no command, even if its parent has not waited for it.
            Wait.until(
                    "their end",
                    () -> started.stream()
                            .allMatch(each -> each.info().command().isEmpty()));
            assertEquals(List.of(), cached());
        } finally {
            started.forEach(ProcessHandle::destroyForcibly);
        }
    }

    /** Here because the JVM needs its own file of host names. */
    @Test
    void triesEachAddressOfTheServer() throws Exception {
        environment.put("XDG_CACHE_HOME", directory + "/kubeconfig/not-a-folder");
        int port = Integer.parseInt(
                Files.readString(directory.resolve("kubeconfig")).replaceFirst("(?s).*127.0.0.1:(\\d+).*", "$1"));
        try (Socket refusing = new Socket()) {
            refusing.bind(new InetSocketAddress("127.0.0.2", port));
            Files.writeString(directory.resolve("hosts"), "127.0.0.2 api.invalid\n127.0.0.1 api.invalid\n");
            environment.put("KUBECTL_KUBEPODS_JAVA_OPTIONS", "-Djdk.net.hosts.file=hosts");
            assertAnswers(start(ANSWER + " --tls-server-name localhost --server https://api.invalid:" + port));
        }
    }
}
