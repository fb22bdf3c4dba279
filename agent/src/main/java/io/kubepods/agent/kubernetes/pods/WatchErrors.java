package io.kubepods.agent.kubernetes.pods;

import io.kubepods.agent.kubernetes.kube.ApiException.Reason;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Counts problems with the API server by reason, and logs each different one at most once an hour.
 *
 * <p>May be used by any thread.
 */
final class WatchErrors {
    private static final Logger log = LoggerFactory.getLogger(WatchErrors.class);
    private static final long LOG_INTERVAL_NANOS = 3_600_000_000_000L;
    private static final int MAX_LOGGED_PER_REASON = 10;
    private static final Pattern DIGITS = Pattern.compile("\\d+");

    private final LongSupplier nanos;
    private final AtomicLongArray counts = new AtomicLongArray(Reason.values().length);

    /** When messages were logged. Their numbers are left out, because they may differ each time. */
    private final Map<Reason, Map<String, Long>> logged = new EnumMap<>(Reason.class);

    WatchErrors(LongSupplier nanos) {
        this.nanos = nanos;
    }

    long count(Reason reason) {
        return counts.get(reason.ordinal());
    }

    /** Counts an error without logging it. Use it for errors that are often harmless. */
    void addQuietly(Reason reason) {
        counts.getAndIncrement(reason.ordinal());
    }

    /** Counts an error, and logs its message of whole sentences if that is due. Returns true if it was logged. */
    synchronized boolean add(Reason reason, String message) {
        addQuietly(reason);
        long now = nanos.getAsLong();
        Map<String, Long> loggedAt = logged.computeIfAbsent(reason, _ -> new HashMap<>());
        loggedAt.values().removeIf(time -> now - time >= LOG_INTERVAL_NANOS);
        String withoutDigits = DIGITS.matcher(message).replaceAll("");
        if (loggedAt.size() >= MAX_LOGGED_PER_REASON || loggedAt.putIfAbsent(withoutDigits, now) != null) {
            return false;
        }
        log.warn(
                "{} Logged at most once an hour; kubepods_agent_pod_watch_errors_total{reason=\"{}\"} counts all.",
                message,
                reason.label());
        return true;
    }
}
