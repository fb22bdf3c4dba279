package io.kubepods.diagnosis.report;

import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.model.Code;
import io.kubepods.model.Gap;
import io.kubepods.oom.incident.OomCause;
import io.kubepods.oom.incident.OomIncident;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The latest OOMs, newest first. {@link OomIncident} describes the values.
 *
 * @param dropped the namespaces or pods whose OOMs are missing, because there were too many
 */
public record IncidentReport(List<Incident> incidents, List<Gap> dropped) {
    public record Incident(
            Instant time,
            @Nullable String namespace,
            @Nullable String pod,
            @Nullable String podUid,
            @Nullable String container,
            @Nullable String containerId,
            Code<OomCause> cause,
            @Nullable Long kills,
            @Nullable Long limitBytes,
            @Nullable Long unattributedBytes,
            @Nullable Victim victim,
            @Nullable Memory memory,
            String sentence,
            List<Problem> problems)
            implements PodName {}

    public record Victim(
            long pid,
            String command,
            @Nullable Long anonBytes,
            @Nullable Long fileBytes,
            @Nullable Long shmemBytes,
            @Nullable Long oomScoreAdj) {}

    public record Memory(
            @Nullable Long usageBytes,
            @Nullable Long anonBytes,
            @Nullable Long fileBytes,
            @Nullable Long shmemBytes,
            @Nullable Long kernelBytes) {}
}
