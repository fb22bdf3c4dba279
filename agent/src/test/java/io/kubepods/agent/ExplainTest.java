package io.kubepods.agent;

import static io.kubepods.PlainNode.containerPath;
import static io.kubepods.PlainNode.podPath;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.PlainNode;
import io.kubepods.agent.cli.Commands;
import io.kubepods.agent.support.ConfigBuilder;
import io.kubepods.agent.support.Fixtures;
import io.kubepods.agent.support.LocalHttp;
import io.kubepods.agent.support.SleeplessLauncher;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * {@code explain} for one pod, from the node's files and from a running agent.
 */
@Tag("runs-once")
class ExplainTest {
    private static final Path NODE = Fixtures.node("worked-examples");

    @TempDir
    private Path directory;

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream errors = new ByteArrayOutputStream();

    private int run(String... arguments) {
        out.reset();
        errors.reset();
        return Commands.run(
                new SleeplessLauncher(),
                arguments,
                Map.of(),
                new PrintStream(out, true, UTF_8),
                new PrintStream(errors, true, UTF_8));
    }

    private int explain(String pod, Path pods, String... more) {
        String[] arguments = {
            "explain",
            pod,
            "--path.cgroupfs=" + NODE.resolve("sys/fs/cgroup"),
            "--path.procfs=" + NODE.resolve("proc"),
            "--path.kmsg=" + NODE.resolve("kmsg"),
            "--pods.file=" + pods
        };
        return run(Stream.of(arguments, more).flatMap(Stream::of).toArray(String[]::new));
    }

    private String byTheFiles(String pod, Path pods, String... more) {
        assertEquals(0, explain(pod, pods, more), () -> errors.toString(UTF_8));
        return out.toString(UTF_8);
    }

    /** A pod with CPU 100m to 200m and memory 128Mi to 170Mi, on a node with 8 GiB. */
    @Test
    void orderApi() {
        assertEquals("""
                Pod shop/order-api: running

                No problem found.

                Not checked: CPU throttling (not watched long enough); waits for CPU, memory and I/O (the kernel has no pressure files);
                             growth of memory (not watched long enough); open files (the agent sees no process of the pod); the pod's
                             Events (kubectl kubepods explain reads them).

                Burstable, because container api has a CPU request of 100m, but a limit of 200m.
                If the node runs short of memory, it is number 1 of 4 to be evicted.

                Pod 3f755886-27c0-4060-a42d-a8f54273eea4
                  FILE              ASKED                  EXPECTED                  KERNEL SAYS   VERDICT
                  cpu.max           limits.cpu 200m        20000 100000              20000 100000  as asked
                  cpu.weight        requests.cpu 100m      4                         4             as asked
                  memory.max        limits.memory 170Mi    178257920                 178257920     as asked
                  memory.high       requests.memory 128Mi  max or 4096 to 178257920  max           as asked
                  memory.low        requests.memory 128Mi  0 or 134217728            0             as asked
                  memory.min        requests.memory 128Mi  0 or 134217728            0             as asked
                  memory.swap.max   -                      max                       max           as asked
                  memory.oom.group  -                      0                         0             as asked

                Container api
                  FILE              ASKED                  EXPECTED                  KERNEL SAYS   VERDICT
                  cpu.max           limits.cpu 200m        20000 100000              20000 100000  as asked
                  cpu.weight        requests.cpu 100m      4 or 17                   17            as asked
                  memory.max        limits.memory 170Mi    178257920                 178257920     as asked
                  memory.high       requests.memory 128Mi  max or 4096 to 178257920  max           as asked
                  memory.low        requests.memory 128Mi  0 or 134217728            0             as asked
                  memory.min        requests.memory 128Mi  0 or 134217728            0             as asked
                  memory.swap.max   -                      0 or max                  0             as asked
                  memory.oom.group  -                      1                         1             as asked
                  oom_score_adj     requests.memory 128Mi  985 to 1000               985           as asked
                  oom_score_adj 985: 1000 - 1000 * 134217728 / 8589934592 = 985, from the memory request and the node's memory.
                  When the node is out of memory: killed as number 1 of 6.
                """, byTheFiles("shop/order-api", NODE.resolve("pods.json"), "-o", "wide"));
    }

