package io.kubepods.lab.exam;

import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;

/** The pods and Events of each namespace as lines of text, which the troubles wait for. */
final class ClusterState {
    /** Only a trouble that never happens takes so long. */
    private static final Duration PATIENCE = Duration.ofMinutes(6);

    private final Map<String, Namespace> namespaces = new ConcurrentHashMap<>();

    ClusterState(ExamApi api, Recorder recorder) {
        Consumer<JsonNode> record = recorder::changed;
        api.follow("/api/v1/pods", record.andThen(change -> namespace(change).podChanged(change)));
        api.follow("/api/v1/events", record.andThen(change -> namespace(change).eventChanged(change.path("object"))));
    }

    private Namespace namespace(JsonNode change) {
        return namespace(change.at("/object/metadata/namespace").asString(""));
    }

    Namespace namespace(String name) {
        return namespaces.computeIfAbsent(name, _ -> new Namespace());
    }

    static final class Namespace {
        /** The status of each pod that was ever seen. */
        private final Map<String, String> pods = new TreeMap<>();

        private final Set<String> events = new LinkedHashSet<>();

        private synchronized void podChanged(JsonNode change) {
            boolean isDeleted = change.path("type").asString().equals("DELETED");
            String status = change.at("/object/status").toString().replace("\"", "");
            pods.put(change.at("/object/metadata/name").asString(""), isDeleted ? "deleted" : status);
            notifyAll();
        }

        private synchronized void eventChanged(JsonNode event) {
            events.add(
                    event.path("type").asString("") + " " + event.path("reason").asString("") + ": "
                            + event.path("message").asString(""));
            notifyAll();
        }

        /** @throws IOException if the condition is not met in time */
        synchronized void await(String goal, Predicate<String> condition) throws IOException, InterruptedException {
            long deadline = System.nanoTime() + PATIENCE.toNanos();
            while (!condition.test(text())) {
                long left = deadline - System.nanoTime();
                if (left <= 0) {
                    throw new IOException("never came to " + goal + ", but to " + text());
                }
                TimeUnit.NANOSECONDS.timedWait(this, left);
            }
        }

        private String text() {
            StringBuilder text = new StringBuilder();
            pods.forEach((name, status) -> text.append(name + " " + status + "\n"));
            events.forEach(event -> text.append(event + "\n"));
            return text.toString();
        }
    }

    /** True if the pods have started, or if Kubernetes says that one will not. */
    static boolean hasSettled(String text) {
        return text.contains("Warning ")
                || text.contains("SchedulingGated")
                || (text.contains("phase:") && !text.contains("phase:Pending"));
    }

    static boolean hasNoPods(String text) {
        return !text.contains("phase:");
    }
}
