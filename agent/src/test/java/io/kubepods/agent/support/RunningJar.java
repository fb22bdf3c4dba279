package io.kubepods.agent.support;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Runs the packaged jar in a separate process, on a free port. */
public final class RunningJar implements AutoCloseable {
    private static final Pattern SERVES = Pattern.compile("serves /metrics of .* on .*:(\\d+)\"");

    private final Process process;
    private final List<String> log = new ArrayList<>();
    private final int port;

    private RunningJar(Process process) throws IOException {
        this.process = process;
        BufferedReader errors = new BufferedReader(new InputStreamReader(process.getErrorStream(), UTF_8));
        String line;
        while ((line = errors.readLine()) != null) {
            log.add(line);
            Matcher matcher = SERVES.matcher(line);
            if (matcher.find()) {
                port = Integer.parseInt(matcher.group(1));
                return;
            }
        }
        throw new IOException("the jar ended without serving: " + log);
    }

    public static RunningJar start(String... arguments) throws IOException {
        return startWith("", arguments);
    }

    /** @param jvm JVM options, separated by spaces. A path in an option may have spaces too */
    public static RunningJar startWith(String jvm, String... arguments) throws IOException {
        List<String> command = command(arguments);
        if (!jvm.isEmpty()) {
            command.addAll(1, List.of(jvm.split(" +(?=-)", -1)));
        }
        return of(command);
    }

    /** @param java a whole command, without the address to listen on */
    public static RunningJar of(List<String> java) throws IOException {
        List<String> command = new ArrayList<>(java);
        command.add("--web.listen-address=127.0.0.1:0");
        return new RunningJar(new ProcessBuilder(command)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start());
    }

    /** {@code java -jar} with nothing else. */
    public static List<String> command(String... arguments) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.add("-jar");
        command.add(System.getProperty("kubepods.jar", "target/kubepods-exporter.jar"));
        command.addAll(List.of(arguments));
        return command;
    }

    public int port() {
        return port;
    }

    /** Returns the body of a successful response. */
    public String get(String path) throws IOException {
        try (InputStream body =
                URI.create("http://127.0.0.1:" + port + path).toURL().openStream()) {
            return new String(body.readAllBytes(), UTF_8);
        }
    }

    /** The log lines until the agent served requests. */
    public List<String> log() {
        return log;
    }

    public long pid() {
        return process.pid();
    }

    /** Stops the agent with SIGTERM, like the kubelet, and returns the exit code. */
    public int stop() {
        // Process.destroy() would close stderr, but the agent may still write to it.
        process.toHandle().destroy();
        return process.onExit().join().exitValue();
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join(); // wait, because it writes to a directory that the test deletes next
    }
}