    @Test
    void theCollectorIsGuaranteedUntilItsSidecarSaysNothingOfCpu() {
        String whole = byTheFiles("observability/collector", NODE.resolve("pods.json"), "-o", "wide");
        assertTrue(
                whole.contains(
                        "\nGuaranteed, because every container has CPU and memory limits, and requests that equal them.\n"),
                whole);
        assertTrue(whole.contains("oom_score_adj -997: the pod is Guaranteed."), whole);
        assertFalse(
                byTheFiles("collector-without-cpu", NODE.resolve("pods.json")).contains("Note:"), "a hint about style");
        String dropped = byTheFiles("collector-without-cpu", NODE.resolve("pods.json"), "-o", "wide");
        assertTrue(dropped.contains("\nBurstable, because container proxy has no CPU limit.\n"), dropped);
        assertTrue(dropped.contains("Note: Container proxy: without this container"), dropped);
        assertTrue(dropped.contains("oom_score_adj 875: 1000 - 1000 * 1073741824 / 8589934592 = 875"), dropped);
    }

    @Test
    void whatAResizeLeftBehind() {
        String text = byTheFiles("shop/resized", NODE.resolve("pods.json"));
        assertTrue(
                text.lines()
                        .anyMatch(line ->
                                line.matches("  memory.max +limits.memory 1536Mi +1610612736 +183500800 +DRIFT")),
                text);
        assertEquals(1, text.lines().filter(line -> line.endsWith("DRIFT")).count(), text);
        assertFalse(text.contains("as asked"), text);
    }

    /** A container that was removed has left 64 MiB in a memory volume. The pod's limit is 128 MiB. */
    @Test
    void filesOfAnEarlierContainer() throws IOException {
        String uid = "00000000-0000-4000-8000-000000000001";
        String id = "c".repeat(64);
        PlainNode node = PlainNode.withKubepods(directory.resolve("node"));
        Files.writeString(node.procfs.resolve("meminfo"), "MemTotal: 8388608 kB\n");
        node.add(uid, id);
        node.write(podPath(uid), "memory.max", "134217728\n");
        node.write(podPath(uid), "memory.stat", "shmem 68157440\n");
        node.write(containerPath(uid, id), "memory.stat", "shmem 1048576\n");
        Path pods = Files.writeString(directory.resolve("pods.json"), """
                {"kind": "List", "items": [{"apiVersion": "v1", "kind": "Pod",
                 "metadata": {"namespace": "shop", "name": "cache-0", "uid": "%s"},
                 "spec": {"resources": {"limits": {"memory": "128Mi"}}, "containers": [{"name": "cache"}]},
                 "status": {"containerStatuses": [{"name": "cache", "containerID": "containerd://%s"}]}}]}
                """.formatted(uid, id));
        assertEquals(
                0,
                run(
                        "explain",
                        "cache-0",
                        "--path.cgroupfs=" + node.cgroupfs,
                        "--path.procfs=" + node.procfs,
                        "--pods.file=" + pods),
                () -> errors.toString(UTF_8));
        String text = out.toString(UTF_8);
        assertTrue(text.contains("""
 Old files take 64Mi of the pod's memory limit of 128Mi
   Evidence   Earlier containers wrote them to memory volumes, which a restart does not empty.
   Fix        Delete them. If it needs that much, raise spec.resources.limits.memory from 128Mi to 256Mi. The value is an
              estimate, so look again afterwards.
 """), text);
    }

    @Test
    void quantitiesThatTheApiWouldRefuse() throws IOException {
        Path pods = directory.resolve("pods.json");
        Files.writeString(
                pods,
                Files.readString(NODE.resolve("pods.json"))
                        .replace("\"memory\": \"170Mi\"", "\"memory\": \"170MB\"")
                        .replace("\"cpu\": \"200m\"", "\"cpu\": \"-200m\""));
        String text = byTheFiles("shop/order-api", pods);
        assertTrue(
                text.contains("Container api's limits.memory is 170MB, which the API server would reject. Write it"
                        + " like 128Mi or 1Gi.\n"),
                text);
        assertTrue(
                text.contains("Container api's limits.cpu is -200m, which the API server would reject. Write it"
                        + " like 250m or 2.\n"),
                text);
        text = byTheFiles("shop/order-api", pods, "-o", "wide");
        assertTrue(text.lines().anyMatch(line -> line.matches("  memory.max +- +- +178257920 +not compared")), text);
    }

