package io.kubepods.agent.support;

import io.kubepods.agent.cli.Config;
import io.kubepods.agent.http.ListenAddress;
import io.kubepods.agent.metrics.MetricSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** The fixture nodes. */
public final class Fixtures {
    private Fixtures() {}

    public static List<Path> nodes() throws IOException {
        try (Stream<Path> nodes = Files.list(Path.of("../core/src/test/resources/nodes"))) {
            return nodes.sorted().toList();
        }
    }

    public static Path podsFile(Path node) {
        Path yaml = node.resolve("pods.yaml");
        return Files.exists(yaml) ? yaml : node.resolve("pods.json");
    }

    public static Config config(Path node) {
        return new Config(
                node.resolve("sys/fs/cgroup"),
                node.resolve("proc"),
                node.resolve("kmsg"),
                new Config.PodsList(podsFile(node), ""),
                null,
                new Config.Web(ListenAddress.parse("127.0.0.1:0"), "/metrics", null, false),
                Duration.ofSeconds(1),
                null,
                false,
                MetricSettings.DEFAULT);
    }
}
