package io.kubepods.agent.support;

import io.kubepods.InMemory;
import io.kubepods.NodeArchive;
import io.kubepods.PlainNode;
import io.kubepods.Repository;
import io.kubepods.agent.cli.Config;
import io.kubepods.agent.kubernetes.pods.PodsFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** The fixture nodes. Each is a {@link NodeArchive} that is unpacked once for all tests of a JVM, so tests must not change its files. */
public final class Fixtures {
    private static final Path ARCHIVES = Repository.path("agent/src/test/nodes");
    private static final Map<String, Path> UNPACKED = new ConcurrentHashMap<>();

    private Fixtures() {}

    public static List<Path> nodes() throws IOException {
        try (Stream<Path> files = Files.list(ARCHIVES)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(file -> file.endsWith(".txt"))
                    .sorted()
                    .map(file -> node(file.replace(".txt", "")))
                    .toList();
        }
    }

    /** Returns the node's root directory, which has the node's name. */
    public static Path node(String name) {
        return UNPACKED.computeIfAbsent(name, Fixtures::unpack);
    }

    private static Path unpack(String name) {
        try {
            Path directory = InMemory.directory();
            Runtime.getRuntime().addShutdownHook(new Thread(() -> PlainNode.deleteTree(directory)));
            NodeArchive.unpack(ARCHIVES.resolve(name + ".txt"), directory.resolve(name));
            return directory.resolve(name);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The file with an expected output for the node, such as metrics.prom. */
    public static Path golden(Path node, String output) {
        return ARCHIVES.resolve(node.getFileName() + "." + output);
    }

    public static Path podsFile(Path node) {
        Path yaml = node.resolve("pods.yaml");
        return Files.exists(yaml) ? yaml : node.resolve("pods.json");
    }

    public static PodsFile pods(Path node) throws IOException {
        return new PodsFile(podsFile(node), "", Set.of());
    }

    public static Config config(Path node) {
        return new ConfigBuilder(node).podsFile().build();
    }

    public static Config demoConfig() {
        return new ConfigBuilder(Path.of("/")).demo().build();
    }
}
