package io.kubepods.agent;

import static io.kubepods.PlainNode.id;
import static io.kubepods.PlainNode.uid;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fabric8.kubernetes.api.model.PodBuilder;
import io.kubepods.PlainNode;
import io.kubepods.agent.cli.Config;
import io.kubepods.agent.http.ListenAddress;
import io.kubepods.agent.kube.TestApiServer;
import io.kubepods.agent.kube.Wait;
import io.kubepods.agent.metrics.MetricSettings;
import io.kubepods.agent.pods.PodWatcher;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The OOM kill of a process whose name has ESC, CR and U+202E. */
class ProcessNameTest {
    private static final String KILL =
            """
        3,100,5000000,-;%1$s invoked oom-killer: gfp_mask=0xcc0(GFP_KERNEL), order=0, oom_score_adj=0
        3,101,5000001,-;oom-kill:constraint=CONSTRAINT_MEMCG,nodemask=(null),cpuset=x,mems_allowed=0,oom_memcg=/%2$s,\
        task_memcg=/%2$s,task=%1$s,pid=7,uid=0
        3,102,5000002,-;Memory cgroup out of memory: Killed process 7 (%1$s) total-vm:33860kB, anon-rss:32384kB, \
        file-rss:1kB, shmem-rss:384kB, UID:7 pgtables:104kB oom_score_adj:-997
        """.formatted("a\\x1b\\x0d\\xe2\\x80\\xaez", PlainNode.containerPath(uid(1), id(1)));

    private final HttpClient client = HttpClient.newHttpClient();

    private String get(Agent agent, String path) throws IOException, InterruptedException {
        URI uri = URI.create("http://127.0.0.1:" + agent.address().getPort() + path);
        return client.send(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofString())
                .body();
    }

    @Test
    void isCleanInEventsAndPagesAndUnchangedInJson(@TempDir Path directory) throws Exception {
        PlainNode node = PlainNode.withKubepods(directory.resolve("node"));
        node.add(uid(1), id(1));
        node.oomKills(uid(1), id(1), 0);
        Path kmsg = Files.writeString(directory.resolve("kmsg"), "");
        try (TestApiServer server = new TestApiServer(Files.createDirectory(directory.resolve("serviceaccount")));
                Agent agent = Agent.start(config(node, kmsg, server))) {
            server.put(new PodBuilder()
                    .withNewMetadata()
                    .withUid(uid(1))
                    .withNamespace("shop")
                    .withName("api")
                    .endMetadata()
                    .withNewSpec()
                    .addNewContainer()
                    .withName("api")
                    .endContainer()
                    .endSpec()
                    .build());
            Wait.until("the name", () -> get(agent, "/metrics").contains("pod=\"api\""));
            Files.writeString(kmsg, KILL, StandardOpenOption.APPEND);
            node.oomKills(uid(1), id(1), 1);
            Wait.until("an event", () -> server.created().size() == 1);

            assertHas("killed the process a???z (pid 7)", server.created().get(0));
            Wait.until("the page", () -> get(agent, "/pod?name=shop/api").contains("pid 7"));
            assertHas("killed the process a???z (pid 7)", get(agent, "/pod?name=shop/api"));
            assertHas("\"a\\u001B\\r" + (char) 0x202e + "z\"", get(agent, "/api/v1/oom"));
        }
    }

    private static void assertHas(String part, String text) {
        assertTrue(text.contains(part), text);
    }

    private static Config config(PlainNode node, Path kmsg, TestApiServer server) throws IOException {
        return new Config(
                node.cgroupfs,
                node.procfs,
                kmsg,
                null,
                new Config.Kube(server.inCluster(), "worker-1", PodWatcher.KubeletAccess.NONE, Duration.ZERO, true),
                new Config.Web(ListenAddress.parse("127.0.0.1:0"), "/metrics", null, false),
                Duration.ofMillis(200),
                null,
                false,
                MetricSettings.DEFAULT);
    }
}
