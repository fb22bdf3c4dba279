package io.kubepods.lab.prometheus;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kubepods.Repository;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A real API server without a kubelet, from deploy/checks/api-server.sh. Needs micromamba, openssl and python3. */
final class RunningApiServer implements AutoCloseable {
    /** The script stops the server when its input ends. */
    private static final String SCRIPT =
            "set -euo pipefail; . \"$1\"; start_api_server; echo \"$KUBECONFIG\"; command -v kubectl; cat";

    final Path kubeconfig;

    private final Process script;
    private final String kubectl;

    RunningApiServer() throws IOException {
        String functions =
                Repository.path("deploy/checks/api-server.sh").toAbsolutePath().toString();
        script = new ProcessBuilder("bash", "-c", SCRIPT, "bash", functions)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        BufferedReader output = script.inputReader(UTF_8);
        String config = output.readLine();
        if (config == null) {
            throw new IOException("The API server has not started. Its errors are above.");
        }
        kubeconfig = Path.of(config);
        kubectl = output.readLine();
    }

    /** Returns the output of a command that must succeed. */
    String kubectl(String input, String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(
                List.of(kubectl, "--kubeconfig=" + kubeconfig, "--cache-dir=" + kubeconfig.resolveSibling("cache")));
        command.addAll(List.of(arguments));
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        try (OutputStream in = process.getOutputStream()) {
            in.write(input.getBytes(UTF_8));
        }
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertEquals(0, process.waitFor(), output);
        return output;
    }

    @Override
    public void close() throws IOException {
        script.getOutputStream().close();
        script.onExit().join();
    }
}
