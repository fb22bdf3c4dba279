package io.kubepods.lab.exam;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/** Causes troubles on the cluster, and removes them. */
final class Stage {
    private final ExamApi api;
    private final Recorder recorder;
    private final ClusterState state;
    /** If many pods start at once on the one CPU, the runtime's own time limits expire. */
    private final Semaphore starts = new Semaphore(3, true);

    private final Map<String, Long> stagedAt = new ConcurrentHashMap<>();

    Stage(ExamApi api, Recorder recorder) {
        this.api = api;
        this.recorder = recorder;
        state = new ClusterState(api, recorder);
    }

    /** Returns when the trouble has happened. */
    void cause(Trouble trouble) throws IOException, InterruptedException {
        String namespace = trouble.name();
        starts.acquire();
        try {
            recorder.write(Recorder.Type.STAGED, namespace + " " + trouble.fingerprint());
            stagedAt.put(namespace, System.nanoTime());
            api.createNamespace(namespace);
            for (JsonNode object : trouble.firstObjects()) {
                api.create(namespace, object);
            }
            if (!trouble.firstObjects().isEmpty()) {
                state.namespace(namespace).await("its start", ClusterState::hasSettled);
            }
        } finally {
            starts.release();
        }
        for (Trouble.Step step : trouble.steps()) {
            switch (step.action()) {
                case CREATE -> api.create(namespace, trouble.object(step.argument()));
                case RUN ->
                    run(List.of(
                            "env",
                            "namespace=" + namespace,
                            "bash",
                            "-ec",
                            ". agent/lab/exam/steps.sh; " + step.argument()));
                case UNTIL -> await(namespace, step.argument());
            }
        }
        recorder.write(Recorder.Type.HAPPENED, namespace);
    }

    Duration age(Trouble trouble) {
        return Duration.ofNanos(System.nanoTime() - Objects.requireNonNull(stagedAt.get(trouble.name())));
    }

    private void await(String namespace, String condition) throws IOException, InterruptedException {
        state.namespace(namespace)
                .await(condition, Pattern.compile(condition, Pattern.MULTILINE).asPredicate());
    }

    void remove(Trouble trouble) throws IOException, InterruptedException {
        recorder.write(Recorder.Type.REMOVED, trouble.name());
        for (JsonNode object : trouble.objects()) {
            api.delete(trouble.name(), object);
        }
    }

    /** Waits until the pods are gone, and the node takes new ones. */
    void awaitRemoval(List<Trouble> troubles) throws IOException, InterruptedException {
        for (Trouble trouble : troubles) {
            state.namespace(trouble.name()).await("its removal", ClusterState::hasNoPods);
        }
        while (api.get("/api/v1/nodes/node-lab").path("spec").has("taints")) {
            Thread.sleep(1_000);
        }
    }

    /** Returns the output of a command that must succeed. */
    static String run(List<String> command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        if (process.waitFor() != 0) {
            throw new IOException(command + " has failed: " + output);
        }
        return output;
    }
}
