package io.kubepods.diagnosis.problems.checks;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kubepods.diagnosis.problems.FactsText;
import io.kubepods.measure.audit.Finding;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PodChecksTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            network.listenOverflows=4, network.hasRecentOverflows=true | 15 dropped 4 attempts to connect…
            network.listenOverflows=1 | 0 dropped 1 attempt to connect…
            network.listenOverflows=0, network.hasRecentOverflows=true | fine
            network.isHidden=true | not checked: connections (the agent sees no process of the pod)
            """)
    void listenOverflows(String facts, String verdict) {
        FactsText.assertVerdict(verdict, FactsText.verdict(new ListenOverflows(), facts));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            network.sentSegments=20000, network.resentSegments=1000 | 15 had to send 5 % of its TCP segments again…
            network.sentSegments=20000, network.resentSegments=999 | fine
            network.sentSegments=60000, network.resentSegments=1000 | fine
            """)
    void retransmissions(String facts, String verdict) {
        FactsText.assertVerdict(verdict, FactsText.verdict(new Retransmissions(), facts));
    }

    @Test
    void driftNeedsTwoReadsAndASpec() {
        String differs =
                "files.differences.0.file=memory.max, files.differences.0.actual=1, files.differences.0.expected=2";
        String confirmed = differs + ", files.differences.0.isConfirmed=true";
        FactsText.assertVerdict(
                "40 memory.max differs from the spec. memory.max is 1, but should be 2.…",
                FactsText.verdict(new Drift(), "app", confirmed + ", files.differences.0.isTooTight=true"));
        FactsText.assertVerdict(
                "0 memory.max differs from the spec.…", FactsText.verdict(new Drift(), "app", confirmed));
        FactsText.assertVerdict("not checked: the kernel's files…", FactsText.verdict(new Drift(), "app", differs));
        assertEquals("fine", FactsText.verdict(new Drift(), "app", ""));
        FactsText.assertVerdict("not checked: the spec…", FactsText.verdict(new Drift(), ""));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            SIDECAR_DEMOTES_POD | SIDECAR_DEMOTES_POD | 0 without this container the pod would be Guaranteed…
            OOM_GROUP_RESET | OOM_GROUP_RESET | 5 memory.oom.group was reset…
            OOM_GROUP_RESET | SIDECAR_DEMOTES_POD | fine
            """)
    void findings(Finding checked, Finding found, String verdict) {
        FactsText.assertVerdict(verdict, FactsText.verdict(new AuditFinding(checked), "files.findings=" + found));
    }
}
