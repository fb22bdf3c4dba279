package io.kubepods.agent.kubernetes.pods;

import static io.kubepods.agent.kubernetes.kube.KubernetesJson.elements;
import static io.kubepods.agent.kubernetes.kube.KubernetesJson.find;
import static io.kubepods.agent.kubernetes.kube.KubernetesJson.text;
import static io.kubepods.agent.kubernetes.pods.PodReader.instant;

import io.kubepods.model.kubelet.Unready;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Reads which containers of a pod are not ready, and how long they may take. */
final class ReadinessReader {
    /** The reasons of a container that waits without an error. */
    private static final Set<String> STARTING_REASONS =
            Set.of("", "ContainerCreating", "PodInitializing", "RestartingAllContainers");

    /** The time allowed for volumes, the network and the image, or for a load balancer to open a readiness gate. */
    private static final int SETUP_SECONDS = 120;

    /** The least time for a start. A readiness probe sets no deadline, so this is its default period × threshold. */
    private static final int MIN_START_SECONDS = 30;

    private static final int STATUS_DELAY_SECONDS = 10;

    private ReadinessReader() {}

    /** Returns what keeps the pod from being ready; empty if it is ready, has ended or is being deleted. */
    static List<Unready> read(JsonNode pod) {
        JsonNode status = pod.path("status");
        JsonNode ready = find(status, "conditions", "type", "Ready");
        Instant since = instant(ready, "lastTransitionTime");
        if (since == null
                || !text(ready, "status").equals("False")
                || PodReader.hasEnded(pod)
                || pod.path("metadata").hasNonNull("deletionTimestamp")) {
            return List.of();
        }
        List<Unready> found = unreadyContainers(pod, since);
        if (text(ready, "reason").equals("ReadinessGatesNotReady")) {
            JsonNode containers = find(status, "conditions", "type", "ContainersReady");
            Instant containersReady = later(since, instant(containers, "lastTransitionTime"));
            found.add(new Unready("", null, since, containersReady.plusSeconds(SETUP_SECONDS)));
        }
        return List.copyOf(found.subList(0, Math.min(found.size(), PodLimits.UNREADY)));
    }

    /** Returns the unready containers of a pod that is unready since this time, up to an unfinished init container. */
    private static List<Unready> unreadyContainers(JsonNode pod, Instant since) {
        JsonNode status = pod.path("status");
        List<Unready> found = new ArrayList<>();
        Instant lastChange = since;
        for (JsonNode container : elements(status, "initContainerStatuses", "containerStatuses")) {
            JsonNode spec = specOf(pod, text(container, "name"));
            boolean isInit = !find(pod.path("spec"), "initContainers", "name", text(container, "name"))
                    .isMissingNode();
            boolean mustTerminate = isInit && !text(spec, "restartPolicy").equals("Always");
            JsonNode state = container.path("state");
            Instant startedAt = instant(state.path("running"), "startedAt");
            if (state.has("waiting")) {
                found.add(unreadyWhileWaiting(container, lastChange));
            } else if (startedAt != null
                    && !mustTerminate
                    && !container.path("ready").asBoolean(true)) {
                found.add(unreadyWhileRunning(spec, since, startedAt));
            }
            boolean isDone = mustTerminate
                    ? state.path("terminated").path("exitCode").asInt(1) == 0
                    : container.path("started").asBoolean(false);
            if (isInit && !isDone) {
                break; // the later containers wait for this one
            }
            if (isInit) {
                lastChange = later(later(lastChange, startedAt), instant(state.path("terminated"), "finishedAt"));
            }
        }
        return found;
    }

    private static JsonNode specOf(JsonNode pod, String name) {
        JsonNode main = find(pod.path("spec"), "containers", "name", name);
        return main.isMissingNode() ? find(pod.path("spec"), "initContainers", "name", name) : main;
    }

    private static Unready unreadyWhileWaiting(JsonNode container, Instant lastChange) {
        String reason = text(container.path("state").path("waiting"), "reason");
        Instant since = Objects.requireNonNullElse(
                instant(container.path("lastState").path("terminated"), "finishedAt"), lastChange);
        return new Unready(
                text(container, "name"),
                reason,
                since,
                STARTING_REASONS.contains(reason) ? since.plusSeconds(SETUP_SECONDS) : since);
    }

    private static Unready unreadyWhileRunning(JsonNode spec, Instant since, Instant startedAt) {
        // After a kill by the kubelet, the condition changes only when the next instance runs.
        int probeDelaySeconds =
                spec.path("readinessProbe").path("initialDelaySeconds").asInt(0);
        if (since.isAfter(startedAt.plusSeconds(STATUS_DELAY_SECONDS).plusSeconds(probeDelaySeconds))) {
            return new Unready(text(spec, "name"), null, since, since); // it has been ready
        }
        long seconds = allowedSeconds(spec.path("startupProbe")) + allowedSeconds(spec.path("readinessProbe"));
        return new Unready(
                text(spec, "name"), null, startedAt, startedAt.plusSeconds(Math.max(MIN_START_SECONDS, seconds)));
    }

    /** Returns the time that a probe may take, which is 0 + 10 × 3 = 30 s with the defaults; 0 without a probe. */
    private static long allowedSeconds(JsonNode probe) {
        int attemptSeconds = Math.max(
                probe.path("timeoutSeconds").asInt(1),
                probe.path("periodSeconds").asInt(10));
        long attempts = Math.max(
                probe.path("failureThreshold").asInt(3),
                probe.path("successThreshold").asInt(1));
        long seconds = probe.path("initialDelaySeconds").asInt(0) + attemptSeconds * attempts;
        return probe.isMissingNode() ? 0 : Math.clamp(seconds, 0, Integer.MAX_VALUE);
    }

    private static Instant later(Instant time, @Nullable Instant other) {
        return other != null && other.isAfter(time) ? other : time;
    }
}
