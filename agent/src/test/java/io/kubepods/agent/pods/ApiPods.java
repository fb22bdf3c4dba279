package io.kubepods.agent.pods;

import io.kubepods.kubelet.Pod;
import io.kubepods.kubelet.PodSource;
import java.util.Set;
import java.util.function.LongSupplier;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** The agent's store of pods, for tests of other packages that play the API server. */
public final class ApiPods {
    private final PodStore store;

    public ApiPods(LongSupplier nanos) {
        store = new PodStore(nanos);
    }

    public static Pod read(String yaml) {
        return PodReader.read(YAMLMapper.shared().readTree(yaml), Set.of()).orElseThrow();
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

    public void expire() {
        store.expire();
    }
}
