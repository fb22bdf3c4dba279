package io.kubepods.agent.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.kubepods.Diagnosed;
import io.kubepods.SimulatedNode;
import io.kubepods.agent.kubernetes.pods.ApiPods;
import io.kubepods.agent.metrics.exposition.Families;
import io.kubepods.agent.metrics.exposition.Family;
import io.kubepods.agent.support.Exposition;
import io.kubepods.model.kubelet.Pod;
import io.kubepods.model.kubelet.PodResources;
import io.kubepods.model.kubelet.PodSource;
import io.kubepods.model.kubelet.PodSpec;
import io.kubepods.model.kubelet.Workload;
import io.kubepods.sampler.NodeSampler;
import io.kubepods.sampler.Status;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

class AgentMetricsTest {
    @TempDir
    private Path directory;

    @Test
    void whatIsCountedIsNotCollected() throws IOException {
        NodeSampler sampler = Diagnosed.node(directory).sampler(PodSource.NONE);
        AtomicLong count = new AtomicLong();
        List<Family<Status>> more = new Families<Status>()
                .add("kubepods_agent_test_errors_total", _ -> count.get())
                .help("help")
                .toList();
        try (AgentMetrics metrics = new AgentMetrics(sampler, "1", "", more, Profile.FULL)) {
            collectGarbage();
            count.set(3);
            assertEquals(List.of("kubepods_agent_test_errors_total 3.0"), series(metrics, "kubepods_agent_test"));
            assertEquals(1, series(metrics, "process_cpu_seconds_total").size());
            assertEquals(List.of(), series(metrics, "process_cpu_seconds_total 0.0"));
        }
    }

    /** Micrometer logs a warning for each duplicate metric. */
    @Test
    void nothingIsRegisteredTwice() throws IOException {
        NodeSampler sampler = Diagnosed.node(directory).sampler(PodSource.NONE);
        Logger logger = (Logger) LoggerFactory.getLogger("io.micrometer");
        ListAppender<ILoggingEvent> said = new ListAppender<>();
        said.start();
        logger.addAppender(said);
        try (AgentMetrics metrics = new AgentMetrics(sampler, "1", "", List.of(), Profile.FULL)) {
            List<String> names = names(metrics);
            assertEquals(names, names(metrics));
            assertEquals(names.stream().distinct().toList(), names);
            assertEquals(
                    List.of(),
                    said.list.stream()
                            .filter(event -> event.getLevel().isGreaterOrEqual(Level.WARN))
                            .map(ILoggingEvent::getFormattedMessage)
                            .toList());
        } finally {
            logger.detachAppender(said);
        }
    }

    @Test
    void podsInAnotherPlaceThanTheirQosClassHasAreCounted() throws IOException {
        String uid = "00000000-0000-0000-0000-000000000001";
        SimulatedNode node = Diagnosed.nodeWithKubepods(directory);
        node.add(uid, "1".repeat(64));
        Pod.Info info = new Pod.Info(
                "Guaranteed", "", false, null, PodResources.NONE, PodSpec.NONE, false, Workload.NONE, Map.of());
        PodSource pods = ApiPods.only(new Pod(uid, "shop", "cart-0", Map.of(), info));
        NodeSampler sampler = node.sampler(pods);
        try (AgentMetrics metrics = new AgentMetrics(sampler, "1", "", List.of(), Profile.FULL)) {
            sampler.tick();
            assertEquals(
                    List.of("kubepods_agent_pods_qos_mismatched 1.0"),
                    series(metrics, "kubepods_agent_pods_qos_mismatched"));
        }
    }

    private static List<String> names(AgentMetrics metrics) throws IOException {
        return series(metrics, "").stream()
                .map(line -> line.substring(0, line.lastIndexOf(' ')))
                .toList();
    }

    private static List<String> series(AgentMetrics metrics, String prefix) throws IOException {
        return Exposition.text(metrics)
                .lines()
                .filter(line -> !line.startsWith("#") && line.startsWith(prefix))
                .toList();
    }

    /** Returns after a garbage collection has cleared all unreferenced objects. */
    private static void collectGarbage() {
        WeakReference<Object> garbage = new WeakReference<>(new Object());
        while (garbage.get() != null) {
            System.gc();
        }
        assertNull(garbage.get());
    }
}
