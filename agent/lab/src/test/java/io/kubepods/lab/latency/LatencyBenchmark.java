package io.kubepods.lab.latency;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kubepods.Repository;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares the agent's estimate, warning and recommended limit with the delays that a client of real servers sees. It records new runs for
 * {@code -Dlatency.seed}, or continues their file in {@code target}. With {@code -Dlatency.runs=FILE}, it only judges the runs of that file.
 * {@code -Dlatency.ticks} lists the ticks to judge them with, in milliseconds.
 *
 * <p>docs/benchmarks.md has the results for the seed 31. Its 42 runs have bursts, sparse requests and steady load, periods of 20 to 100 ms, and limits
 * of containers and of pods. The figures for the fix are from the seed 21.
 *
 * <p>{@link #overloads} has 48 more runs, of servers near the end of their capacity.
 */
class LatencyBenchmark {
    private static final long SEED = Long.getLong("latency.seed", 1);
    private static final Duration TICK = Duration.ofSeconds(1);
    private static final int CPUS = Runtime.getRuntime().availableProcessors();
    private static final int LIMITS = 3;

    private static final double CURED = 0.05;
    private static final double UNHURT = 0.1;
    private static final double HURT = 0.2;

    /** The limits lie between these multiples of the average usage. */
    private record Shape(String name, double lowest, double highest) {}

    private static final List<Shape> SHAPES = List.of(
            new Shape("fan-out", 1.3, 8),
            new Shape("reports", 1.3, 8),
            new Shape("rare-bursts", 3, 40),
            new Shape("steady", 1.01, 1.2),
            new Shape("large", 1.2, 6),
            new Shape("sparse", 2, 25),
            new Shape("small", 1.05, 2));

    private static final List<String> SERVERS = List.of("go", "node", "jvm", "gunicorn", "nginx");
    private static final List<String> LEVELS = List.of("both", "container", "both", "pod");
    private static final List<Long> PERIODS =
            List.of(100_000L, 100_000L, 100_000L, 100_000L, 50_000L, 100_000L, 100_000L, 100_000L, 20_000L);

    private static final List<String> WITH_ONE_THREAD = List.of("node", "go-1", "gunicorn-1", "nginx-1");
    private static final List<String> WITH_MORE_THREADS = List.of("go", "gunicorn", "nginx", "jvm");

    /** The runs of {@link #overloads} with one title: each server gets each shape of load. */
    private record Group(String title, List<String> servers, long limitMillis, List<String> shapes) {}

    private static final List<Group> GROUPS = List.of(
            new Group(
                    "one thread, limit 1",
                    WITH_ONE_THREAD,
                    1_000,
                    List.of("load-60", "load-80", "load-90", "load-110", "load-130")),
            new Group("one thread, limit 1, batch client", WITH_ONE_THREAD, 1_000, List.of("batch-2")),
            new Group(
                    "one thread, limit 1, neighbour",
                    WITH_ONE_THREAD,
                    1_000,
                    List.of("load-60+neighbour", "load-110+neighbour")),
            new Group(
                    "more threads, limit 1, neighbour",
                    WITH_MORE_THREADS,
                    1_000,
                    List.of("load-80+neighbour", "load-90+neighbour")),
            new Group("one thread, limit 2", WITH_ONE_THREAD.subList(0, 2), 2_000, List.of("load-130")),
            new Group(
                    "more threads, limit 2", WITH_MORE_THREADS.subList(0, 3), 2_000, List.of("load-160", "load-240")));

    @TempDir
    Path directory;

    private final Path file = Path.of("target/latency-" + SEED + ".jsonl");

    @Test
    @Timeout(value = 3, unit = TimeUnit.HOURS)
    void delays() throws Exception {
        String given = System.getProperty("latency.runs");
        List<Run> runs = given == null ? recordAll() : Run.read(Path.of(given));
        for (String millis :
                System.getProperty("latency.ticks", "1000,100,2000,10000").split(",", -1)) {
            score(runs, Duration.ofMillis(Long.parseLong(millis)));
        }
        if (given == null) {
            cure(runs.stream().filter(run -> run.delay() >= UNHURT).toList());
        }
    }

    /** A server counts as overloaded by its median wait, because random arrivals make some requests wait at any load. */
    @Test
    @Timeout(value = 1, unit = TimeUnit.HOURS)
    void overloads() throws Exception {
        long seed = 100 * SEED;
        for (Group group : GROUPS) {
            List<Judgement> judged = new ArrayList<>();
            for (String server : group.servers) {
                for (String shape : group.shapes) {
                    Run.Setup setup = new Run.Setup(server, shape, seed++, CPUS, "both", 100_000);
                    judged.add(judgeOverload(withLimit(setup, group.limitMillis)));
                }
            }
            System.out.println(group.title);
            printAlerts(
                    "for a median wait from 200 ms", judged, each -> each.run().medianWait() >= HURT);
            printAlerts(
                    "for a median wait under 100 ms", judged, each -> each.run().medianWait() < UNHURT);
        }
    }

    private Judgement judgeOverload(Run run) throws IOException {
        Judgement agent = Judgement.of(run, TICK, directory);
        System.out.printf(
                Locale.ROOT,
                "%-64s median wait %6.3f s, use %5.1f %%, delayed %5.1f %%, agent %5.1f %% %s%n",
                run,
                run.medianWait(),
                100 * run.use(),
                100 * run.delayedShare(),
                100 * agent.delayedShare(),
                agent.alerts().values().stream()
                        .map(each -> (each.alert() + " " + each.cause()).strip())
                        .collect(Collectors.joining(", ")));
        return agent;
    }

    /** Each shape runs twice. */
    private List<Run> recordAll() throws Exception {
        List<Run> runs = new ArrayList<>();
        Random random = new Random(SEED);
        for (int i = 0; i < 2 * SHAPES.size(); i++) {
            Shape shape = turn(SHAPES, i);
            Run.Setup setup = new Run.Setup(
                    turn(SERVERS, i), shape.name, 100 * SEED + i, CPUS, turn(LEVELS, i), turn(PERIODS, i));
            String limits = IntStream.range(0, LIMITS)
                    .mapToDouble(step -> shape.lowest
                            * Math.pow(shape.highest / shape.lowest, (step + random.nextDouble()) / LIMITS))
                    .mapToObj(factor -> String.format(Locale.ROOT, "%.3fx", factor))
                    .collect(Collectors.joining(","));
            if (recorded(setup).size() < LIMITS) {
                record(setup, "none," + limits);
            }
            runs.addAll(recorded(setup).subList(0, LIMITS));
        }
        return runs;
    }

    private static <T> T turn(List<T> all, int turn) {
        return all.get(turn % all.size());
    }

    private List<Run> recorded(Run.Setup setup) throws IOException {
        return Files.exists(file)
                ? Run.read(file).stream()
                        .filter(run -> run.setup().equals(setup))
                        .toList()
                : List.of();
    }

    private void record(Run.Setup setup, String limits) throws Exception {
        List<String> command =
                List.of(Repository.path("agent/lab/latency/record").toString(), setup.with(limits));
        Process recorder = new ProcessBuilder(command)
                .redirectOutput(Redirect.appendTo(file.toFile()))
                .redirectError(Redirect.INHERIT)
                .start();
        assertEquals(0, recorder.waitFor(), command::toString);
    }

    private void score(List<Run> runs, Duration tick) throws IOException {
        List<Judgement> judged = new ArrayList<>();
        for (Run run : runs) {
            Judgement agent = Judgement.of(run, tick, directory);
            judged.add(agent);
            if (tick.equals(TICK)) {
                System.out.printf(
                        Locale.ROOT,
                        "%-56s client %6.3f s, agent %6.3f s, delayed %5.1f %%, agent %5.1f %%, advice %5dm %s%n",
                        run,
                        run.delay(),
                        agent.estimate(),
                        100 * run.delayedShare(),
                        100 * agent.delayedShare(),
                        agent.advisedMillis(),
                        agent.warns() ? "warning" : "");
            }
        }
        print("Tick of " + tick.toMillis() + " ms", judged);
    }

    private static void print(String title, List<Judgement> judged) {
        System.out.printf(
                "%s: within a factor of two %s, warned from 200 ms %s, warned under 100 ms %s%n",
                title,
                share(judged, each -> each.run().delay() >= UNHURT, Judgement::isWithinFactorOfTwo),
                share(judged, each -> each.run().delay() >= HURT, Judgement::warns),
                share(judged, each -> each.run().delay() < UNHURT, Judgement::hasWarned));
        printAlerts(judged);
        printDelayedShares(judged);
    }

    private static void printDelayedShares(List<Judgement> judged) {
        System.out.printf(
                Locale.ROOT,
                "Delayed time: off by %.2f points on average in %d runs, within a factor of two %s, above 0 without a delay %s%n",
                judged.stream()
                        .mapToDouble(each ->
                                100 * Math.abs(each.delayedShare() - each.run().delayedShare()))
                        .average()
                        .orElseThrow(),
                judged.size(),
                share(judged, each -> each.run().delayedShare() > 0, Judgement::isShareWithinFactorOfTwo),
                share(judged, each -> each.run().delayedShare() == 0, each -> each.delayedShare() > 0));
    }

    /** Compares the agent with two rules that need none. */
    static void printAlerts(List<Judgement> judged) {
        printAlerts("from 200 ms", judged, each -> each.run().delay() >= HURT);
        printAlerts("under 100 ms", judged, each -> each.run().delay() < UNHURT);
        System.out.println(
                "Alerts with only the right cause: " + share(judged, Judgement::hasAlert, Judgement::hasRightCause));
    }

    private static void printAlerts(String delays, List<Judgement> judged, Predicate<Judgement> among) {
        System.out.printf(
                "Alerts %s: the agent %s, a ratio of 25 %% %s, the kubelet's pressure of 5 %% %s%n",
                delays,
                share(judged, among, Judgement::hasAlert),
                share(judged, among, each -> each.run().exceedsUsualRatio()),
                share(judged, among, each -> each.run().exceedsKubeletPressure()));
    }

    static String share(List<Judgement> all, Predicate<Judgement> among, Predicate<Judgement> counted) {
        return all.stream().filter(among.and(counted)).count() + " of "
                + all.stream().filter(among).count();
    }

    private void cure(List<Run> delayed) throws Exception {
        int atOnce = 0;
        int cured = 0;
        for (Run run : delayed) {
            Run first = withAdvice(run);
            Run second = first.delay() < CURED ? first : withAdvice(first);
            atOnce += first.delay() < CURED ? 1 : 0;
            cured += second.delay() < CURED ? 1 : 0;
            System.out.printf(
                    Locale.ROOT,
                    "%-56s %6.3f s, at %5dm %6.3f s, at %5dm %6.3f s%n",
                    run,
                    run.delay(),
                    first.limitMillis(),
                    first.delay(),
                    second.limitMillis(),
                    second.delay());
        }
        System.out.printf("Below 50 ms: %d of %d after one step, %d after two%n", atOnce, delayed.size(), cured);
    }

    private Run withAdvice(Run run) throws Exception {
        return withLimit(run.setup(), Judgement.of(run, TICK, directory).advisedMillis());
    }

    private Run withLimit(Run.Setup setup, long millis) throws Exception {
        if (find(setup, millis).isEmpty()) {
            record(setup, millis + "m");
        }
        return find(setup, millis).orElseThrow();
    }

    private Optional<Run> find(Run.Setup setup, long millis) throws IOException {
        return recorded(setup).stream()
                .filter(run -> run.limitMillis() == millis)
                .findFirst();
    }
}
