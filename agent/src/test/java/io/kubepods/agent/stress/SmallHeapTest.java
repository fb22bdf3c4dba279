package io.kubepods.agent.stress;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.Diagnosed;
import io.kubepods.agent.Agent;
import io.kubepods.agent.Sources;
import io.kubepods.agent.cli.Config;
import io.kubepods.agent.kubernetes.pods.PodsFile;
import io.kubepods.agent.logging.Logging;
import io.kubepods.agent.metrics.CadvisorMetrics;
import io.kubepods.agent.metrics.NodeMetrics;
import io.kubepods.agent.metrics.exposition.Format;
import io.kubepods.agent.metrics.exposition.MetricSource;
import io.kubepods.agent.server.http.GzipBody;
import io.kubepods.agent.support.BenchmarkNode;
import io.kubepods.agent.support.Fixtures;
import io.kubepods.measure.node.NodeModel;
import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.event.Level;

/** Runs the agent with a smaller heap than in the image. */
@Tag("stress")
class SmallHeapTest {
    private static final String HEAP = "-Xmx36m";
    private static final int PODS = 250;
    private static final int TOO_MANY_PODS = 600;
    private static final int PODS_OF_ALL_NODES = 3_500;
    private static final int GENERATIONS = 100;
    private static final int PODS_OF_A_GENERATION = 10;
    private static final int GENERATIONS_OF_A_SCRAPE = 34;

    @TempDir
    Path directory;

    /**
     * An old generation of 32 MiB is enough for 250 pods with a sandbox and three containers each, while a thousand pods are replaced and all formats are served.
     */
    @Test
    void carries250PodsWhileAThousandAreReplaced() throws Exception {
        try (BenchmarkNode node = new BenchmarkNode(directory.resolve("node"), PODS)) {
            Process agent = agent(HEAP, Churn.class, node.directory())
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            try (BufferedReader said = agent.inputReader(UTF_8);
                    BufferedWriter told = agent.outputWriter(UTF_8)) {
                for (int generation = 0; generation < GENERATIONS; generation++) {
                    for (int i = 0; i < PODS_OF_A_GENERATION; i++) {
                        node.makeAnew((generation * PODS_OF_A_GENERATION + i) % PODS);
                    }
                    boolean isServed = generation % GENERATIONS_OF_A_SCRAPE == 0 || generation + 1 == GENERATIONS;
                    if (isServed) {
                        node.writePods();
                    }
                    told.write(isServed ? "serve\n" : "tick\n");
                    told.flush();
                    assertEquals(isServed ? 3 * PODS + " containers, 0 unnamed" : "ticked", said.readLine());
                }
            } finally {
                agent.destroy();
            }
        }
    }

    /** The heap is too small for these pods. An agent that left out no container would run out of memory again and again. */
    @Test
    void leavesOutWhatItHasNoRoomFor() throws Exception {
        try (BenchmarkNode node = BenchmarkNode.withVolumes(directory.resolve("node"), TOO_MANY_PODS)) {
            List<String> said = run(HEAP, Crowd.class, node.directory());
            assertEquals("%d pods, all containers are shown or left out".formatted(TOO_MANY_PODS), last(said));
            assertEquals(
                    1,
                    said.stream().filter(line -> line.contains("Increase -Xmx")).count(),
                    () -> "" + said);
        }
    }

    /** The pods of all nodes, with large fields that the agent does not need. The agent keeps ticking meanwhile. */
    @Test
    void readsAPodsFileLargerThanTheHeap() throws Exception {
        Path json = directory.resolve("pods.json");
        Path yaml = directory.resolve("pods.yaml");
        try (BufferedWriter inJson = Files.newBufferedWriter(json);
                BufferedWriter inYaml = Files.newBufferedWriter(yaml)) {
            inJson.write("{\"kind\":\"List\",\"apiVersion\":\"v1\",\"items\":[");
            inYaml.write("kind: List\napiVersion: v1\nitems:\n");
            for (int pod = 0; pod < PODS_OF_ALL_NODES; pod++) {
                String item = """
                    {"kind":"Pod","apiVersion":"v1","metadata":{"name":"p%1$d","namespace":"shop","uid":"u%1$d",
                     "annotations":{"of-others":"%2$s"}},"spec":{"nodeName":"n%3$d"}}
                    """.formatted(pod, "x".repeat(10_000), pod % 100);
                inJson.write((pod == 0 ? "" : ",") + item);
                inYaml.write("- " + item);
            }
            inJson.write("]}");
        }
        assertTrue(Files.size(json) > 35_000_000);
        assertEquals("35 pods, 0 errors", last(run(HEAP, Names.class, json)));
        assertEquals("35 pods, 0 errors", last(run(HEAP, Names.class, yaml)));
    }

