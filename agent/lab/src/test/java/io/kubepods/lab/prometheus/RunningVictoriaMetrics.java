package io.kubepods.lab.prometheus;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** A real VictoriaMetrics for one test. Needs {@code victoria-metrics} on the PATH. */
final class RunningVictoriaMetrics implements AutoCloseable {
    private final int port;
    private final Path log;
    private final Process process;

    /** @param flags separated by spaces; file names in them are relative to the directory */
    RunningVictoriaMetrics(Path directory, String flags) throws IOException {
        // It does not log the port that it gets for 0.
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = free.getLocalPort();
        }
        log = directory.resolve("log");
        String command = "victoria-metrics -storageDataPath=data -search.latencyOffset=1s -search.disableCache"
                + " -loggerLevel=WARN -httpListenAddr=127.0.0.1:" + port + " " + flags;
        process = new ProcessBuilder(command.strip().split(" ", -1))
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
    }

    String url() {
        return "http://127.0.0.1:" + port;
    }

    /** Makes all samples that it has received visible to queries. */
    void flush() throws IOException {
        URI.create(url() + "/internal/force_flush").toURL().openStream().close();
    }

    void await(String expression, int expected) throws IOException {
        while (query(expression).at("/data/result/0/value/1").asInt(0) != expected) {
            String said = Files.readString(log);
            assertTrue(process.isAlive() && !said.contains("maxScrapeSize") && !Thread.interrupted(), said);
            LockSupport.parkNanos(Duration.ofMillis(200).toNanos());
        }
    }

    JsonNode query(String expression) throws IOException {
        URI uri = URI.create(url() + "/api/v1/query?query=" + URLEncoder.encode(expression, UTF_8));
        try (InputStream body = uri.toURL().openStream()) {
            return new ObjectMapper().readTree(body);
        } catch (ConnectException _) {
            return new ObjectMapper().missingNode(); // still starting
        }
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
