package io.kubepods.lab.prometheus;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A real Prometheus for one test: {@code prometheus} on the PATH, or the program in the environment variable PROMETHEUS. */
public final class RunningPrometheus implements AutoCloseable {
    private static final String PROGRAM = Objects.requireNonNullElse(System.getenv("PROMETHEUS"), "prometheus");
    private static final int TIMEOUT_SECONDS = 1;

    /** The global part of a configuration with short intervals. */
    static final String EACH_SECOND = "global: {scrape_interval: 1s, scrape_timeout: " + TIMEOUT_SECONDS
            + "s, evaluation_interval: 1s}\nscrape_configs:\n";

    private static final Duration PAUSE = Duration.ofMillis(200);
    private static final Pattern LISTENING = Pattern.compile("Listening on\".* address=127\\.0\\.0\\.1:(\\d+)\\s");
    private static final Pattern VALUE = Pattern.compile("\"value\":\\[[0-9.]+,\"([^\"]+)\"]");

    private final HttpClient client = HttpClient.newHttpClient();
    private final int port;
    private final Path log;
    private final Process process;

    /**
     * @param directory for all its files
     * @param config the configuration; file names in it are relative to the directory
     * @param flags additional flags
     */
    public RunningPrometheus(Path directory, String config, String... flags) throws IOException {
        log = directory.resolve("prometheus.log");
        List<String> command = new ArrayList<>(List.of(
                PROGRAM,
                "--config.file=" + Files.writeString(directory.resolve("prometheus.yml"), config),
                "--storage.tsdb.path=" + directory.resolve("data"),
                "--web.listen-address=127.0.0.1:0"));
        command.addAll(List.of(flags));
        process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        port = awaitPort(process, log);
    }

    /** Returns the port that Prometheus or Alertmanager has logged. */
    public static int awaitPort(Process process, Path log) throws IOException {
        while (process.isAlive()) {
            Matcher matcher = LISTENING.matcher(Files.readString(log));
            if (matcher.find()) {
                return Integer.parseInt(matcher.group(1));
            }
            LockSupport.parkNanos(PAUSE.toNanos());
        }
        throw new IOException("It ended: " + Files.readString(log));
    }

    /** True if Prometheus has this version or a later one. A build from source has no version, and counts as the latest. */
    static boolean isAtLeast(int major, int minor) throws IOException {
        Process asked = new ProcessBuilder(PROGRAM, "--version")
                .redirectErrorStream(true)
                .start();
        String said = new String(asked.getInputStream().readAllBytes(), UTF_8);
        Matcher version = Pattern.compile("version (\\d+)\\.(\\d+)").matcher(said);
        return !version.find()
                || 1_000 * Integer.parseInt(version.group(1)) + Integer.parseInt(version.group(2))
                        >= 1_000 * major + minor;
    }

    /** The first value of an instant query; "" if the result is empty. */
    String query(String expression) throws IOException, InterruptedException {
        Matcher matcher = VALUE.matcher(get("/api/v1/query?query=" + URLEncoder.encode(expression, UTF_8)));
        return matcher.find() ? matcher.group(1) : "";
    }

    /** Waits until the first value is the expected one. */
    public void await(String expected, String expression) throws IOException, InterruptedException {
        String value = query(expression);
        try {
            while (!value.equals(expected)) {
                LockSupport.parkNanos(PAUSE.toNanos());
                value = query(expression);
            }
        } catch (InterruptedException e) {
            System.out.println(expression + " is still \"" + value + "\" instead of \"" + expected + "\"");
            throw e;
        }
    }

    /** Waits until each job has had this many successful scrapes. */
    void awaitScrapes(int scrapes) throws IOException, InterruptedException {
        await("1", "min(sum_over_time(up[1h])) >= bool " + scrapes);
    }

    /**
     * Checks that no scrape has failed. Timeouts are allowed, because they happen on a busy machine.
     *
     * @param jobs a selector, as in <code>{job="kubepods"}</code>
     */
    void assertNoScrapeFailed(String jobs) throws IOException, InterruptedException {
        String failed = "up%1$s == 0 unless scrape_duration_seconds%1$s >= %2$d".formatted(jobs, TIMEOUT_SECONDS);
        assertEquals("", query("count(count_over_time((" + failed + ")[1h:1s]))"));
    }

    public String url() {
        return "http://127.0.0.1:" + port;
    }

    /** The response of its HTTP API. */
    public String get(String path) throws IOException, InterruptedException {
        URI uri = URI.create("http://127.0.0.1:" + port + path);
        return client.send(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofString())
                .body();
    }

    Duration cpuTime() {
        return process.info().totalCpuDuration().orElseThrow();
    }

    /** Stops Prometheus and returns its warnings and errors. */
    List<String> complaints() throws IOException, InterruptedException {
        process.destroy();
        process.waitFor();
        return Files.readAllLines(log).stream()
                .filter(line -> line.matches("(?i).*level=(warn|error).*"))
                .filter(line -> !line.contains("Received SIGTERM") && !line.contains("Received an OS signal"))
                .toList();
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join(); // wait, because it writes to a directory that the test deletes next
    }
}
