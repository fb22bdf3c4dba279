package io.kubepods.report;

import io.kubepods.cgroup.Value;
import io.kubepods.fairness.Gap;
import io.kubepods.oom.OomCause;
import io.kubepods.oom.OomHistory;
import io.kubepods.oom.OomIncident;
import io.kubepods.oom.log.OomKill;
import io.kubepods.oom.log.OomMemory;
import io.kubepods.reporter.Known;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The latest OOMs, newest first. {@link OomIncident} describes the values.
 *
 * @param dropped whose OOMs are missing, because there were too many
 */
public record IncidentReport(List<Incident> incidents, List<Gap> dropped) {
    public record Incident(
            Instant time,
            @Nullable String namespace,
            @Nullable String pod,
            @Nullable String podUid,
            @Nullable String container,
            @Nullable String containerId,
            OomCause cause,
            @Nullable Long kills,
            @Nullable Long limitBytes,
            @Nullable Long unattributedBytes,
            @Nullable Victim victim,
            @Nullable Memory memory,
            Reason<OomIncident> sentence)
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

    public static IncidentReport of(OomHistory ooms) {
        return new IncidentReport(
                ooms.incidents().stream().map(IncidentReport::incident).toList(),
                ooms.gaps().all());
    }

    private static Incident incident(OomIncident oom) {
        OomKill kill = oom.victim();
        OomMemory memory = kill == null ? null : kill.memory();
        return new Incident(
                oom.time(),
                Known.text(oom.namespace()),
                Known.text(oom.pod()),
                Known.text(oom.podUid()),
                Known.text(oom.container()),
                Known.text(oom.containerId()),
                oom.cause(),
                Known.amount(oom.kills()),
                Known.amount(oom.limitBytes()),
                Known.amount(oom.unattributedBytes()),
                kill == null ? null : victim(kill),
                memory == null ? null : memory(memory),
                Reason.of(oom));
    }

    private static Victim victim(OomKill kill) {
        return new Victim(
                kill.pid(),
                kill.command(),
                Known.amount(kill.anonRss()),
                Known.amount(kill.fileRss()),
                Known.amount(kill.shmemRss()),
                Value.isNumber(kill.oomScoreAdj()) ? kill.oomScoreAdj() : null);
    }

    private static Memory memory(OomMemory memory) {
        return new Memory(
                Known.amount(memory.usage()),
                Known.amount(memory.anon()),
                Known.amount(memory.file()),
                Known.amount(memory.shmem()),
                Known.amount(memory.kernel()));
    }
}
