package io.kubepods.agent;

import static io.kubepods.PlainNode.id;
import static io.kubepods.PlainNode.uid;
import static io.kubepods.agent.support.LocalHttp.body;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fabric8.kubernetes.api.model.PodBuilder;
import io.kubepods.PlainNode;
import io.kubepods.agent.kubernetes.kube.TestApiServer;
import io.kubepods.agent.kubernetes.kube.Wait;
import io.kubepods.agent.support.ConfigBuilder;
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

    @Test
    void isCleanInEventsAndPagesAndUnchangedInJson(@TempDir Path directory) throws Exception {
        PlainNode node = PlainNode.withKubepods(directory.resolve("node"));
        node.add(uid(1), id(1));
        node.oomKills(uid(1), id(1), 0);
        Files.writeString(node.kmsg, "");
        try (TestApiServer server = new TestApiServer(Files.createDirectory(directory.resolve("serviceaccount")));
                Agent agent = Agent.start(
                        new ConfigBuilder(node.root).kube(server, Duration.ZERO).build())) {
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
            Wait.until("the name", () -> body(agent, "/metrics").contains("pod=\"api\""));
            Files.writeString(node.kmsg, KILL, StandardOpenOption.APPEND);
            node.oomKills(uid(1), id(1), 1);
            Wait.until("an event", () -> server.created().size() == 1);

            assertHas("killed the process a???z (pid 7)", server.created().getFirst());
            Wait.until("the page", () -> body(agent, "/pod?name=shop/api").contains("pid 7"));
            assertHas("killed the process a???z (pid 7)", body(agent, "/pod?name=shop/api"));
            assertHas("\"a\\u001B\\r" + (char) 0x202e + "z\"", body(agent, "/api/v1/oom"));
        }
    }

    private static void assertHas(String part, String text) {
        assertTrue(text.contains(part), text);
    }
}
