package io.kubepods.lab.prometheus;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.Repository;
import io.kubepods.agent.support.RunningJar;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks TLS, client certificates and passwords with curl, openssl and a real Prometheus. */
class PrometheusTlsLiveTest {
    private static final Path KEYS = Repository.path("agent/src/test/resources/tls");
    private static final String CONFIG = """
            tls_server_config:
              cert_file: server.crt
              key_file: server.key
              client_auth_type: RequireAndVerifyClientCert
              client_ca_file: %s/authority.crt
            basic_auth_users:
              alice: $2y$04$abcdefghijklmnopqrstuu2r9OfJnfCsdneAXAGHnS4UpFFP8WIrW
            """.formatted(KEYS);

    @TempDir
    private Path directory;

    private RunningJar start() throws IOException {
        put("server");
        return RunningJar.start(
                "--demo", "--web.config.file=" + Files.writeString(directory.resolve("web.yml"), CONFIG));
    }

    private void put(String name) throws IOException {
        for (String kind : List.of(".crt", ".key")) {
            Files.copy(KEYS.resolve(name + kind), directory.resolve("new"));
            Files.move(
                    directory.resolve("new"), directory.resolve("server" + kind), StandardCopyOption.REPLACE_EXISTING);
        }
    }

    /** @return the exit code and the output */
    private static String run(String... command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        process.getOutputStream().close();
        String said = new String(process.getInputStream().readAllBytes(), UTF_8);
        return process.waitFor() + "\n" + said;
    }

    private static String curl(RunningJar jar, String... more) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("curl", "-sS", "-o", "/dev/null", "-w", "%{http_code}"));
        command.addAll(List.of(more));
        command.add("https://127.0.0.1:" + jar.port() + "/metrics");
        return run(command.toArray(String[]::new));
    }

    private static String[] as(String client, String... more) {
        List<String> all = new ArrayList<>(List.of("--cacert", KEYS + "/authority.crt"));
        if (!client.isEmpty()) {
            all.addAll(List.of("--cert", KEYS + "/" + client + ".crt", "--key", KEYS + "/" + client + ".key"));
        }
        all.addAll(List.of(more));
        return all.toArray(String[]::new);
    }

    @Test
    void curlAndOpensslAreLetInWithWhatIsRightOnly() throws Exception {
        try (RunningJar jar = start()) {
            assertEquals("0\n200", curl(jar, as("client", "-u", "alice:secret")));
            assertEquals("0\n200", curl(jar, as("client", "-u", "alice:secret", "--tls-max", "1.2")));
            assertEquals("0\n401", curl(jar, as("client", "-u", "alice:wrong")));
            assertEquals("0\n401", curl(jar, as("client")));
            for (String client : List.of("", "expired", "stranger")) {
                String answer = curl(jar, as(client, "-u", "alice:secret"));
                assertTrue(answer.matches("(?s)[1-9]\\d*\n.*000"), client + ": " + answer);
            }
            String[] untrusting = as("client", "--cacert", KEYS + "/stranger-authority.crt");
            assertTrue(curl(jar, untrusting).startsWith("60\n"), "curl sees that the authority is another");

            String connect = "127.0.0.1:" + jar.port();
            assertTrue(openssl(connect, "-tls1_2").startsWith("0\n"), "TLS 1.2");
            assertTrue(openssl(connect, "-tls1_3").startsWith("0\n"), "TLS 1.3");
            assertNotEquals(
                    "0",
                    openssl(connect, "-tls1_1", "-cipher", "ALL:@SECLEVEL=0").substring(0, 1));
        }
    }

    private static String openssl(String connect, String... more) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(
                "openssl",
                "s_client",
                "-brief",
                "-verify_return_error",
                "-CAfile",
                KEYS + "/authority.crt",
                "-cert",
                KEYS + "/client.crt",
                "-key",
                KEYS + "/client.key",
                "-connect",
                connect));
        command.addAll(List.of(more));
        return run(command.toArray(String[]::new));
    }

    private static String job(String name, int port, String client, String password) {
        return """
                - job_name: %s
                  scheme: https
                  tls_config: {ca_file: %2$s/authority.crt, cert_file: %2$s/%3$s.crt, key_file: %2$s/%3$s.key}
                  basic_auth: {username: alice, password: %4$s}
                  static_configs: [{targets: ["127.0.0.1:%5$d"]}]
                """.formatted(name, KEYS, client, password, port);
    }

    /** Replaces the certificate during scrapes. No scrape may fail. */
    @Test
    void prometheusIsLetInWithWhatIsRightOnly() throws Exception {
        try (RunningJar jar = start()) {
            String config = RunningPrometheus.EACH_SECOND
                    + job("right", jar.port(), "client", "secret")
                    + job("wrong-password", jar.port(), "client", "wrong")
                    + job("expired", jar.port(), "expired", "secret")
                    + job("stranger", jar.port(), "stranger", "secret");
            try (RunningPrometheus prometheus = new RunningPrometheus(directory, config)) {
                prometheus.await("1", "sum_over_time(up{job=\"right\"}[1h]) >= bool 5");
                put("server-rsa");
                prometheus.await("1", "sum_over_time(up{job=\"right\"}[1h]) >= bool 10");
                put("server-ed25519");
                prometheus.await("1", "sum_over_time(up{job=\"right\"}[1h]) >= bool 15");
                prometheus.await("4", "count(count_over_time(up[1h]) >= 15)");

                prometheus.assertNoScrapeFailed("{job=\"right\"}");
                assertEquals("0", prometheus.query("max(max_over_time(up{job!=\"right\"}[1h]))"));
                prometheus.await("0", "kubepods_agent_web_config_errors_total > bool 2");
                assertEquals(List.of(), prometheus.complaints());
            }
        }
    }
}
