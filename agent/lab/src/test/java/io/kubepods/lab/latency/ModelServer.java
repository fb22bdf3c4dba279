package io.kubepods.lab.latency;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Locale;
import tools.jackson.databind.JsonNode;

/** The runs of one load of {@code agent/lab/latency/record-model}. It records those that its file in {@code target} lacks. */
final class ModelServer {
    final String load;
    private final long seed;
    private final ModelGuest guest;
    private final int everySeconds;
    private final Path file;

    /**
     * 0 stands for none. Only a case with a neighbour has a request.
     *
     * @param servingRequestMillis the request of a neighbour that is a server
     */
    record Case(
            long limitMillis,
            long requestMillis,
            long neighbourMillis,
            long neighbourLimitMillis,
            long servingRequestMillis) {
        Case(long limitMillis, long requestMillis, long neighbourMillis) {
            this(limitMillis, requestMillis, neighbourMillis, 0, 0);
        }

        static Case limit(long millis) {
            return new Case(millis, 0, 0);
        }

        static Case of(Run run) {
            return run.hasNeighbour()
                    ? new Case(
                            run.limitMillis(),
                            run.requestMillis(),
                            run.neighbourMillis(),
                            run.line().path("neighbour_limit_millis").asLong(0),
                            run.servingRequestMillis())
                    : limit(run.limitMillis());
        }

        Case withAdvice(long millis) {
            return neighbourMillis == 0
                    ? limit(millis)
                    : new Case(
                            limitMillis == 0 ? 0 : Math.max(limitMillis, millis),
                            millis,
                            neighbourMillis,
                            neighbourLimitMillis,
                            servingRequestMillis);
        }

        Case withNeighbourLimit(long millis) {
            return new Case(limitMillis, requestMillis, neighbourMillis, millis, servingRequestMillis);
        }

        Case withServingRequest(long millis) {
            return new Case(limitMillis, requestMillis, neighbourMillis, neighbourLimitMillis, millis);
        }
    }

    /** @param everySeconds the length of runs with a single burst; 0 for the usual runs */
    ModelServer(String load, long seed, ModelGuest guest, int everySeconds) {
        this.load = load;
        this.seed = seed;
        this.guest = guest;
        this.everySeconds = everySeconds;
        String suffix = everySeconds == 0 ? "" : "-" + everySeconds;
        file = Path.of("target/model-" + guest.cpus + "-" + seed + "-" + load + suffix + ".jsonl");
    }

    /** The average use without a limit and without a neighbour, in millicores. */
    double usedMillis() throws IOException {
        recorded();
        JsonNode rows = Run.lines(file).getFirst().get("counters");
        return rows.get(rows.size() - 1).get(0).asLong() / 100.0 / rows.size();
    }

    Run run(Case wanted) throws IOException {
        if (recorded().stream().map(Case::of).noneMatch(wanted::equals)) {
            record(wanted);
        }
        return recorded().stream()
                .filter(run -> Case.of(run).equals(wanted))
                .findFirst()
                .orElseThrow();
    }

    private List<Run> recorded() throws IOException {
        if (!Files.exists(file)) {
            record(Case.limit(0));
        }
        return Run.read(file);
    }

    private void record(Case wanted) throws IOException {
        String line = guest.record(String.format(
                Locale.ROOT,
                "%s,%d,limit=%d,request=%d,neighbour=%d,neighbour-limit=%d,serving-request=%d,every=%d",
                load,
                seed,
                wanted.limitMillis,
                wanted.requestMillis,
                wanted.neighbourMillis,
                wanted.neighbourLimitMillis,
                wanted.servingRequestMillis,
                everySeconds));
        Files.writeString(file, line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }
}
