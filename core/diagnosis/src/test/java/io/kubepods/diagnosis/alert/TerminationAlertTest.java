package io.kubepods.diagnosis.alert;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.diagnosis.problems.Alert;
import io.kubepods.diagnosis.problems.Trigger;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Each character is one minute. In the input, a digit is a number of kills, and ? an outdated status. From C on the kills are cured, and from D on the
 * pod is deleted. R restarts the agent, and [ and ] stop and start the scrapes. The states are idle (_), pending (p), unscraped (U), firing (F) and
 * ending (E).
 */
class TerminationAlertTest {
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
    private static final AlertLabels LABELS = AlertLabels.ofNode(Alert.OOM, "", "");

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            lasts ten minutes                | 1 | 1...........         | FFFFFFFFFF__         | 1
            opens at the third               | 3 | 1.1.1.               | ppppFF               | 3
            kills at one moment are no loop  | 3 | 3.1.1                | ppppF                | 5
            holds for twice the longest gap  | 1 | 1.....1............. | FFFFFFFFFFFFFFFFFF__ | 2
            outlasts a gap if it may be batch| 1 | 1.D.........         | FFEEEEEEEE__         | 1
            reports a deleted pod once       | 1 | D1...........        | _FEEEEEEEEE__        | 1
            a deleted pod begins no loop     | 3 | 11D1.                | ppppp                | 3
            a cure starts a new count        | 3 | 111C111              | ppF_ppF              | 3
            waits for a scrape               | 1 | [1...........]...    | _UUUUUUUUUUUUFF__    | 1
            also across a restart            | 1 | [1...........R]...   | _UUUUUUUUUUUUUFF__   | 1
            a restart repeats nothing        | 1 | 1R.........R.        | FFFFFFFFFF___        | 1
            does not close on an old status  | 1 | 1????????????...     | FFFFFFFFFFFFFF__     | 1
            """)
    void follows(String name, int needed, String input, String expected, int count) {
        TerminationAlert alert = new TerminationAlert(new AlertKey(Alert.OOM, "", "", "", ""));
        List<Harm.Terminated> harms = new ArrayList<>();
        StringBuilder states = new StringBuilder();
        for (int minute = 0; minute < input.length(); minute++) {
            Instant now = START.plusSeconds(60L * minute);
            String past = input.substring(0, minute + 1);
            char event = input.charAt(minute);
            for (int kill = 0; kill < Character.digit(event, 10); kill++) {
                harms.add(new Harm.Terminated(
                        Trigger.at(Alert.OOM, needed),
                        LABELS,
                        "",
                        50,
                        SpecLimits.NONE,
                        10L * minute + kill,
                        now,
                        false,
                        null,
                        null));
            }
            if (event == 'C') {
                harms.clear();
            } else if (event == 'R') {
                alert = TerminationAlert.restore(alert.save(), Alert.OOM);
            }
            alert.update(harms, new PodStatus(null, past.contains("D"), event == '?'), START, now);
            if (alert.isDue()) {
                alert.open();
            }
            if (past.contains("[") == past.contains("]")) {
                alert.scraped(now);
            }
            states.append(
                    switch (alert.state()) {
                        case IDLE -> '_';
                        case PENDING -> 'p';
                        case UNSCRAPED -> 'U';
                        case FIRING -> 'F';
                        case ENDING -> 'E';
                    });
        }

        assertEquals(expected, states.toString());
        assertEquals(count, alert.tally().count());
    }

    /** Otherwise, failed Jobs would fill the list of alerts and the state file. */
    @Test
    void aPendingAlertIsForgottenWhenItsPodAndItsRecordsAreGone() {
        PodStatus deleted = new PodStatus(null, true, false);
        TerminationAlert alert = new TerminationAlert(new AlertKey(Alert.OOM, "", "", "", ""));
        Harm.Terminated first = new Harm.Terminated(
                Trigger.at(Alert.OOM, 3), LABELS, "", 50, SpecLimits.NONE, 1, START, false, null, null);
        alert.update(List.of(first), PodStatus.NONE, START, START);
        assertFalse(alert.canBeForgotten(deleted, START));

        alert.tally().keepOnly(Set.of());

        assertFalse(alert.canBeForgotten(PodStatus.NONE, START));
        assertTrue(alert.canBeForgotten(deleted, START));
    }
}
