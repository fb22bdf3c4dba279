package io.kubepods.agent.kubernetes.pods;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.agent.kubernetes.kube.ApiException.Reason;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class WatchErrorsTest {
    private final AtomicLong now = new AtomicLong();
    private final WatchErrors errors = new WatchErrors(now::get);

    @Test
    void logsEachCauseOncePerHour() {
        assertTrue(errors.add(Reason.CONNECTION, "connection refused"));
        assertFalse(errors.add(Reason.CONNECTION, "connection refused"));
        assertTrue(errors.add(Reason.CONNECTION, "TLS: unknown certificate"), "a new cause of the same reason");
        assertFalse(errors.add(Reason.CONNECTION, "connection refused"));
        now.addAndGet(Duration.ofHours(1).toNanos());
        assertTrue(errors.add(Reason.CONNECTION, "connection refused"));
        assertEquals(5, errors.count(Reason.CONNECTION));
    }

    @Test
    void numbersAreNotANewCause() {
        assertTrue(errors.add(Reason.EXPIRED, "too old resource version: 17 (42)"));
        assertFalse(errors.add(Reason.EXPIRED, "too old resource version: 18 (43)"));
    }

    @Test
    void limitsTheLogIfEachMessageIsDifferent() {
        int logged = 0;
        for (String message = "x"; message.length() < 100; message += "x") {
            logged += errors.add(Reason.MALFORMED, message) ? 1 : 0;
        }
        assertEquals(10, logged);
        assertTrue(errors.add(Reason.CONNECTION, "connection refused"), "another reason");
    }
}
