package io.kubepods.linux.kernel;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.ObjLongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Counts errors by file name and problem. Logs the first error of each such pair, and then at most one an hour.
 *
 * <p>Safe for use by several threads.
 */
public final class ErrorCounts {
    private static final Logger log = LoggerFactory.getLogger(ErrorCounts.class);

    /** A file name and its problem: the name of an errno, or {@code malformed}. */
    public record Kind(String file, String problem) {}

    private static final class Seen {
        final OncePerHour logged = new OncePerHour();
        long count;
    }

    private final String metric;
    private final Map<Kind, Seen> seen = new LinkedHashMap<>();

    /** @param metric the metric that exports these counts, for the log line */
    public ErrorCounts(String metric) {
        this.metric = metric;
    }

    /**
     * Counts an error.
     *
     * @param file the file name, which is the same for all cgroups: cpu.stat, oom_score_adj
     * @param path the full path, for the log line
     * @param now {@link System#nanoTime()}
     */
    public synchronized void count(String file, String problem, Object path, long now) {
        Seen errors = seen.computeIfAbsent(new Kind(file, problem), _ -> new Seen());
        errors.count++;
        if (errors.logged.isDue(now)) {
            log.warn(
                    "{}: {}. Further errors of this kind are counted in {} and not logged for an hour.",
                    path,
                    problem,
                    metric);
        }
    }

    public synchronized long count(Kind kind) {
        Seen errors = seen.get(kind);
        return errors == null ? 0 : errors.count;
    }

    public synchronized void forEach(ObjLongConsumer<Kind> each) {
        seen.forEach((kind, errors) -> each.accept(kind, errors.count));
    }
}
