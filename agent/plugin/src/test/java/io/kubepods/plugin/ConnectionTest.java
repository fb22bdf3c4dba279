package io.kubepods.plugin;

import static io.kubepods.plugin.SimulatedCluster.TLS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.agent.kubernetes.kube.TestProxy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The way to an agent. {@link KubectlLiveTest} covers the way to the API server. */
class ConnectionTest {
    private final SimulatedCluster cluster;
    private final Path kubeconfig;
    private final int port;

    ConnectionTest(@TempDir Path directory) throws Exception {
        cluster = new SimulatedCluster(directory);
        cluster.addAgent("oak", Map.of("/api/v1/oom", "incidents: []"));
        kubeconfig = directory.resolve("kubeconfig");
        port = Integer.parseInt(Files.readString(kubeconfig).replaceFirst("(?s).*127.0.0.1:(\\d+).*", "$1"));
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"http", "https", "socks5"})
    void portForwardingPassesAProxyWithAPassword(String scheme) throws IOException {
        try (TestProxy proxy = new TestProxy(port, "me:secret")) {
            String command = "incidents -A --server https://api.invalid --tls-server-name localhost";
            cluster.environment.put("HTTPS_PROXY", scheme + "://me:secret@127.0.0.1:" + proxy.port());
            cluster.run(command).exits(0);
            assertEquals(Set.of("agent-oak"), Set.copyOf(cluster.asked));
            cluster.environment.put("HTTPS_PROXY", scheme + "://me:wrong@127.0.0.1:" + proxy.port());
            cluster.run(command).exits(1).has("^(?!.*wrong).*(407|refused the password).*through the proxy 127.0.0.1");
        }
    }

    @Test
    void aThrottledPortForwardingIsRepeated() {
        cluster.throttled.addAll(Set.of("/pods", "/portforward"));
        cluster.run("incidents -A").exits(0);
        assertTrue(cluster.throttled.isEmpty());
    }

    @Test
    void aMissingKubeconfigIsNamed() throws IOException {
        Files.delete(kubeconfig);
        cluster.run("top").exits(1).has("There is no kubeconfig file at " + kubeconfig);
        cluster.run("incidents -A --server https://127.0.0.1:%d --certificate-authority %s/authority.crt --token %s"
                        .formatted(port, SimulatedCluster.escaped(TLS), SimulatedCluster.USER_TOKEN))
                .exits(0);
    }
}
