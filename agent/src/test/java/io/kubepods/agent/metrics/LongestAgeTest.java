package io.kubepods.agent.metrics;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.kubepods.Diagnosed;
import io.kubepods.Effort;
import io.kubepods.Seed;
import io.kubepods.SimulatedNode;
import io.kubepods.agent.support.Exposition;
import io.kubepods.agent.support.Exposition.Sample;
import io.kubepods.agent.support.Fixtures;
import io.kubepods.linux.kernel.Inotify;
import io.kubepods.linux.kernel.KernelFiles;
import io.kubepods.measure.readers.Extra;
import io.kubepods.sampler.NodeSampler;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Changes random files without any sign: inotify reports nothing, and the parents' counters stay. After the longest age of the manual, a running
 * agent must agree with one that has just started and so reads everything.
 */
class LongestAgeTest {
    private static final int ROUNDS = Effort.of(1, 4);

    /** Files that identify a process, a disk or a running cgroup. */
    private static final Pattern IDENTITY =
            Pattern.compile(".*/(cgroup\\.procs|cgroup\\.events|stat|status|partitions)");

    private static final Pattern NUMBER = Pattern.compile("(?<=^|[ =\n])\\d{1,15}(?=[ \n])|^max");

    /** Families that depend on what an agent has seen earlier. */
    private static final Pattern HISTORY = Pattern.compile(
            ".*(last_seen|_drift|_problem|_alert|recommend|working_set_max|unreclaimable_max|cpu_throttle_|contention|container_cpu_stalled|_ooms_|_oom_(kills|incidents|events|last)|node_info).*");

    private final Random random = Seed.random(LongestAgeTest.class);
    private final Set<String> seen = new TreeSet<>();
    private final Map<String, String> changed = new HashMap<>();

    @SuppressWarnings("NullAway.Init") // each row has its own node
    private SimulatedNode node;

    @ParameterizedTest
    @CsvSource({
        "kubeadm, .*, 300",
        "crio-crun, .*(?<!cpu.max), 300", // counters continue if the quota moves to the other level
        "gvisor, .*, 300",
        "kind, .*, 300",
        "driver-mismatch, .*, 300",
        "kubeadm, .*/(limits|oom_score_adj|net/.*), 60",
        "kubeadm, .*/(io.stat|memory.stat|memory.current|meminfo|net/dev), 1"
    })
    @Tag("long")
    void noValueIsOlder(String name, String files, int longestAgeSeconds) throws IOException {
        node = Diagnosed.node(Fixtures.node(name));
        node.clock.setNanos(random.nextLong());
        node.clock.setTime(Instant.parse("2030-01-01T00:00:00Z")); // long after the ends in the fixtures
        Inotify watches = Objects.requireNonNull(Inotify.open().watches());
        try (NodeSampler running = start()) {
            running.settings().watch(watches);
            Map<String, Double> before = scrape(running);
            for (int round = 0; round < ROUNDS; round++) {
                run(running, 1 + random.nextInt(60));
                for (String file : seen) {
                    if (file.matches(files) && !IDENTITY.matcher(file).matches() && random.nextInt(2) == 0) {
                        raiseNumbers(file);
                    }
                }
                run(running, longestAgeSeconds);
                try (NodeSampler started = start()) {
                    Map<String, Double> expected = scrape(started);
                    Map<String, Double> actual = scrape(running);
                    if (longestAgeSeconds
                            == 1) { // it includes memory.stat of sleeping sandboxes, which may be five minutes old
                        Stream.of(expected, actual)
                                .forEach(all ->
                                        all.keySet().removeIf(series -> series.contains("_unattributed_memory_")));
                    }
                    assertEquals("", differences(expected, actual));
                }
            }
            assertNotEquals(before, scrape(running));
        } finally {
            watches.close();
        }
    }

    /** Scrapes skip the adjustment while the score is the same. */
    @Test
    @Tag("long") // noValueIsOlder is shorter
    void aNewOomScoreAdjustmentShowsWithinAMinute() throws IOException {
        node = Diagnosed.node(Fixtures.node("kubeadm"));
        String series =
                "kubepods_container_oom_score_adj{container=cart, namespace=shop, pod=cart-7d9c6b84f-qk4tz, workload=cart-7d9c6b84f-qk4tz, workload_kind=Pod}";
        try (NodeSampler running = start()) {
            for (int adjustment = 1; adjustment <= 5; adjustment++) {
                sampleEverySecond(running, 130);
                for (String file : seen) {
                    if (file.endsWith("/oom_score_adj")) {
                        changed.put(file, adjustment + "\n");
                    }
                }
                sampleEverySecond(running, 60);
                assertEquals(adjustment, scrape(running).getOrDefault(series, Double.NaN));
            }
        }
    }

    private void sampleEverySecond(NodeSampler sampler, int seconds) {
        for (int i = 0; i < seconds; i++) {
            node.clock.advanceSeconds(1);
            sampler.tick();
            sampler.sample(EnumSet.of(Extra.PROCESSES), model -> model);
        }
    }

    private NodeSampler start() throws IOException {
        UnaryOperator<KernelFiles> files = real -> (file, offset, into) -> {
            String text = changed.get(file.toString());
            if (text == null) {
                int length = real.read(file, offset, into);
                if (length > 0) {
                    seen.add(file.toString());
                }
                return length;
            }
            byte[] rest = text.substring((int) offset).getBytes(UTF_8);
            System.arraycopy(rest, 0, into, 0, rest.length);
            return rest.length;
        };
        return node.samplerBuilder().files(files).build(Fixtures.pods(node.root));
    }

    private void raiseNumbers(String file) throws IOException {
        String text = changed.getOrDefault(file, Files.readString(Path.of(file)));
        changed.put(
                file,
                NUMBER.matcher(text)
                        .replaceAll(number -> number.group().equals("max")
                                ? text.equals("max\n") ? "1048576" : "max"
                                : Long.toString(Long.parseLong(number.group()) + rise(text, number.start()))));
    }

    /** The kernel counts each major fault in pgfault too. */
    private int rise(String text, int position) {
        return text.startsWith("pgfault ", position - "pgfault ".length()) ? 4 : 1 + random.nextInt(3);
    }

    /** Ticks, with scrapes at random times. */
    private void run(NodeSampler sampler, int seconds) {
        for (int i = 0; i < seconds; i++) {
            node.clock.advanceSeconds(1);
            sampler.tick();
            switch (random.nextInt(30)) {
                case 0 -> sampler.sample(EnumSet.complementOf(EnumSet.of(Extra.CONNECTIONS)), model -> model);
                case 1 -> sampler.sample(Extra.OF_DIAGNOSIS, model -> model);
                default -> {}
            }
        }
    }

    private static Map<String, Double> scrape(NodeSampler sampler) throws IOException {
        return Exposition.scrape(new NodeMetrics(Diagnosed.of(sampler)), new CadvisorMetrics(sampler)).stream()
                .filter(each -> !HISTORY.matcher(each.name()).matches())
                .collect(Collectors.toMap(each -> each.name() + each.labels(), Sample::value));
    }

    private static String differences(Map<String, Double> expected, Map<String, Double> actual) {
        return Stream.concat(expected.keySet().stream(), actual.keySet().stream())
                .distinct()
                .filter(series -> !Objects.equals(expected.get(series), actual.get(series)))
                .map(series -> "\n" + series + " is " + actual.get(series) + ", not " + expected.get(series))
                .sorted()
                .collect(Collectors.joining());
    }
}
