package io.kubepods.agent.kubernetes.pods;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kubepods.measure.storage.DiskSpace;
import io.kubepods.model.kubelet.Pod;
import io.kubepods.model.kubelet.PodSource;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.time.Instant;
import java.util.Collection;
import java.util.Set;
import java.util.function.LongSupplier;
import tools.jackson.databind.JsonNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** The agent's store of pods, for tests of other packages that play the API server. */
public final class ApiPods {
    private final PodStore store;
    private final SummaryReader summaries;
    private boolean isConnected = true;

    public ApiPods(LongSupplier nanos) {
        store = new PodStore(nanos) {
            @Override
            public String problem() {
                return isConnected ? "" : "Cannot reach the API server.";
            }
        };
        summaries = new SummaryReader(store);
    }

    public static Pod read(String yaml) {
        return read(YAMLMapper.shared().readTree(yaml));
    }

    public static Pod read(JsonNode pod) {
        return PodReader.read(pod, Set.of("team")).orElseThrow();
    }

    /** Returns a source that has only this pod. */
    public static PodSource only(Pod pod) {
        PodStore store = new PodStore(() -> 0);
        store.put(pod);
        return store;
    }

    public PodSource source() {
        return store;
    }

    public void disconnect() {
        isConnected = false;
    }

    /** Lists all pods, as at the start and after an outage. */
    public void connect(Collection<Pod> all) {
        store.replaceAll(all);
        isConnected = true;
    }

    public void put(Pod pod) {
        store.put(pod);
    }

    public void remove(Pod pod) {
        store.remove(pod);
    }

    public void setKubelet(String version) {
        store.setNode(NodeStatusReader.status(
                YAMLMapper.shared().readTree("nodeInfo: {kubeletVersion: " + version + "}"), null));
    }

    /** @param config the kubelet's; a missing node if it is unknown */
    public void setNode(JsonNode status, JsonNode config) {
        int minor = NodeStatusReader.status(status, null).kubeletMinor();
        store.setNode(
                NodeStatusReader.status(status, config.isObject() ? KubeletConfigReader.read(config, minor) : null));
    }

    public DiskSpace readSummary(String summary, JsonNode nodeStatus, JsonNode config, Instant now) throws IOException {
        return summaries.read(
                new ByteArrayInputStream(summary.getBytes(UTF_8)), DiskThresholds.read(nodeStatus, config), now);
    }

    public void expire() {
        store.expire();
    }
}
