package io.kubepods.lab.latency;

import static io.kubepods.lab.latency.LatencyBenchmark.share;

import io.fabric8.kubernetes.api.model.Quantity;
import io.kubepods.diagnosis.alert.AlertLabels;
import io.kubepods.lab.latency.ModelServer.Case;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tries the agent's delays and recommendations on models of servers with many CPUs. The system properties are {@code latency.seed}, {@code
 * latency.cpus} (16), and {@code latency.loads} with names from {@code model-loads.h}.
 *
 * <p>docs/benchmarks.md has the main results. These are the others, for the seed 31.
 *
 * <p>Limits. Each of eleven models gets three limits that are too low. The false alerts were for delays of 61 to 80 ms. Five runs were always at their
 * limit, and had no estimate. The ideal limit is the lowest one that delays no request by 50 ms. In 24 of 33 runs, the recommendation was 0.5 to 2.5
 * times that limit. The others were usually too low, because one recommendation raises a limit only so far. With 64 CPUs, we tried only one model.
 * Delays of 85 and 350 ms were estimated as 79 and 337 ms.
 *
 * <p>Neighbours. Seven of the models run beside a neighbour, and the agent watches each run in a loop of 15 minutes. In most runs, the neighbour is a
 * batch worker that requests 8 cores. In 14 of the 63 runs, it is another server. In 14 others, the waiting model has a harmless CPU limit.
 *
 * <ul>
 *   <li>All 34 delays of 300 ms or more got an alert.
 *   <li>12 runs had a harmless limit and a delay of 300 ms or more. In two of them, the agent also blamed the limit.
 *   <li>The alert recommended a limit for the worker in 26 of 31 runs. It never recommended one for the server, in ten runs. If the worker's burst is
 *       short, the agent does not identify it, and recommends a higher request for the waiting pod.
 *   <li>No fix slowed a server by more than 100 ms. If the neighbour was a server, it became at most 85 ms slower. The CPU requests of all these runs
 *       rose from 313 to 328 cores in total.
 *   <li>The model of an event loop can get a false alert, because its many short waits add up.
 * </ul>
 *
 * <p>Rare bursts. In some runs, the burst is the server's own work, and its CPU limit delays it. In the others, a neighbour fills all CPUs for 0.6 or 2
 * s. Each run is replayed in a loop of two hours. Every 1, 2 or 5 minutes, all 12 delays by a limit and all 6 by a neighbour got an alert. Every 10
 * minutes, 3 of 4 by a limit and 0 of 2 by a neighbour did.
 *
 * <p>On Linux 7.3, a CPU request may protect a pod less. The event loop requested 400m, beside a busy neighbour. It waited 120 ms on Linux 6.12, but 786
 * ms in one run on 7.3-rc7.
 */
class ModelLatencyBenchmark {
    private static final long SEED = Long.getLong("latency.seed", 1);
    private static final int CPUS = Integer.getInteger("latency.cpus", 16);
    private static final Duration TICK = Duration.ofSeconds(1);

    private static final String WITH_NEIGHBOURS = "web,collector,fan-out,sidecar,event-loop,thumbnails,consumer";
    private static final String WITH_LIMITS = WITH_NEIGHBOURS + ",many-queries,spikes,compaction,scraped";

    private static final String WITH_RARE_BURSTS = "rare-rush,rare-report,steady";

    /** A limit is enough if it delays no request by this many seconds. */
    private static final double CURED = 0.05;

    private static final double WARNING = 0.15;

    /** The search for the limit that is enough ends at this factor. */
    private static final double PRECISION = 1.2;

    private static final List<Case> NEIGHBOURS = List.of(
            new Case(0, 100, 1_000),
            new Case(0, 100, 400),
            new Case(0, 250, 150),
            new Case(0, 400, 2_000),
            new Case(0, 2_000, 1_000),
            new Case(0, 100, 1_000).withServingRequest(8_000),
            new Case(0, 100, 3_000).withServingRequest(1_000));

    /** The last of each list should be harmless. */
    private static final List<Case> RARE_LIMITS = List.of(Case.limit(400), Case.limit(1_000), Case.limit(3_000));

    private static final List<Case> RARE_NEIGHBOURS =
            List.of(new Case(0, 50, 600), new Case(0, 100, 2_000), new Case(0, 2_000, 1_500));

    /** One for each CPU of this machine. */
    private static final BlockingQueue<ModelGuest> GUESTS = Stream.generate(() -> new ModelGuest(CPUS))
            .limit(Runtime.getRuntime().availableProcessors())
            .collect(Collectors.toCollection(LinkedBlockingQueue::new));

    @TempDir
    Path directory;

    @AfterAll
    static void stopGuests() throws IOException {
        for (ModelGuest guest : GUESTS) {
            guest.close();
        }
    }

    /** @param cured the run after the steps of advice; the same run if none was needed */
    private record Trial(Judgement agent, long enoughMillis, Run cured) {
        double factor() {
            return (double) agent.advisedMillis() / enoughMillis;
        }

        double neighbourSlowerBy() {
            return cured.neighbourLatency() - agent.run().neighbourLatency();
        }
    }

