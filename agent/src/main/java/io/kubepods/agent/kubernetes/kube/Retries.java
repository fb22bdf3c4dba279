package io.kubepods.agent.kubernetes.kube;

import java.io.EOFException;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Decides when the plugin repeats one request (client-go/rest/with_retry.go, 1.36). The agent's callers choose their own delays.
 * fabric8 8.0.0 does not wait for Retry-After, and repeats a query that has timed out.
 */
final class Retries {
    private static final int MAX_RETRIES = 10;
    private static final Duration AFTER_BROKEN_CONNECTION = Duration.ofSeconds(1);

    /** The messages of a broken connection, for which the JDK has no exception of its own. */
    private static final Pattern BROKEN_CONNECTION = Pattern.compile(
            "(?i)connection reset|broken pipe|forcibly closed|EOF reached|received no bytes|terminated the handshake|connection closed");

    private int retryCount;
    private Duration timeLeft;

    /** Creates the retries of one request. They stop when attempts and waits have used up the timeout. */
    Retries(Duration timeout) {
        timeLeft = timeout;
    }

    /**
     * Waits and returns true if the request is to be repeated. Otherwise returns false at once.
     *
     * @param attemptDuration counts towards the timeout, which the JDK sometimes reports as a closed connection
     */
    boolean waitAfter(ApiException failure, Duration attemptDuration) throws InterruptedException {
        timeLeft = timeLeft.minus(attemptDuration);
        Duration delay = retryDelay(failure).orElse(null);
        if (delay == null || ++retryCount > MAX_RETRIES || delay.compareTo(timeLeft) > 0) {
            return false;
        }
        timeLeft = timeLeft.minus(delay);
        Thread.sleep(delay.toMillis());
        return true;
    }

    private static Optional<Duration> retryDelay(ApiException failure) {
        if (failure.hasRetryAfter() && (failure.status() == 429 || failure.status() >= 500)) {
            return Optional.of(failure.retryAfter());
        }
        if (failure.reason() == ApiException.Reason.CONNECTION) {
            for (Throwable cause = failure.getCause(); cause != null; cause = cause.getCause()) {
                if (cause instanceof EOFException
                        || BROKEN_CONNECTION
                                .matcher(String.valueOf(cause.getMessage()))
                                .find()) {
                    return Optional.of(AFTER_BROKEN_CONNECTION);
                }
            }
        }
        return Optional.empty();
    }
}
