package io.kubepods.agent.metrics;

import io.kubepods.oom.incident.OomIncident;
import io.kubepods.oom.log.OomKill;
import io.kubepods.oom.series.SeriesKey;
import io.prometheus.metrics.model.snapshots.Exemplar;
import io.prometheus.metrics.model.snapshots.Labels;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Exemplars for OpenMetrics and protobuf: the latest OOM of each counter whose victim the kernel log names.
 *
 * <pre>
 * kubepods_ooms_total{cause="container_limit",…} 2.0 # {command="java",pid="4711"} 1.0 1700000000.500
 * </pre>
 */
final class OomExemplars {
    private record Key(String namespace, String pod, String container, String cause) {}

    private final Map<Key, Exemplar> newest = new HashMap<>();

    /** Keeps the first incident with a known victim for each series, so the list must have the newest first. */
    OomExemplars(List<OomIncident> incidents) {
        for (OomIncident incident : incidents) {
            OomKill victim = incident.victim();
            if (victim != null) {
                Key key = new Key(
                        incident.namespace(),
                        incident.pod(),
                        incident.hasIdForName() ? "" : incident.container(),
                        incident.cause().label());
                newest.computeIfAbsent(key, _ -> exemplar(incident, victim));
            }
        }
    }

    private static Exemplar exemplar(OomIncident incident, OomKill victim) {
        return Exemplar.builder()
                .value(1)
                .labels(Labels.of("command", victim.command(), "pid", Long.toString(victim.pid())))
                .timestampMillis(incident.time().toEpochMilli())
                .build();
    }

    boolean isEmpty() {
        return newest.isEmpty();
    }

    /** Returns the exemplar of this series; null if it has none. */
    @Nullable
    Exemplar of(SeriesKey series) {
        return newest.get(new Key(series.namespace(), series.pod(), series.container(), series.cause()));
    }
}
