package io.kubepods.diagnosis.alert;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kubepods.diagnosis.problems.Alert;
import io.kubepods.diagnosis.problems.ProblemHistory;
import io.kubepods.diagnosis.problems.Trigger;
import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Each character is one minute. In the input, # is the problem, . its absence, ? an outdated status, D a deleted pod, and R a restart of the agent.
 * The states are pending (p), paused (_), firing (F), holding (H) and over (x).
 */
class LastingAlertTest {
    private static final Harm.Lasting HARM = new Harm.Lasting(
            Trigger.afterMinutes(Alert.RECLAIMING, 4),
            AlertLabels.ofNode(Alert.RECLAIMING, "", ""),
            50,
            ProblemHistory.UNKNOWN);

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            opens after its time             | ######                 | ppppFF
            closes after three minutes       | #####....              | ppppFHH__
            adds up across a pause           | ###..###               | ppp__ppF
            holds for twice the longest gap  | ###..###.......        | ppp__ppFHHHHH__
            starts again after it has closed | #####...#####          | ppppFHH_ppppF
            is forgotten after a long pause  | ##................     | pp_______________x
            ends with its pod                | #####D                 | ppppFx
            does not open on an old status   | ###??????##            | ppp______pp
            does not close on an old status  | #####??????#           | ppppFFFFFFFF
            gives a new agent 15 minutes     | #####R...............  | ppppFHHHHHHHHHHHHHHHx
            keeps its time across a restart  | ###R###                | ppp_ppF
            """)
    void follows(String name, String input, String expected) {
        Instant now = Instant.parse("2026-01-01T00:00:00Z");
        LastingAlert alert = new LastingAlert(AlertKey.of(HARM), "", now);
        StringBuilder states = new StringBuilder();
        for (int minute = 0; minute < input.length(); minute++, now = now.plusSeconds(60)) {
            char event = input.charAt(minute);
            if (event == 'R') {
                alert = LastingAlert.restore(alert.save(), Alert.RECLAIMING, now);
            }
            alert.update(
                    event == '#' || event == '?' ? HARM : null, new PodStatus(null, event == 'D', event == '?'), now);
            if (alert.isDue()) {
                alert.open();
            }
            states.append(
                    switch (alert.state()) {
                        case PENDING -> 'p';
                        case PAUSED -> '_';
                        case FIRING -> 'F';
                        case HOLDING -> 'H';
                        case OVER -> 'x';
                    });
        }

        assertEquals(expected, states.toString());
    }
}
