package io.kubepods.plugin.fetch;

import static io.kubepods.agent.kubernetes.kube.KubernetesJson.text;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.kubepods.agent.kubernetes.kube.ApiException;
import io.kubepods.agent.kubernetes.kube.ErrorMessages;
import io.kubepods.model.FairShare;
import io.kubepods.plugin.check.log.ContainerLog;
import io.kubepods.plugin.check.log.LogLine;
import io.kubepods.plugin.objects.Api;
import io.kubepods.plugin.objects.ApiPod;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * Fetches the ends of a few logs: of containers that have failed, and of those that run but are not ready.
 *
 * <p>It reads the last 2,000 lines with the user's own rights. With --no-logs, termination messages that come from the log (FallbackToLogsOnError) are
 * hidden too. Other termination messages and the output of probes are always shown, with secrets hidden.
 */
final class LogCollector {
    /** The number of lines to ask for first. Go prints the stacks of all goroutines after the cause. */
    private static final int MANY_LINES = 2_000;

    /** The number of lines for a second try. The runtimes split a line at 16 KiB, so these always fit a response. */
    private static final int FEW_LINES = 60;

    /** The status has whole seconds, and the runtime reads a line a little after it was written. */
    private static final Duration TOLERANCE = Duration.ofSeconds(3);

    private static final Duration TIME_FOR_ALL_LOGS = Duration.ofSeconds(20);

    private final LogSource source;
    private final InstantSource clock;
    private String stopReason = ""; // why no more logs are read

    /** One run of a container. {@code exit} is its terminated state, or a missing node if it still runs. */
    private record Instance(ApiPod pod, JsonNode status, JsonNode exit) {
        String container() {
            return text(status, "name");
        }

        /** Replicas with the same key probably have the same log. */
        List<?> key() {
            JsonNode labels = pod.json().at("/metadata/labels");
            return List.of(
                    labels.path("pod-template-hash"),
                    labels.path("controller-revision-hash"),
                    container(),
                    exit.path("exitCode"));
        }

        /** True if this run is in the status' state, and false if it is in lastState. */
        boolean isCurrent() {
            return exit.isMissingNode() || status.path("state").has("terminated");
        }

        LogSource.Request request(boolean isPrevious, int lines) {
            return new LogSource.Request(pod.parsed().namespace(), pod.parsed().name(), container(), isPrevious, lines);
        }

        Instant endedAt() {
            return Api.time(exit, "finishedAt", pod.now());
        }

        ContainerLog log(List<LogLine> lines, String failure) {
            String id =
                    text(exit.isMissingNode() ? status : exit, "containerID").replaceFirst(".*://", "");
            return new ContainerLog(container(), id, exit.isMissingNode() ? null : endedAt(), lines, failure);
        }
    }

    LogCollector(LogSource source, InstantSource clock) {
        this.source = source;
        this.clock = clock;
    }

    /** Returns the logs by NAMESPACE/POD. An empty container name selects all containers. */
    Map<String, List<ContainerLog>> collect(List<ApiPod> pods, String container, int maxLogs)
            throws InterruptedException {
        announce(pods, container, maxLogs);
        Instant deadline = clock.instant().plus(TIME_FOR_ALL_LOGS);
        Map<String, List<ContainerLog>> logs = new HashMap<>();
        for (Instance each : choose(pods, container, maxLogs)) {
            if (stopReason.isEmpty() && clock.instant().isAfter(deadline)) {
                stopReason = "other logs took too long";
            }
            logs.computeIfAbsent(each.pod.ref().path(), _ -> new ArrayList<>())
                    .add(stopReason.isEmpty() ? read(each) : each.log(List.of(), stopReason));
        }
        return logs;
    }

    /** Prefetches the logs that {@link #collect} will read. */
    void announce(List<ApiPod> pods, String container, int maxLogs) {
        choose(pods, container, maxLogs).forEach(each -> source.announce(each.request(!each.isCurrent(), MANY_LINES)));
    }

    /** Chooses the newest runs, shared fairly among namespaces and among replicas with different keys. */
    private static List<Instance> choose(List<ApiPod> pods, String container, int maxLogs) {
        List<Instance> chosen = pods.stream()
                .flatMap(pod -> pod.statuses().stream().flatMap(status -> instances(pod, status)))
                .filter(each -> container.isEmpty() || container.equals(each.container()))
                .sorted(Comparator.comparing(Instance::endedAt).reversed())
                .collect(Collectors.toCollection(ArrayList::new));
        FairShare.<Instance>byNamespace(each -> each.pod.parsed().namespace())
                .thenBy(Instance::key)
                .trim(chosen, maxLogs);
        return chosen;
    }

    /** Returns the container's last terminated run unless it has completed, and its running one if that is unready. */
    private static Stream<Instance> instances(ApiPod pod, JsonNode status) {
        JsonNode exit = ApiPod.lastExit(status);
        boolean isReady = status.path("ready").asBoolean(false);
        boolean hasCompleted = exit.path("exitCode").asInt(0) == 0
                && status.path("state").has("terminated")
                && (isReady || pod.hasEnded());
        List<Instance> found = new ArrayList<>();
        if (Api.time(exit, "startedAt") != null && !hasCompleted) {
            found.add(new Instance(pod, status, exit));
        }
        if (status.path("state").has("running") && !isReady && !pod.isDeleted()) {
            found.add(new Instance(pod, status, MissingNode.getInstance()));
        }
        return found.stream();
    }

    /**
     * Reads the log of one run. A request can only say "current" or "previous", and a crash loop may have moved on
     * since its pod was listed. So if the lines have the wrong times, it tries the other log.
     */
    private ContainerLog read(Instance instance) throws InterruptedException {
        boolean isCurrent = instance.isCurrent();
        try {
            Optional<List<LogLine>> lines = tail(instance, !isCurrent);
            if (lines.isEmpty() && !instance.exit.isMissingNode()) {
                lines = tail(instance, isCurrent).filter(other -> !other.isEmpty());
            }
            return instance.log(lines.orElse(List.of()), lines.isPresent() ? "" : "the kubelet has removed it");
        } catch (IOException e) {
            if (e instanceof ApiException refused && refused.status() == 403) {
                stopReason = "you may not get pods/log";
                return instance.log(List.of(), stopReason);
            }
            return instance.log(List.of(), ErrorMessages.of(e));
        }
    }

    /** Returns the last lines of the current or previous log; empty if that is not the log of this run. */
    private Optional<List<LogLine>> tail(Instance instance, boolean isPrevious)
            throws IOException, InterruptedException {
        for (int count : List.of(MANY_LINES, FEW_LINES)) {
            byte[] response = source.tail(instance.request(isPrevious, count));
            if (response.length < LogSource.MAX_BYTES) {
                return Optional.of(LogLine.parse(new String(response, UTF_8)))
                        .filter(lines -> lines.isEmpty() ? response.length == 0 : overlapsRun(instance, lines));
            }
        }
        throw new IOException("its lines are too long");
    }

    private static boolean overlapsRun(Instance instance, List<LogLine> lines) {
        Instant startedAt = Api.time(instance.exit, "startedAt");
        return startedAt == null
                || (lines.getFirst().time().isBefore(instance.endedAt().plus(TOLERANCE))
                        && lines.getLast().time().isAfter(startedAt.minus(TOLERANCE)));
    }
}
