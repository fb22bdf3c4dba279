package io.kubepods.lab.alerts;

import com.sun.net.httpserver.HttpServer;
import io.kubepods.agent.support.Rules;
import io.kubepods.lab.Lab;
import io.kubepods.lab.prometheus.RunningPrometheus;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Debian's {@code prometheus-alertmanager} with the shipped route. All receivers send to {@link #messages}. */
final class RunningAlertmanager implements AutoCloseable {
    final BlockingQueue<JsonNode> messages = new LinkedBlockingQueue<>();

    private final HttpServer webhook = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private final Process process;
    private final String address;

    RunningAlertmanager(Path directory, String repeatInterval) throws IOException {
        webhook.createContext("/", exchange -> {
            messages.add(JsonMapper.shared().readTree(exchange.getRequestBody()));
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
        });
        webhook.start();
        String config = Files.readString(Rules.FILE.resolveSibling("alertmanager.yaml"))
                .replace(
                        "https://chat.example.com",
                        "http://127.0.0.1:" + webhook.getAddress().getPort())
                .replace(
                        "\nroute:",
                        "\nroute:\n  group_wait: 10s\n  group_interval: 1s\n  repeat_interval: " + repeatInterval);
        Path log = directory.resolve("alertmanager.log");
        process = new ProcessBuilder(
                        "prometheus-alertmanager",
                        "--config.file=" + Files.writeString(directory.resolve("alertmanager.yml"), config),
                        "--storage.path=" + directory.resolve("alertmanager"),
                        "--web.listen-address=127.0.0.1:0",
                        "--cluster.listen-address=")
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        address = "127.0.0.1:" + RunningPrometheus.awaitPort(process, log);
    }

    /** The line for Prometheus' configuration. */
    String alerting() {
        return "alerting: {alertmanagers: [{static_configs: [{targets: ['" + address + "']}]}]}\n";
    }

    void silence(String matcher) throws IOException, InterruptedException {
        Lab.check(new ProcessBuilder(
                "amtool",
                "--alertmanager.url=http://" + address,
                "silence",
                "add",
                "--author=test",
                "--comment=known",
                matcher));
    }

    JsonNode silencedAlerts() throws IOException {
        try (InputStream answer = URI.create("http://" + address + "/api/v2/alerts?active=false&inhibited=false")
                .toURL()
                .openStream()) {
            return JsonMapper.shared().readTree(answer);
        }
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
        webhook.stop(0);
    }
}
