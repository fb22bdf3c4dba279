package io.kubepods.agent.view;

import io.kubepods.audit.Asked;
import io.kubepods.audit.Audit;
import io.kubepods.audit.EnforcedFile;
import io.kubepods.kubelet.Quantities;
import io.kubepods.kubelet.QuantityText;
import io.kubepods.report.PodReport;
import java.util.function.LongFunction;

/** Describes the comparison of a file with the spec. */
final class AuditSentences {
    private AuditSentences() {}

    static String of(Asked asked) {
        return switch (asked.setting()) {
            case CPU_REQUEST -> setting(asked, "CPU request", "requests.cpu", QuantityText::milliCpu);
            case CPU_LIMIT -> setting(asked, "CPU limit", "limits.cpu", QuantityText::milliCpu);
            case MEMORY_REQUEST -> setting(asked, "memory request", "requests.memory", QuantityText::bytes);
            case MEMORY_LIMIT -> setting(asked, "memory limit", "limits.memory", QuantityText::bytes);
            case ALLOCATABLE_CPU -> "allocatable cpu " + QuantityText.milliCpu(asked.amount());
            case ALLOCATABLE_MEMORY -> "at least the allocatable memory of " + QuantityText.bytes(asked.amount());
            case UNRESERVED_MEMORY -> "the node's memory minus reservations";
        };
    }

    private static String setting(Asked asked, String words, String field, LongFunction<String> format) {
        if (asked.amount() == Quantities.ABSENT) {
            return "no " + words + (asked.owner() == Asked.Owner.CONTAINERS ? " of all containers" : "");
        }
        String owner = switch (asked.owner()) {
            case SELF -> "";
            case POD -> " of the pod";
            case CONTAINERS -> " of its containers";
            case PODS -> " of its pods";
        };
        return field + " " + format.apply(asked.amount()) + owner;
    }

    static String verdict(PodReport.FileCheck file) {
        if (Boolean.TRUE.equals(file.bypassed())) {
            return "NO EFFECT: its containers are outside";
        }
        return file.verdict()
                .in(Audit.Verdict.class)
                .map(known -> verdict(known, file))
                .orElse(file.verdict().text());
    }

    private static String verdict(Audit.Verdict verdict, PodReport.FileCheck file) {
        return switch (verdict) {
            case AS_ASKED -> "as asked";
            case DIFFERS -> "differs";
            case DRIFT -> "DRIFT";
            case RESIZING -> "resize in progress";
            case NOT_THERE ->
                file.file().is(EnforcedFile.OOM_SCORE_ADJ) ? "no visible process" : "not supported by this kernel";
            case UNKNOWN -> "not compared";
        };
    }
}
