package io.kubepods.agent.support;

import io.kubepods.agent.cli.Config;
import io.kubepods.agent.kubernetes.kube.TestApiServer;
import io.kubepods.agent.kubernetes.pods.PodWatcher.KubeletAccess;
import io.kubepods.agent.metrics.MetricSettings;
import io.kubepods.agent.server.http.ListenAddress;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Settings of an agent for a node in plain files. By default it has no pods and no state file, and listens on a free local port. */
public final class ConfigBuilder {
    private final Path root;
    private Config.@Nullable PodsList pods;
    private Config.@Nullable Kube kube;
    private Config.Web web = new Config.Web(ListenAddress.parse("127.0.0.1:0"), "/metrics", null, false);
    private Duration interval = Duration.ofSeconds(1);
    private @Nullable Path stateFile;
    private boolean demo;
    private MetricSettings metrics = MetricSettings.DEFAULT;

    /** @param root has sys/fs/cgroup and proc, and may have kmsg */
    public ConfigBuilder(Path root) {
        this.root = root;
    }

    /** Takes the pods from the node's pods file. */
    public ConfigBuilder podsFile() {
        pods = new Config.PodsList(Fixtures.podsFile(root), "");
        return this;
    }

    /** Takes the pods of worker-1 from this server, and sends Events. Ticks often, because the test waits for both. */
    public ConfigBuilder kube(TestApiServer server, Duration syncTimeout) {
        return kube(new Config.Kube(server.inCluster(), "worker-1", KubeletAccess.NONE, syncTimeout, true))
                .interval(Duration.ofMillis(200));
    }

    public ConfigBuilder kube(Config.Kube value) {
        kube = value;
        return this;
    }

    public ConfigBuilder access(@Nullable Path webConfig, boolean kubernetesAuth) {
        return web(new Config.Web(web.listenAddress(), web.telemetryPath(), webConfig, kubernetesAuth));
    }

    public ConfigBuilder web(Config.Web value) {
        web = value;
        return this;
    }

    public ConfigBuilder interval(Duration value) {
        interval = value;
        return this;
    }

    public ConfigBuilder stateFile(Path value) {
        stateFile = value;
        return this;
    }

    public ConfigBuilder demo() {
        demo = true;
        return this;
    }

    public ConfigBuilder metrics(MetricSettings value) {
        metrics = value;
        return this;
    }

    public Config build() {
        Path cgroupfs = root.resolve("sys/fs/cgroup");
        return new Config(
                cgroupfs,
                root.resolve("proc"),
                root.resolve("kmsg"),
                pods,
                kube,
                web,
                interval,
                stateFile,
                demo,
                metrics);
    }
}