    private interface Experiment {
        List<Trial> run(ModelServer server) throws IOException;
    }

    @Test
    @Timeout(value = 3, unit = TimeUnit.HOURS)
    void limits() throws Exception {
        List<Trial> all = onEach(WITH_LIMITS, 0, this::limits);
        List<Judgement> judged = all.stream().map(Trial::agent).toList();
        List<Trial> raised =
                all.stream().filter(each -> each.agent.run().delay() >= CURED).toList();
        List<Trial> warned =
                all.stream().filter(each -> each.agent.run().delay() >= WARNING).toList();
        print(
                "limit is 0.5 to 2.5 times what is enough",
                count(raised, each -> each.factor() >= 0.5 && each.factor() <= 2.5));
        print("limit is above four times", count(raised, each -> each.factor() > 4));
        print("two steps bring the delay below 150 ms", count(warned, each -> each.cured.delay() < WARNING));
        print(
                "estimate is within a factor of two",
                share(judged, each -> each.run().delay() >= 0.1, Judgement::isWithinFactorOfTwo));
        LatencyBenchmark.printAlerts(judged);
        print("throttling counted as contention", share(judged, _ -> true, each -> each.contentionEstimate() > 0));
    }

    @Test
    @Timeout(value = 3, unit = TimeUnit.HOURS)
    void neighbours() throws Exception {
        List<Trial> all = onEach(WITH_NEIGHBOURS, 0, this::neighbours);
        List<Judgement> judged = all.stream().map(Trial::agent).toList();
        List<Trial> alerted = all.stream().filter(each -> each.agent.hasAlert()).toList();
        print("alerted from 300 ms", share(judged, each -> each.run().delay() >= 0.3, Judgement::hasAlert));
        print("alerted under 100 ms", share(judged, each -> each.run().delay() < 0.1, Judgement::hasAlert));
        List<Trial> besideServers = alerted.stream()
                .filter(each -> each.cured.servingRequestMillis() > 0)
                .toList();
        print(
                "a worker gets a limit",
                share(
                        judged,
                        each -> each.hasAlert() && each.run().servingRequestMillis() == 0,
                        ModelLatencyBenchmark::limitsNeighbour));
        print("a server gets a limit", count(besideServers, each -> limitsNeighbour(each.agent)));
        print(
                "the waiting server is 100 ms slower afterwards",
                count(alerted, each -> each.cured.delay() > each.agent.run().delay() + 0.1));
        print(
                "the busy server is 100 ms slower afterwards",
                count(besideServers, each -> each.neighbourSlowerBy() > 0.1));
        print(
                "a harmless limit is blamed",
                share(
                        judged,
                        each -> each.run().limitMillis() > 0 && each.run().delay() >= 0.3,
                        Judgement::blamesLimit));
        print("warned from 300 ms", share(judged, each -> each.run().delay() >= 0.3, Judgement::warns));
        print("warned under 100 ms", share(judged, each -> each.run().delay() < 0.1, Judgement::hasWarned));
        print(
                "estimate is within a factor of two",
                share(
                        judged,
                        each -> each.run().delay() >= 0.1 && each.run().delay() <= 2,
                        Judgement::isWithinFactorOfTwo));
        print(
                "following the alert halves the delay",
                count(alerted, each -> each.cured.delay() <= each.agent.run().delay() / 2));
        print(
                "requested cores before and after following the alert",
                requestedCores(alerted, each -> each.agent.run()) + " and " + requestedCores(alerted, Trial::cured));
        LatencyBenchmark.printAlerts(judged);
    }

    /** The sum of all runs, with both pods of each. */
    private static double requestedCores(List<Trial> trials, Function<Trial, Run> which) {
        return trials.stream()
                        .map(which)
                        .mapToLong(run -> run.requestMillis() + run.neighbourRequestMillis())
                        .sum()
                / 1e3;
    }

    @ParameterizedTest
    @ValueSource(ints = {60, 120, 300, 600})
    @Timeout(value = 3, unit = TimeUnit.HOURS)
    void rareBursts(int everySeconds) throws Exception {
        List<Trial> all = onEach(WITH_RARE_BURSTS, everySeconds, this::rareBursts);
        for (boolean hasNeighbour : List.of(false, true)) {
            System.out.println("Every " + everySeconds + " s, " + (hasNeighbour ? "a neighbour" : "a limit") + ":");
            LatencyBenchmark.printAlerts(all.stream()
                    .map(Trial::agent)
                    .filter(each -> each.run().hasNeighbour() == hasNeighbour)
                    .toList());
        }
    }

    private List<Trial> rareBursts(ModelServer server) throws IOException {
        List<Trial> trials = new ArrayList<>();
        for (Case each : server.load.equals("steady") ? RARE_NEIGHBOURS : RARE_LIMITS) {
            Run run = server.run(each);
            trials.add(new Trial(Judgement.of(run, TICK, directory), 0, run));
        }
        return trials;
    }

