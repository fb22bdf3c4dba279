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
    private static final Set<String> STARTING =
            Set.of("", "ContainerCreating", "PodInitializing", "RestartingAllContainers");

    /** For volumes, the network and the image, and for a load balancer to open a readiness gate. */
    private static final int SETUP_SECONDS = 120;

    /** A readiness probe sets no deadline for the start. This is its default period times its default threshold. */
    private static final int MIN_START_SECONDS = 30;

    private static final int STATUS_DELAY_SECONDS = 10;

    private ReadinessReader() {}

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
        List<Unready> found = new ArrayList<>();
        Instant lastChange = since;
        for (JsonNode container : elements(status, "initContainerStatuses", "containerStatuses")) {
            JsonNode spec = specOf(pod, text(container, "name"));
            boolean isInit = !find(pod.path("spec"), "initContainers", "name", text(container, "name"))
                    .isMissingNode();
            boolean mustEnd = isInit && !text(spec, "restartPolicy").equals("Always");
            JsonNode state = container.path("state");
            Instant startedAt = instant(state.path("running"), "startedAt");
            if (state.has("waiting")) {
                found.add(waiting(container, lastChange));
            } else if (startedAt != null && !mustEnd && !container.path("ready").asBoolean(true)) {
                found.add(running(spec, since, startedAt));
            }
            boolean isDone = mustEnd
                    ? state.path("terminated").path("exitCode").asInt(1) == 0
                    : container.path("started").asBoolean(false);
            if (isInit && !isDone) {
                break; // the others wait for it
            }
            if (isInit) {
                lastChange = later(later(lastChange, startedAt), instant(state.path("terminated"), "finishedAt"));
            }
        }
        if (text(ready, "reason").equals("ReadinessGatesNotReady")) {
            JsonNode containers = find(status, "conditions", "type", "ContainersReady");
            Instant containersReady = later(since, instant(containers, "lastTransitionTime"));
            found.add(new Unready("", null, since, containersReady.plusSeconds(SETUP_SECONDS)));
        }
        return List.copyOf(found.subList(0, Math.min(found.size(), PodLimits.UNREADY)));
    }

    private static JsonNode specOf(JsonNode pod, String name) {
        JsonNode main = find(pod.path("spec"), "containers", "name", name);
        return main.isMissingNode() ? find(pod.path("spec"), "initContainers", "name", name) : main;
    }

    private static Unready waiting(JsonNode container, Instant lastChange) {
        String reason = text(container.path("state").path("waiting"), "reason");
        Instant since = Objects.requireNonNullElse(
                instant(container.path("lastState").path("terminated"), "finishedAt"), lastChange);
        return new Unready(
                text(container, "name"),
                reason,
                since,
                STARTING.contains(reason) ? since.plusSeconds(SETUP_SECONDS) : since);
    }

    private static Unready running(JsonNode spec, Instant since, Instant startedAt) {
        // After a kill by the kubelet, the condition changes only when the next instance runs.
        int delay = spec.path("readinessProbe").path("initialDelaySeconds").asInt(0);
        if (since.isAfter(startedAt.plusSeconds(STATUS_DELAY_SECONDS).plusSeconds(delay))) {
            return new Unready(text(spec, "name"), null, since, since); // it has been ready
        }
        long seconds = allowance(spec.path("startupProbe")) + allowance(spec.path("readinessProbe"));
        return new Unready(
                text(spec, "name"), null, startedAt, startedAt.plusSeconds(Math.max(MIN_START_SECONDS, seconds)));
    }

    private static long allowance(JsonNode probe) {
        int attempt = Math.max(
                probe.path("timeoutSeconds").asInt(1),
                probe.path("periodSeconds").asInt(10));
        long attempts = Math.max(
                probe.path("failureThreshold").asInt(3),
                probe.path("successThreshold").asInt(1));
        long seconds = probe.path("initialDelaySeconds").asInt(0) + attempt * attempts;
        return probe.isMissingNode() ? 0 : Math.clamp(seconds, 0, Integer.MAX_VALUE);
    }

    private static Instant later(Instant time, @Nullable Instant other) {
        return other != null && other.isAfter(time) ? other : time;
    }
}