    @Test
    void theBeginningOfANameIsEnoughWhereItIsThatOfOne() throws IOException {
        String whole = byTheFiles("shop/order-api", NODE.resolve("pods.json"));
        assertEquals(whole, byTheFiles("shop/order", NODE.resolve("pods.json")));
        assertEquals(whole, byTheFiles("order", NODE.resolve("pods.json")));
        assertTrue(
                byTheFiles("observability/collector", NODE.resolve("pods.json")).contains("collector: running"),
                "the whole name is meant before another's beginning");
        Path pods = directory.resolve("pods.json");
        Files.writeString(
                pods,
                Files.readString(NODE.resolve("pods.json"))
                        .replace("\"order-api\"", "\"api-1\"")
                        .replace("\"resized\"", "\"api-2\""));
        assertEquals(1, explain("shop/api", pods));
        assertTrue(
                errors.toString(UTF_8)
                        .matches("kubepods-exporter: There are 2 pods shop/api on this node; name one of them:"
                                + " shop/api-[12], shop/api-[12]\\.\n"),
                errors.toString(UTF_8));
    }

    @Test
    void namesThatAreNotHere() {
        for (String[] each : new String[][] {
            {"shop/order-ap", "There is no pod shop/order-ap on this node; did you mean shop/order-api?"},
            {
                "shop/order-api/ap",
                "There is no container ap of shop/order-api on this node; did you mean shop/order-api/api?"
            },
            {"far/away", "There is no pod far/away on this node."},
            {"a/b/c/d", "There is no pod a/b/c/d on this node."},
        }) {
            assertEquals(1, explain(each[0], NODE.resolve("pods.json")));
            assertEquals("kubepods-exporter: " + each[1] + "\n", errors.toString(UTF_8));
        }
    }

    @Test
    void theRunningAgentSaysTheSame() throws Exception {
        try (Agent agent = Agent.start(Fixtures.config(NODE))) {
            String address = "--web.listen-address=127.0.0.1:" + agent.address().getPort();
            assertEquals(0, run("explain", "shop/order-api", address), () -> errors.toString(UTF_8));
            String asked = out.toString(UTF_8);
            String notChecked = "(?s)Not checked: .*"; // the agent may have watched long enough
            assertEquals(
                    byTheFiles("shop/order-api", NODE.resolve("pods.json")).replaceFirst(notChecked, ""),
                    asked.replaceFirst(notChecked, ""));
            assertEquals(0, run("explain", "shop/order-api/api", "-o", "json", address));
            JsonNode json = new ObjectMapper().readTree(out.toString(UTF_8));
            assertEquals(
                    "985: ",
                    json.path("containers")
                            .get(0)
                            .path("oomScoreAdj")
                            .asString("")
                            .substring(0, 5));
            assertEquals(1, run("explain", "shop/order-ap", address));
            assertEquals(
                    "kubepods-exporter: There is no pod shop/order-ap on this node; did you mean shop/order-api?\n",
                    errors.toString(UTF_8));
            for (Object[] each : new Object[][] {
                {"?pod=shop/order-api", 200},
                {"?pod=shop/order-ap", 404},
                {"", 400},
                {"?pod=a&pod=b", 400},
            }) {
                HttpResponse<String> response = LocalHttp.get(agent, "/api/v1/explain" + each[0]);
                assertEquals(each[1], response.statusCode(), response::toString);
                assertEquals(
                        List.of("application/json"), response.headers().allValues("content-type"), response::toString);
            }
        }
    }

    @Test
    void nobodyAnswers() throws Exception {
        try (Socket silent = new Socket()) {
            silent.bind(new InetSocketAddress(
                    InetAddress.getLoopbackAddress(), 0)); // the port is reserved, but no server listens
            String address = "127.0.0.1:" + silent.getLocalPort();
            assertEquals(1, run("explain", "shop/order-api", "--web.listen-address=" + address));
            assertEquals(
                    "kubepods-exporter: No agent answers on " + address
                            + ": Connection refused. Check that it runs, and that --web.listen-address is the same as the agent's.\n",
                    errors.toString(UTF_8));
            errors.reset();
            assertEquals(1, run("advise", "--web.listen-address=" + address));
            String message = errors.toString(UTF_8);
            assertTrue(message.contains("No agent answers"), message);
        }
    }

    @Test
    void anAgentThatDoesNotAnswerStrangers() throws Exception {
        Path file = Files.writeString(
                directory.resolve("web.yml"),
                "basic_auth_users:\n  a: $2y$04$abcdefghijklmnopqrstuu2r9OfJnfCsdneAXAGHnS4UpFFP8WIrW\n");
        try (Agent agent = Agent.start(new ConfigBuilder(Fixtures.node("worked-examples"))
                .podsFile()
                .access(file, false)
                .build())) {
            String address = "127.0.0.1:" + agent.address().getPort();

            assertEquals(1, run("explain", "shop/order-api", "--web.listen-address=" + address));
            assertEquals(
                    "kubepods-exporter: The agent on " + address
                            + " refuses the request: authentication is required; set --agent-password-file.\n",
                    errors.toString(UTF_8));
        }
    }
}
