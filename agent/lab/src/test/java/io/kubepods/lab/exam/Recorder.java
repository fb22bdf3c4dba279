package io.kubepods.lab.exam;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Records the raw inputs of agent and plugin, one wave at a time. recorder.c writes the file {@link #KERNEL}. The file {@link #API} has lines of
 * {@code TIME TYPE CONTENT}: the events of watches, the kubelet's pages, logs, and the steps of the exam. Times are monotonic, in milliseconds.
 * In the replay, a read gets the last content that was recorded before its time. The format may change.
 */
public final class Recorder {
    public static final String KERNEL = "kernel";
    public static final String API = "api";

    /** The types of lines. The first three are those of a watch. */
    public enum Type {
        ADDED,
        MODIFIED,
        DELETED,
        CONFIGZ,
        SUMMARY,
        LOG,
        AGENT_STARTED,
        /** The content of this and the following types is the name of a trouble. Here its fingerprint follows. */
        STAGED,
        HAPPENED,
        REMOVED
    }

    /** Pods and Events come from {@link ClusterState}. */
    private static final List<String> OTHER_RESOURCES = List.of(
            "/api/v1/nodes",
            "/api/v1/services",
            "/api/v1/persistentvolumeclaims",
            "/apis/autoscaling/v2/horizontalpodautoscalers",
            "/apis/apps/v1/controllerrevisions",
            "/apis/apps/v1/deployments",
            "/apis/apps/v1/replicasets",
            "/apis/apps/v1/statefulsets",
            "/apis/apps/v1/daemonsets",
            "/apis/batch/v1/jobs",
            "/apis/batch/v1/cronjobs");

    private static final String KUBELET = "/api/v1/nodes/node-lab/proxy";
    private static final int SUMMARY_SECONDS = 30;
    private static final int LOG_SECONDS = 5;

    private final ExamApi api;
    private final Path program;
    private final LogFiles logs = new LogFiles();
    /** The objects with which the next recording begins, by uid. */
    private final Map<String, JsonNode> existing = new LinkedHashMap<>();

    private @Nullable Running running;

    private record Running(Writer lines, Process kernel, ScheduledExecutorService summaries) {}

    /** @param program the compiled recorder.c */
    Recorder(ExamApi api, Path program) {
        this.api = api;
        this.program = program;
        OTHER_RESOURCES.forEach(path -> api.follow(path, this::changed));
    }

    void start(Path directory) throws IOException, InterruptedException {
        JsonNode config = api.get(KUBELET + "/configz");
        ScheduledExecutorService summaries = Executors.newSingleThreadScheduledExecutor();
        synchronized (this) {
            Writer lines =
                    Files.newBufferedWriter(Files.createDirectories(directory).resolve(API));
            running = new Running(
                    lines,
                    new ProcessBuilder(program.toString())
                            .redirectOutput(directory.resolve(KERNEL).toFile())
                            .redirectError(ProcessBuilder.Redirect.INHERIT)
                            .start(),
                    summaries);
            write(Type.CONFIGZ, config.toString());
            existing.values().forEach(object -> write(Type.ADDED, object.toString()));
        }
        var _ = summaries.scheduleAtFixedRate(this::readSummary, 0, SUMMARY_SECONDS, TimeUnit.SECONDS);
        var _ = summaries.scheduleAtFixedRate(this::readLogs, 0, LOG_SECONDS, TimeUnit.SECONDS);
    }

    private synchronized void readLogs() {
        existing.values().forEach(this::readLogs);
    }

    private void readLogs(JsonNode pod) {
        logs.changed(pod).forEach(log -> write(Type.LOG, log.toString()));
    }

    private void readSummary() {
        try {
            write(Type.SUMMARY, api.get(KUBELET + "/stats/summary").toString());
        } catch (IOException e) {
            System.err.println("The recording lacks a summary: " + e.getMessage());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt(); // stopped
        }
    }

    /** Leaves out the agent's own Events, because the replay's agent writes them again. */
    synchronized void changed(JsonNode change) {
        JsonNode object = change.path("object");
        if (!(object.path("metadata") instanceof ObjectNode metadata)
                || !metadata.has("uid")
                || object.at("/source/component").asString("").equals("kubepods-exporter")) {
            return;
        }
        metadata.remove("managedFields");
        Type type = Type.valueOf(change.path("type").asString());
        if (type == Type.DELETED || object.path("kind").asString().equals("Event")) {
            existing.remove(metadata.path("uid").asString());
        } else {
            existing.put(metadata.path("uid").asString(), object);
        }
        readLogs(object);
        write(type, object.toString());
    }

    synchronized void write(Type type, String content) {
        try {
            if (running != null) {
                running.lines.write(System.nanoTime() / 1_000_000 + " " + type + " " + content + "\n");
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    synchronized void stop() throws IOException, InterruptedException {
        Running last = running;
        running = null;
        if (last != null) {
            last.summaries.shutdownNow();
            last.lines.close();
            last.kernel.destroy();
            if (last.kernel.waitFor() != 0) {
                throw new IOException(program + " ended with status " + last.kernel.exitValue());
            }
        }
    }
}