    /** The agent keeps the previous pods if a file does not fit. */
    @Test
    void refusesAPodsFileThatWouldFillTheHeap() throws Exception {
        Path largeObject = directory.resolve("large-object.yaml");
        try (BufferedWriter text = Files.newBufferedWriter(largeObject)) {
            text.write("kind: Pod\nmetadata:\n  name: \"");
            for (int i = 0; i < PODS_OF_ALL_NODES; i++) {
                text.write("x".repeat(10_000));
            }
            text.write("\"\n");
        }
        Path manyPods = directory.resolve("many-pods.yaml");
        try (BufferedWriter text = Files.newBufferedWriter(manyPods)) {
            text.write("kind: List\nitems:\n");
            for (int pod = 0; pod < 100_000; pod++) {
                text.write("- {kind: Pod, metadata: {name: p%1$d, namespace: shop, uid: u%1$d}}\n".formatted(pod));
            }
        }
        assertEquals("1 pods, 1 errors", last(run(HEAP, Names.class, largeObject)));
        assertEquals("1 pods, 1 errors", last(run(HEAP, Names.class, manyPods)));
    }

    private static String last(List<String> said) {
        return said.getLast();
    }

    private static List<String> run(String heap, Class<?> main, Path node) throws Exception {
        Process process = agent(heap, main, node).redirectErrorStream(true).start();
        List<String> said = new String(process.getInputStream().readAllBytes(), UTF_8)
                .lines()
                .toList();
        assertEquals(0, process.waitFor(), () -> "" + said);
        return said;
    }

    private static ProcessBuilder agent(String heap, Class<?> main, Path node) {
        return new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                heap,
                "-Xmn4m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-XX:+ExitOnOutOfMemoryError",
                "-cp",
                System.getProperty("java.class.path"),
                main.getName(),
                node.toString());
    }

    /** Runs in the small heap. Executes the commands of its input and confirms each. */
    static final class Churn {
        private Churn() {}

        public static void main(String[] arguments) throws Exception {
            PrintStream answers = System.out;
            System.setOut(System.err); // the log goes there
            Config config = Fixtures.config(Path.of(arguments[0]));
            BufferedReader told = new BufferedReader(new InputStreamReader(System.in, UTF_8));
            try (Sources running = Agent.open(config)) {
                NodeMetrics metrics = new NodeMetrics(Diagnosed.of(running.sampler()));
                CadvisorMetrics cadvisor = new CadvisorMetrics(running.sampler());
                for (String what = told.readLine(); what != null; what = told.readLine()) {
                    running.tick();
                    if (what.equals("serve")) {
                        serve(metrics, cadvisor);
                        int unnamed = running.sampler().sample(NodeModel::unnamed);
                        int shown = running.sampler()
                                .sample(model -> model.shownContainers().size());
                        answers.println(shown + " containers, " + unnamed + " unnamed");
                    } else {
                        answers.println("ticked");
                    }
                }
            }
        }
    }

    /** Serves the same node several times. */
    static final class Crowd {
        private Crowd() {}

        public static void main(String[] arguments) throws Exception {
            Logging.configure(Level.WARN, Logging.Format.LOGFMT);
            Config config = Fixtures.config(Path.of(arguments[0]));
            try (Sources running = Agent.open(config)) {
                NodeMetrics metrics = new NodeMetrics(Diagnosed.of(running.sampler()));
                CadvisorMetrics cadvisor = new CadvisorMetrics(running.sampler());
                for (int scrape = 0; scrape < 3; scrape++) {
                    running.tick();
                    serve(metrics, cadvisor);
                }
                int pods = running.sampler().sample(model -> model.shownPods().size());
                int shown = running.sampler()
                        .sample(model -> model.shownContainers().size()
                                + model.shownSandboxes().size());
                int leftOut = running.sampler().status().containersLeftOut();
                System.out.printf(
                        "%d pods, %s%n",
                        pods,
                        shown > 0 && leftOut > 0 && shown + leftOut == 4 * pods
                                ? "all containers are shown or left out"
                                : shown + " containers shown and " + leftOut + " left out");
            }
        }
    }

    /** Replaces a small pods file by a large one. */
    static final class Names {
        private Names() {}

        public static void main(String[] arguments) throws Exception {
            Path small = Path.of(arguments[0].replaceFirst("\\.\\w+$", ".small$0"));
            Files.writeString(
                    small,
                    "{\"kind\": \"Pod\", \"metadata\": {\"name\": \"a\", \"namespace\": \"b\", \"uid\": \"c\"}}");
            PodsFile pods = new PodsFile(small, arguments[0].contains("many") ? "" : "n7", Set.of());
            Files.move(Path.of(arguments[0]), small, StandardCopyOption.REPLACE_EXISTING);
            pods.refresh();
            System.out.println(pods.all().size() + " pods, " + pods.errors() + " errors");
        }
    }

    /** Drops the output, because the server stores it outside the heap. */
    private static void serve(MetricSource... sources) throws IOException {
        for (Format format : Format.values()) {
            for (MetricSource metrics : sources) {
                try (GzipBody body = new GzipBody(OutputStream.nullOutputStream(), Integer.MAX_VALUE)) {
                    format.write(metrics, body);
                }
            }
        }
    }
}
