package io.kubepods.agent.benchmark;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kubepods.PlainNode;
import io.kubepods.Repository;
import io.kubepods.agent.support.BenchmarkNode;
import io.kubepods.agent.support.RunningJar;
import java.io.IOException;
import java.nio.file.Path;
import tools.jackson.databind.node.ObjectNode;

/** Runs {@code deploy/image/StaticApiServer.java} with the pods of a node. */
final class ApiServerProcess implements AutoCloseable {
    private final BenchmarkNode node;
    private final Process server;
    private long resourceVersion = 1;

    ApiServerProcess(BenchmarkNode node) throws IOException {
        this.node = node;
        Path directory = node.directory();
        new PlainNode(directory).bootId("benchmark");
        server = new ProcessBuilder(
                        ImageJvm.JAVA,
                        Repository.path("deploy/image/StaticApiServer.java").toString(),
                        directory + "/pods.json",
                        directory + "/kubeconfig")
                .redirectErrorStream(true)
                .start();
        assertEquals("ready", server.inputReader().readLine());
    }

    /** Flags for an agent that uses this server and a state file, as in the chart. */
    String flags(Path stateFile) {
        return String.join(" ", node.flags())
                        .replaceFirst("--pods.file=\\S+", "--kube.config=" + node.directory() + "/kubeconfig")
                + " --kube.node-name=node --state.file=" + stateFile;
    }

    /** Sends a watch event, and returns its length. */
    int send(String type, ObjectNode pod) throws IOException {
        pod.withObjectProperty("metadata").put("resourceVersion", Long.toString(++resourceVersion));
        String event = "{\"type\":\"" + type + "\",\"object\":" + pod + "}\n";
        server.outputWriter().write(event);
        server.outputWriter().flush();
        return event.length();
    }

    static void awaitNames(RunningJar jar) throws IOException, InterruptedException {
        while (!jar.get("/metrics?name%5B%5D=kubepods_pod_threads").contains("namespace=\"shop\"")) {
            Thread.sleep(50);
        }
    }

    @Override
    public void close() {
        server.destroy();
    }
}