    /** Tries three limits between the average use and what is enough. */
    private List<Trial> limits(ModelServer server) throws IOException {
        double lowest = Math.max(50, 1.05 * server.usedMillis());
        long enough = enough(server, lowest);
        List<Case> cases = DoubleStream.of(0, 0.4, 0.8)
                .mapToObj(part -> Case.limit(10 * Math.round(lowest * Math.pow(enough / lowest, part) / 10)))
                .toList();
        List<Trial> trials = new ArrayList<>();
        for (Case each : cases) {
            Run run = server.run(each);
            Judgement agent = Judgement.of(run, TICK, directory);
            Run cured = run.delay() < WARNING ? run : withAdvice(server, agent);
            cured = cured.delay() < WARNING ? cured : withAdvice(server, Judgement.of(cured, TICK, directory));
            trials.add(new Trial(agent, enough, cured));
        }
        return trials;
    }

    private static long enough(ModelServer server, double lowest) throws IOException {
        double tooLow = lowest;
        long enough = 1_000L * Math.min(CPUS, 16);
        while (enough > PRECISION * tooLow) {
            long middle = Math.round(Math.sqrt(tooLow * enough));
            if (server.run(Case.limit(middle)).delay() < CURED) {
                enough = middle;
            } else {
                tooLow = middle;
            }
        }
        return enough;
    }

    private List<Trial> neighbours(ModelServer server) throws IOException {
        List<Trial> trials = new ArrayList<>();
        long limit = harmlessLimit(server);
        List<Case> cases = new ArrayList<>(NEIGHBOURS);
        cases.addAll(List.of(new Case(limit, 100, 1_000), new Case(limit, 200, 1_600)));
        for (Case each : cases) {
            Run run = server.run(each);
            Judgement agent = Judgement.of(run, TICK, directory);
            trials.add(new Trial(agent, 0, agent.hasAlert() ? afterAlert(server, agent) : run));
        }
        return trials;
    }

    /** Returns a low limit that delays no request by 100 ms without a neighbour. */
    private static long harmlessLimit(ModelServer server) throws IOException {
        long limit = 1_000;
        while (limit < 1.5 * server.usedMillis()
                || server.run(Case.limit(limit)).delay() >= 0.1) {
            limit *= 2;
        }
        return limit;
    }

    /** Each workload does what its own alert says. */
    private static Run afterAlert(ModelServer server, Judgement agent) throws IOException {
        Case before = Case.of(agent.run());
        Case raised =
                agent.asking("web", "requests.cpu").isPresent() ? before.withAdvice(agent.advisedMillis()) : before;
        Case limited = agent.asking("batch", "limits.cpu")
                .map(each -> raised.withNeighbourLimit(millis(each)))
                .orElse(raised);
        return server.run(agent.asking("batch", "requests.cpu")
                .map(each -> limited.withServingRequest(millis(each)))
                .orElse(limited));
    }

    private static boolean limitsNeighbour(Judgement agent) {
        return agent.asking("batch", "limits.cpu").isPresent();
    }

    private static long millis(AlertLabels alert) {
        return new Quantity(alert.recommended())
                .getNumericalAmount()
                .movePointRight(3)
                .longValue();
    }

    private static Run withAdvice(ModelServer server, Judgement agent) throws IOException {
        return server.run(Case.of(agent.run()).withAdvice(agent.advisedMillis()));
    }

    private static List<Trial> onEach(String loads, int everySeconds, Experiment experiment) throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(GUESTS.size());
        try {
            List<Future<List<Trial>>> results = Stream.of(
                            System.getProperty("latency.loads", loads).split(",", -1))
                    .<Callable<List<Trial>>>map(load -> () -> onFreeGuest(load, everySeconds, experiment))
                    .map(threads::submit)
                    .toList();
            List<Trial> all = new ArrayList<>();
            for (Future<List<Trial>> result : results) {
                result.get().forEach(ModelLatencyBenchmark::print);
                all.addAll(result.get());
            }
            return all;
        } finally {
            threads.shutdownNow();
        }
    }

    private static List<Trial> onFreeGuest(String load, int everySeconds, Experiment experiment)
            throws IOException, InterruptedException {
        ModelGuest guest = GUESTS.take();
        try {
            return experiment.run(new ModelServer(load, SEED, guest, everySeconds));
        } finally {
            GUESTS.add(guest);
        }
    }

    private static void print(Trial trial) {
        Judgement agent = trial.agent;
        System.out.printf(
                Locale.ROOT,
                "%-76s client %6.3f s, agent %6.3f s, advice %5dm, enough %5dm, then %6.3f s, neighbour %+.3f s %s%n",
                agent.run(),
                agent.run().delay(),
                agent.run().hasNeighbour() ? agent.contentionEstimate() : agent.estimate(),
                agent.advisedMillis(),
                trial.enoughMillis,
                trial.cured.delay(),
                trial.neighbourSlowerBy(),
                agent.alerts().values().stream()
                        .map(each -> each.alert() + " " + each.cause() + " " + each.recommended())
                        .toList());
    }

    private static void print(String what, String share) {
        System.out.println(CPUS + " CPUs, " + what + ": " + share);
    }

    private static String count(List<Trial> trials, Predicate<Trial> which) {
        return trials.stream().filter(which).count() + " of " + trials.size();
    }
}
