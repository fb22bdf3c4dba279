package io.kubepods.agent.view;

import io.kubepods.diagnosis.report.PodReport;
import io.kubepods.measure.audit.Audit;
import io.kubepods.measure.audit.EnforcedFile;

/** Says in words how a kernel file compares with the pod's spec. */
final class AuditSentences {
    private AuditSentences() {}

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
