package io.kubepods.agent.view;

import static io.kubepods.agent.view.HumanUnits.percent;

import io.kubepods.audit.EnforcedFile;
import io.kubepods.report.ContainerReport;
import io.kubepods.report.Symptom;
import java.util.stream.Collectors;

/** Names a container's problems in a few words, for tables. */
final class SymptomSentences {
    private static final String BY_POD = " by the pod's limit";

    private SymptomSentences() {}

    static String of(Symptom symptom) {
        if (symptom instanceof Symptom.NotRunning) {
            return "not running";
        }
        if (symptom instanceof Symptom.Oom oom) {
            return "OOM " + HumanUnits.duration(oom.ago()) + " ago " + OomSentences.cause(oom.cause());
        }
        if (symptom instanceof Symptom.Ended ended) {
            ContainerReport.LastTermination end = ended.end();
            return TerminationSentences.title(end.cause()) + " " + HumanUnits.duration(ended.ago()) + " ago"
                    + (end.exitCode() == null ? "" : " with exit code " + end.exitCode())
                    + (end.throttled() ? ", while throttled" : "");
        }
        if (symptom instanceof Symptom.CrowdedOut cpu) {
            return "waited for CPUs that others used in " + percent(cpu.share()) + " of the last minute";
        }
        if (symptom instanceof Symptom.Throttled cpu) {
            return "throttled in " + percent(cpu.share()) + " of periods" + (cpu.byPod() ? BY_POD : "");
        }
        if (symptom instanceof Symptom.Burst cpu) {
            return "burst: throttled in " + percent(cpu.share()) + " of a second's periods"
                    + (cpu.byPod() ? BY_POD : "");
        }
        if (symptom instanceof Symptom.MemoryFull memory) {
            return memory.ofPod()
                    ? "the pod's working set at " + percent(memory.share()) + " of its limit"
                    : "working set at " + percent(memory.share()) + " of the limit";
        }
        if (symptom instanceof Symptom.ThreadsFull threads) {
            return "the pod's threads at " + percent(threads.share()) + " of their limit";
        }
        if (symptom instanceof Symptom.Drift drift) {
            return (drift.ofPod() ? "drift of the pod: " : "drift: ")
                    + drift.files().stream().map(EnforcedFile::fileName).collect(Collectors.joining(", "));
        }
        if (symptom instanceof Symptom.Found found) {
            return AuditSentences.title(found.finding());
        }
        if (symptom instanceof Symptom.IoWait io) {
            return "waited for I/O in " + percent(io.share()) + " of the last minute";
        }
        throw Sentences.missing(symptom);
    }
}
