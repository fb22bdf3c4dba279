package io.kubepods.report;

import io.kubepods.audit.EnforcedFile;
import io.kubepods.audit.Finding;
import io.kubepods.oom.OomCause;
import java.time.Duration;
import java.util.List;

/** One problem that adds to a container's {@link Trouble}. */
public sealed interface Symptom {
    record NotRunning() implements Symptom {}

    record Oom(Duration ago, OomCause cause) implements Symptom {}

    record Ended(Duration ago, ContainerReport.LastTermination end) implements Symptom {}

    record CrowdedOut(double share) implements Symptom {}

    record Throttled(double share, boolean byPod) implements Symptom {}

    record Burst(double share, boolean byPod) implements Symptom {}

    record MemoryFull(double share, boolean ofPod) implements Symptom {}

    record ThreadsFull(double share) implements Symptom {}

    record Drift(List<EnforcedFile> files, boolean ofPod) implements Symptom {}

    record Found(Finding finding) implements Symptom {}

    record IoWait(double share) implements Symptom {}
}
