package io.kubepods.lab.prometheus;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kubepods.agent.support.Rules;
import io.kubepods.lab.Lab;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Lets a real Prometheus evaluate the recording rules over a week of hourly samples. */
record RecordedWeek(Path directory) {
    static final int WEEK = 7 * 86_400;
    static final long BEGIN = 1_767_225_600L;

    /** A negative value is absent. */
    static void sample(StringBuilder out, String series, double value, long time) {
        out.append(value < 0 ? "" : "kubepods_" + series + "} " + value + " " + time + "\n");
    }

    private static void run(String... command) throws IOException, InterruptedException {
        Lab.check(new ProcessBuilder(command));
    }

    RunningPrometheus withRules(CharSequence metrics) throws IOException, InterruptedException {
        return load(allRecorded(metrics));
    }

    /** Evaluates the rules three times, because some use the results of others. */
    String allRecorded(CharSequence metrics) throws IOException, InterruptedException {
        return recorded(metrics + recorded(metrics + recorded(metrics.toString())));
    }

    RunningPrometheus load(String metrics) throws IOException, InterruptedException {
        Path own = Files.createTempDirectory(directory, "prometheus");
        Path file = Files.writeString(own.resolve("week.txt"), metrics + "# EOF\n");
        run(
                "promtool",
                "tsdb",
                "create-blocks-from",
                "--max-block-duration=500h",
                "openmetrics",
                file.toString(),
                own + "/data");
        return new RunningPrometheus(
                own, "global: {}\n", "--storage.tsdb.retention.time=100y", "--query.lookback-delta=59m59s999ms");
    }

    private String recorded(String metrics) throws IOException, InterruptedException {
        StringBuilder out = new StringBuilder();
        try (RunningPrometheus prometheus = load(metrics)) {
            for (JsonNode rule : Rules.all(Rules.RECORDINGS)) {
                String name = rule.path("record").asString("");
                if (!name.startsWith("workload")) {
                    continue;
                }
                String range = "query_range?step=1h&start=" + BEGIN + "&end=" + (BEGIN + WEEK - 1);
                for (JsonNode series :
                        query(prometheus, range, rule.path("expr").asString())) {
                    String labels = series.path("metric")
                            .propertyStream()
                            .filter(label -> !label.getKey().equals("__name__"))
                            .map(label -> label.getKey() + "=" + label.getValue())
                            .collect(Collectors.joining(","));
                    series.path("values")
                            .forEach(at -> out.append(
                                    name + "{" + labels + "} " + at.get(1).asString() + " " + at.get(0) + "\n"));
                }
            }
        }
        return out.toString();
    }

    static JsonNode query(RunningPrometheus prometheus, String path, String expression)
            throws IOException, InterruptedException {
        prometheus.await("1", "vector(1)");
        JsonNode answer = new ObjectMapper()
                .readTree(prometheus.get(
                        "/api/v1/" + path + "&query=" + URLEncoder.encode(expression, StandardCharsets.UTF_8)));
        assertEquals("success", answer.path("status").asString(), answer::toString);
        return answer.at("/data/result");
    }
}
