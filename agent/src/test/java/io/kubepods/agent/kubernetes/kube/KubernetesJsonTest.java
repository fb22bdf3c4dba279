package io.kubepods.agent.kubernetes.kube;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.ByteArrayInputStream;
import org.junit.jupiter.api.Test;

class KubernetesJsonTest {
    /** The parser would hold all of it in memory, even to cut it. */
    @Test
    void aTextThatNoApiServerAcceptsIsRefused() {
        byte[] response = ("{\"time\": \"" + "x".repeat(5 << 20) + "\"}").getBytes(UTF_8);
        JsonFilter filter = JsonFilter.object().with(JsonFilter.value(63), "time");
        assertThrows(
                ApiException.class,
                () -> KubernetesJson.read(new ByteArrayInputStream(response), filter, (_, _) -> {}));
    }
}
