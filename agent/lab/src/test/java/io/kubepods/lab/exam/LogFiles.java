package io.kubepods.lab.exam;

import static io.kubepods.agent.kubernetes.kube.KubernetesJson.elements;
import static io.kubepods.agent.kubernetes.kube.KubernetesJson.text;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Reads the logs of failed and unready containers from the node's disk, for the {@link Recorder}. Requests would take too much of the guest's CPU. */
final class LogFiles {
    private static final int MAX_BYTES = 200_000;

    /** By container id. */
    private final Map<String, Long> recordedSizes = new HashMap<>();

    /** Returns {@code {id, text}} for each log of this pod that has grown. The text is as the kubelet serves it with timestamps. */
    List<JsonNode> changed(JsonNode pod) {
        List<JsonNode> logs = new ArrayList<>();
        for (JsonNode status : elements(pod.path("status"), "initContainerStatuses", "containerStatuses")) {
            String prefix = "/var/log/containers/" + text(pod.path("metadata"), "name") + "_"
                    + text(pod.path("metadata"), "namespace") + "_" + text(status, "name") + "-";
            Stream.of(status.at("/lastState/terminated"), status)
                    .filter(each ->
                            each.has("containerID") && !each.path("ready").asBoolean(false))
                    .map(each -> text(each, "containerID"))
                    .forEach(id -> read(id, Path.of(prefix + id.replaceFirst(".*://", "") + ".log"))
                            .ifPresent(logs::add));
        }
        return logs;
    }

    private Optional<JsonNode> read(String id, Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            long size = Files.size(file);
            if (Objects.equals(recordedSizes.put(id, size), size)) {
                return Optional.empty();
            }
            in.skipNBytes(Math.max(0, size - MAX_BYTES));
            String text =
                    new String(in.readNBytes(MAX_BYTES), UTF_8).replaceAll("(?m)^(\\S+) std(?:out|err) [FP] ", "$1 ");
            return Optional.of(ExamApi.JSON.createObjectNode().put("id", id).put("text", text));
        } catch (IOException _) {
            return Optional.empty(); // the kubelet has removed it
        }
    }
}
