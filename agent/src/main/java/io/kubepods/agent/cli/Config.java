package io.kubepods.agent.cli;

import io.kubepods.agent.demo.DemoNode;
import io.kubepods.agent.kubernetes.kube.ApiServer;
import io.kubepods.agent.kubernetes.pods.PodWatcher.KubeletAccess;
import io.kubepods.agent.metrics.MetricSettings;
import io.kubepods.agent.server.http.ListenAddress;
import io.kubepods.agent.view.Routes;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** All settings, validated. {@link Options} describes them. An unused setting is null. */
public record Config(
        Path cgroupfs,
        Path procfs,
        Path kmsg,
        @Nullable PodsList podsFile,
        @Nullable Kube kube,
        Web web,
        Duration sampleInterval,
        @Nullable Path stateFile,
        boolean demo,
        MetricSettings metrics) {

    /** The name of this node in the API; "" if it is not known. */
    public String nodeName() {
        if (demo) {
            return DemoNode.NAME;
        }
        if (kube != null) {
            return kube.nodeName();
        }
        return podsFile != null ? podsFile.nodeName() : "";
    }

    public record Web(
            ListenAddress listenAddress,
            String telemetryPath,
            @Nullable Path configFile,
            boolean kubernetesAuth,
            boolean privateReports) {
        /** The same path as in the kubelet. */
        public static final String CADVISOR_PATH = "/metrics/cadvisor";

        public static final String LIVENESS_PATH = "/healthz";
        public static final String READINESS_PATH = "/readyz";

        public Web(
                ListenAddress listenAddress, String telemetryPath, @Nullable Path configFile, boolean kubernetesAuth) {
            this(listenAddress, telemetryPath, configFile, kubernetesAuth, /* privateReports= */ false);
        }

        /** True if the agent serves something else than its own metrics at this path. All of /api/ is reserved. */
        public static boolean isTaken(String path) {
            return Set.of(CADVISOR_PATH, LIVENESS_PATH, READINESS_PATH).contains(path)
                    || Routes.PAGES.contains(path)
                    || path.startsWith("/api/");
        }
    }

    /** The file of --pods.file, and this node's name in the API, which is "" if unknown. */
    public record PodsList(Path path, String nodeName) {}

    /**
     * The access to the API server. {@code kubelet} is for the kubelet's configuration, and {@code stats} for its
     * summary. {@code syncTimeout} is how long readiness waits for the first list of pods.
     */
    public record Kube(
            ApiServer server,
            String nodeName,
            KubeletAccess kubelet,
            Duration syncTimeout,
            boolean events,
            KubeletAccess stats) {
        public Kube(ApiServer server, String nodeName, KubeletAccess kubelet, Duration syncTimeout, boolean events) {
            this(server, nodeName, kubelet, syncTimeout, events, KubeletAccess.NONE);
        }
    }
}
