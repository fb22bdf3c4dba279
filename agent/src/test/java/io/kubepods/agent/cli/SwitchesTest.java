package io.kubepods.agent.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.agent.kubernetes.kube.KubeconfigFile;
import io.kubepods.agent.kubernetes.pods.PodWatcher.KubeletAccess;
import io.kubepods.agent.support.Fixtures;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How flags without a value combine with their variables and with each other. */
class SwitchesTest {
    private static final Map<String, Predicate<Config>> SWITCHES = Map.of(
            "web.kubernetes-auth", config -> config.web().kubernetesAuth(),
            "web.private-reports", config -> config.web().privateReports(),
            "kube.events", config -> requireNonNull(config.kube()).events(),
            "kubelet.config", config -> requireNonNull(config.kube()).kubelet() != KubeletAccess.NONE,
            "kubelet.stats", config -> requireNonNull(config.kube()).stats() != KubeletAccess.NONE);

    private Path kubeconfig;

    @BeforeEach
    void writeKubeconfig(@TempDir Path directory) throws IOException {
        kubeconfig = KubeconfigFile.write(directory, "\"https://127.0.0.1:1\"", KubeconfigFile.USER);
    }

    private Config config(Map<String, String> environment, String... flags) {
        List<Config> served = new ArrayList<>();
        Launcher launcher = new Launcher() {
            @Override
            public LocalNode open(Config config) {
                throw new AssertionError("only serve is run");
            }

            @Override
            public void serve(Config config) {
                served.add(config);
            }
        };
        List<String> arguments = new ArrayList<>(List.of(
                "--kube.config=" + kubeconfig,
                "--kube.node-name=oak",
                "--path.cgroupfs=" + Fixtures.node("kubeadm") + "/sys/fs/cgroup"));
        arguments.addAll(List.of(flags));
        ByteArrayOutputStream said = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(said, true, UTF_8);
        Commands.run(launcher, arguments.toArray(String[]::new), environment, out, out);
        assertEquals("", said.toString(UTF_8));
        return served.getFirst();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"web.kubernetes-auth", "web.private-reports", "kube.events", "kubelet.config", "kubelet.stats"})
    void aSwitchIsOnWhateverItsVariableSays(String name) {
        String variable = "KUBEPODS_" + name.replaceAll("\\W", "_").toUpperCase(Locale.ROOT);
        Predicate<Config> isOn = requireNonNull(SWITCHES.get(name));
        String flag = "--" + name;

        assertTrue(isOn.test(config(Map.of(variable, "true"), flag)));
        assertTrue(isOn.test(config(Map.of(variable, "false"), flag)));
        assertTrue(isOn.test(config(Map.of(variable, "true"))));
        assertFalse(isOn.test(config(Map.of(variable, "true"), flag + "=false")));
        assertTrue(isOn.test(config(Map.of(), flag, flag)));
        assertFalse(isOn.test(config(Map.of(), flag, flag + "=false")));
    }

    @Test
    void reportsArePrivateUnlessTheyAreOpened() {
        assertTrue(config(Map.of()).web().privateReports());
        assertFalse(config(Map.of(), "--web.private-reports=false").web().privateReports());
    }

    @Test
    void theLastOfTwoFlagsWins() {
        assertEquals(
                Duration.ofSeconds(3),
                config(Map.of(), "--sample.interval=2s", "--sample.interval=3s").sampleInterval());
    }
}
