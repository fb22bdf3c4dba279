package io.kubepods.lab.replay;

import io.kubepods.plugin.fetch.Target;
import io.kubepods.plugin.print.PluginTexts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A cluster at one moment, without agents. Its folder has {@code objects.json} from {@code kubectl get -o json}. It may have the output of
 * {@code kubectl logs --timestamps} in {@code logs/POD/CONTAINER.log} and {@code CONTAINER.previous.log}.
 */
final class SavedCluster {
    final RecordedCluster objects = new RecordedCluster();
    final Commands commands;

    final Instant time;

    SavedCluster(Path folder) throws IOException {
        this(folder, null);
    }

    /** @param savedAt null for the newest time in its objects */
    SavedCluster(Path folder, @Nullable Instant savedAt) throws IOException {
        JsonNode items = JsonMapper.shared()
                .readTree(Files.readString(folder.resolve("objects.json")))
                .path("items");
        items.forEach(object -> objects.apply(new Change(object, false)));
        time = savedAt != null
                ? savedAt
                : Stream.of("lastHeartbeatTime", "startedAt", "lastTimestamp")
                        .flatMap(field -> items.findValuesAsString(field).stream())
                        .map(Instant::parse)
                        .max(Instant::compareTo)
                        .orElseThrow();
        commands = new Commands(
                objects.withoutAgents(InstantSource.fixed(time)),
                request -> Files.readAllBytes(folder.resolve(Path.of(
                        "logs",
                        request.pod(),
                        request.container() + (request.isPrevious() ? ".previous.log" : ".log")))));
    }

    String explain(String namespace, String name) throws IOException, InterruptedException {
        return PluginTexts.of(commands.explain(Target.parse(name, namespace)).printed(), time);
    }
}
