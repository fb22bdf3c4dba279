package io.kubepods.lab.prometheus;

import static io.kubepods.lab.prometheus.RecordedWeek.BEGIN;
import static io.kubepods.lab.prometheus.RecordedWeek.WEEK;
import static io.kubepods.plugin.SimulatedCluster.TLS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.plugin.SimulatedCluster;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code advise} through Debian's nginx with its default limits in front of the API server. */
class PrometheusBehindNginxLiveTest {
    private static final String NAMESPACE = "n".repeat(63);
    private static final String CLUSTER = "arn:aws:eks:ap-southeast-2:123456789012:cluster/" + "c".repeat(100);
    private static final String SERVICE = NAMESPACE + "/" + "s".repeat(63) + ":" + "p".repeat(15);

    /** The longest name that is part of the queries, and the longest valid one. */
    private static final List<String> WORKLOADS = List.of("w".repeat(63), "w".repeat(253));

    @TempDir
    private Path directory;

    @Test
    void theLongestNamesGetAdviceAndStayFarBelowTheLimit() throws Exception {
        try (RunningPrometheus prometheus = new RecordedWeek(directory).load(history());
                SimulatedCluster cluster = new SimulatedCluster(directory)) {
            prometheus.await("1", "vector(1)");
            cluster.services.put(SERVICE, List.of(prometheus.url() + "/api/v1/query?time=" + (BEGIN + WEEK - 1) + "&"));
            for (String name : WORKLOADS) {
                cluster.add("""
                        {kind: Deployment, metadata: {namespace: %s, name: %s},
                          spec: {template: {spec: {containers: [{name: c, resources: {requests: {memory: 4k}}}]}}}}""".formatted(NAMESPACE, name));
            }
            for (int pool = 0; pool < 10; pool++) { // a DaemonSet for each pool of nodes
                cluster.addAgent("node-" + pool, Map.of("/api/v1/advice", "containers: []"))
                        .withObject("/metadata/ownerReferences/0")
                        .put("name", "d".repeat(240) + pool);
            }
            String flags =
                    " -n " + NAMESPACE + " -o patch --prometheus " + SERVICE + " --prometheus-cluster=" + CLUSTER;

            Process nginx = nginxBefore(Path.of(Objects.requireNonNull(cluster.environment.get("KUBECONFIG"))));
            try {
                for (String name : WORKLOADS) {
                    SimulatedCluster.Result advice =
                            cluster.run("advise deploy/" + name + flags).exits(0);
                    assertEquals("300", advice.json().findPath("memory").asString(""), advice::toString);
                }
                // The limit is real.
                cluster.run("advise deploy/" + WORKLOADS.getFirst() + flags + "c".repeat(8_192))
                        .exits(1)
                        .has("414");
            } finally {
                nginx.destroy();
                nginx.waitFor();
            }
        }
        List<String> queries = Files.readAllLines(directory.resolve("access.log")).stream()
                .filter(line -> line.contains("/proxy/") && !line.startsWith("414"))
                .toList();
        assertTrue(queries.stream().allMatch(line -> line.startsWith("200 GET ")), "the chart's role allows only GET");
        int longest = queries.stream().mapToInt(String::length).max().orElseThrow();
        System.out.println("The longest request line has " + longest + " bytes.");
        assertTrue(longest < 4_096, longest + " bytes");
    }

    private static String history() {
        StringBuilder out = new StringBuilder();
        for (String name : WORKLOADS) {
            String labels =
                    "{cluster=\"%s\",namespace=\"%s\",workload_kind=\"Deployment\",workload=\"%s\",container=\"c\"} "
                            .formatted(CLUSTER, NAMESPACE, name);
            for (long time = BEGIN; time < BEGIN + WEEK; time += 3_600) {
                String end = " " + time + "\n";
                Map.of(
                                "memory_recommended_request_bytes:max6h", 300L,
                                "memory_limit_bytes:last2h", 8_000L,
                                "recommendation_observed_seconds:sum1h", 3_600L,
                                "recommendation_timestamp_seconds:min1h", time)
                        .forEach((series, value) ->
                                out.append("workload_container:kubepods_" + series + labels + value + end));
            }
        }
        return out.toString();
    }

    /** Starts nginx, and points the kubeconfig file at it. */
    private Process nginxBefore(Path kubeconfig) throws IOException {
        String file = Files.readString(kubeconfig);
        String server = Pattern.compile("https://[\\d.:]+")
                .matcher(file)
                .results()
                .findFirst()
                .orElseThrow()
                .group();
        int port;
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = free.getLocalPort(); // nginx does not take 0
        }
        Path config = Files.writeString(directory.resolve("nginx.conf"), """
                daemon off;
                master_process off;
                pid nginx.pid;
                events {}
                http {
                  client_body_temp_path tmp; proxy_temp_path tmp; fastcgi_temp_path tmp; uwsgi_temp_path tmp; scgi_temp_path tmp;
                  log_format line '$status $request';
                  access_log access.log line;
                  server {
                    listen 127.0.0.1:%d ssl;
                    ssl_certificate %s/server.crt;
                    ssl_certificate_key %<s/server.key;
                    location / {
                      proxy_pass %s;
                      proxy_http_version 1.1;
                      proxy_set_header Upgrade $http_upgrade;
                      proxy_set_header Connection $http_connection;
                    }
                  }
                }
                """.formatted(port, TLS, server));
        Files.writeString(kubeconfig, file.replace(server, "https://127.0.0.1:" + port));
        Path log = directory.resolve("nginx.log");
        Process nginx = new ProcessBuilder(
                        "/usr/sbin/nginx", "-e", "stderr", "-p", directory + "/", "-c", config.toString())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        while (!Files.exists(directory.resolve("nginx.pid"))) { // it writes this file after it has opened the port
            assertTrue(nginx.isAlive(), Files.readString(log));
            LockSupport.parkNanos(50_000_000);
        }
        return nginx;
    }
}
