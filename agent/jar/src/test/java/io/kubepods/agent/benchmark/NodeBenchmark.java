package io.kubepods.agent.benchmark;

import io.kubepods.agent.metrics.AllFamilies;
import io.kubepods.agent.metrics.exposition.Format;
import io.kubepods.agent.metrics.exposition.MetricGroup;
import io.kubepods.agent.support.BenchmarkNode;
import io.kubepods.agent.support.RunningJar;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Measures the packaged jar as the chart runs it, on a calm node and on one with {@link JobChurn}, and prints a table. All agents run at the
 * same time. The system properties:
 *
 * <ul>
 *   <li>{@code benchmark.minutes}, 15 by default. The first third is the warm-up.
 *   <li>{@code benchmark.pods}, 250 by default, and {@code benchmark.nodes}, {@code calm,churn} by default. {@code jvms} is a calm node with a JVM in each pod.
 *       {@code limited} is a calm node on which every container has a CPU limit, and few are throttled. {@code crowded} is the same, but five containers wait for CPUs.
 *   <li>{@code benchmark.other}: built checkouts of other versions, separated by commas. Each runs with the options of its own image.
 *   <li>{@code benchmark.formats=TEXT,PROTOBUF} runs one agent for each format, and {@code benchmark.profiles=lean,essential} one more for each
 *       profile and version.
 *   <li>{@code benchmark.jvm} adds JVM options, and {@code benchmark.awake=false} leaves out {@link AwakeCpus}.
 * </ul>
 *
 * <p>docs/benchmarks.md has the main results. With churn, the agent wrote 0.5 MiB of state to disk each minute.
 */
class NodeBenchmark {
    private static final int MINUTES = Integer.getInteger("benchmark.minutes", 15);
    private static final int SCRAPE_SECONDS = 15;

    @TempDir
    private Path temporary;

    private final List<MeasuredAgent> agents = new ArrayList<>();
    private final List<JobChurn> churns = new ArrayList<>();
    private final Deque<AutoCloseable> started = new ArrayDeque<>();

    private record Variant(String name, String command, Format format) {}

    @Test
    @Timeout(value = 7, unit = TimeUnit.DAYS)
    void whatItCosts() throws Exception {
        List<Variant> variants = variants();
        for (String kind : property("nodes", "calm,churn")) {
            startNode(kind, variants);
        }
        if (Boolean.parseBoolean(System.getProperty("benchmark.awake", "true"))) {
            closeLater(new AwakeCpus());
        }
        run();
        System.out.println(MeasuredAgent.HEADER);
        for (MeasuredAgent agent : agents) {
            System.out.println(agent.row());
        }
        churns.forEach(churn -> System.out.println("Bytes of watch events: " + churn.eventBytes));
        printGroups(agents.getFirst().jar);
    }

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable each : started) {
            each.close();
        }
    }

    private <T extends AutoCloseable> T closeLater(T resource) {
        started.push(resource);
        return resource;
    }

    private static List<String> property(String name, String otherwise) {
        String values = System.getProperty("benchmark." + name, otherwise);
        return values.isEmpty() ? List.of() : List.of(values.split(",", -1));
    }

    private List<Variant> variants() throws Exception {
        List<Variant> variants = new ArrayList<>();
        String command = ImageJvm.THIS.command(train(ImageJvm.THIS) + " " + System.getProperty("benchmark.jvm", ""));
        for (String format : property("formats", "TEXT")) {
            variants.add(new Variant(format, command, Format.valueOf(format)));
        }
        Format format = variants.getFirst().format;
        addProfiles(variants, "", command, format);
        for (String checkout : property("other", "")) {
            ImageJvm other = ImageJvm.of(Path.of(checkout));
            String ofOther = other.command(train(other));
            variants.add(new Variant(checkout, ofOther, format));
            addProfiles(variants, checkout + ", ", ofOther, format);
        }
        return variants;
    }

    private static void addProfiles(List<Variant> variants, String prefix, String command, Format format) {
        for (String profile : property("profiles", "")) {
            variants.add(new Variant(prefix + profile, command + " --metrics.profile=" + profile, format));
        }
    }

    /** The cache is on a disk, as in the image. */
    private String train(ImageJvm image) throws Exception {
        Path cache = Files.createTempFile("classes", ".aot");
        closeLater(() -> Files.deleteIfExists(cache));
        return image.train(cache);
    }

    private void startNode(String kind, List<Variant> variants) throws Exception {
        BenchmarkNode node =
                closeLater(new BenchmarkNode(temporary.resolve(kind), Integer.getInteger("benchmark.pods", 250)));
        if (kind.equals("jvms")) {
            node.addJvms();
        } else if (kind.equals("limited")) {
            node.limitAllQuietly();
        } else if (kind.equals("crowded")) {
            node.makeShortOfCpu();
        }
        RealisticPod.enlargeAll(node.directory().resolve("pods.json"));
        ApiServerProcess api = closeLater(new ApiServerProcess(node));
        if (kind.equals("churn")) {
            churns.add(new JobChurn(node, api));
        }
        for (Variant variant : variants) {
            agents.add(closeLater(
                    new MeasuredAgent(kind + ", " + variant.name, variant.command, variant.format, api, temporary)));
        }
    }

    private void run() throws Exception {
        long begin = System.nanoTime();
        for (int second = 0; second <= 60 * MINUTES; second++) {
            TimeUnit.NANOSECONDS.sleep(begin + TimeUnit.SECONDS.toNanos(second) - System.nanoTime());
            if (second % 60 == 0) {
                List<String> lines = new ArrayList<>();
                for (MeasuredAgent agent : agents) {
                    lines.add(agent.recordMinute());
                }
                System.out.println("Minute " + second / 60 + ". " + String.join("; ", lines));
            }
            for (JobChurn churn : churns) {
                churn.step(second);
            }
            for (int i = 0; i < agents.size(); i++) {
                // Spreads the scrapes over the interval, so that one agent does not warm the CPU's caches for another.
                agents.get(i).step(second, second % SCRAPE_SECONDS == i * SCRAPE_SECONDS / agents.size());
            }
        }
    }

    private static void printGroups(RunningJar jar) throws IOException {
        Map<String, MetricGroup> groups = new HashMap<>();
        Stream.concat(AllFamilies.ofTheNode(), AllFamilies.ofCadvisor())
                .filter(family -> family.group() != null)
                .forEach(family -> groups.put(family.name(), family.group()));
        for (String path : List.of("/metrics", "/metrics/cadvisor")) {
            List<String> families = jar.get(path)
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .map(line -> line.replaceFirst("(_bucket|_count|_sum)?[{ ].*", ""))
                    .toList();
            System.out.println(path + " has " + families.size() + " series: "
                    + Stream.of(MetricGroup.values())
                            .map(group -> group.label() + " "
                                    + families.stream()
                                            .filter(name -> groups.get(name) == group)
                                            .count())
                            .toList());
        }
    }
}
