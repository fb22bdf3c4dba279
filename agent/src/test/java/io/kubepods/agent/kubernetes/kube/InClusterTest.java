package io.kubepods.agent.kubernetes.kube;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** The plugin in a pod. kubectl cannot be compared here, because its path of the service account is fixed. */
class InClusterTest {
    private final Map<String, String> environment =
            new HashMap<>(Map.of("KUBERNETES_SERVICE_HOST", "::1", "KUBERNETES_SERVICE_PORT", "1"));
    private final ObjectNode userFlags = JsonNodeFactory.instance.objectNode();

    @TempDir
    private Path account;

    @BeforeEach
    void mount() throws IOException {
        Files.writeString(account.resolve("token"), "of-the-pod");
        Files.writeString(account.resolve("namespace"), "tools\n");
        Files.copy(FaultyApiServer.TLS.resolve("authority.crt"), account.resolve("ca.crt"));
    }

    private Kubeconfig config(Path... files) throws IOException {
        ObjectNode none = userFlags.objectNode();
        return new Kubeconfig(
                new KubeconfigFiles(List.of(files), ""),
                new KubectlSettings("", none, none, userFlags, name -> environment.getOrDefault(name, ""), account));
    }

    private static String describe(Kubeconfig config) throws Exception {
        ApiServer server = config.server(Kuberc.NONE);
        return server.url() + " " + server.user().credentials().get().authorization() + " " + config.namespace();
    }

    @Test
    void usesTheServiceAccountUnlessAFileNamesAServer() throws Exception {
        assertEquals("https://[::1]:1 Bearer of-the-pod tools", describe(config()));
        Path partial = Files.writeString(
                account.resolve("partial"), "{current-context: c, contexts: [{name: c, context: {namespace: shop}}]}");
        assertEquals("https://[::1]:1 Bearer of-the-pod shop", describe(config(partial)));
        Path whole = KubeconfigFile.write(
                account, "'https://127.0.0.1:1', insecure-skip-tls-verify: true", KubeconfigFile.USER);
        assertEquals("https://127.0.0.1:1 Bearer t tools", describe(config(whole)));
    }

    @Test
    void flagsAndVariablesApply() throws Exception {
        userFlags.put("token", "flag");
        environment.put("POD_NAMESPACE", "ml");
        assertEquals("https://[::1]:1 Bearer flag ml", describe(config()));
    }

    @Test
    void needsAToken() throws IOException {
        Files.delete(account.resolve("token"));
        assertFalse(config().hasServer());
        assertEquals("default", config().namespace());
    }
}
