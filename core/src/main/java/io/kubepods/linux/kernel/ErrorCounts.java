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

    private static final class Tally {
        final OncePerHour warning = new OncePerHour();
        long count;
    }

    private final String metric;
    private final Map<Kind, Tally> tallies = new LinkedHashMap<>();

    /** Creates empty counts. The log line names {@code metric}, which exports them. */
    public ErrorCounts(String metric) {
        this.metric = metric;
    }

    /**
     * Counts an error at this {@link System#nanoTime()}, and logs it if its kind is due.
     *
     * @param file the file name, which is the same for all cgroups: cpu.stat, oom_score_adj
     * @param path the full path, for the log line
     */
    public synchronized void count(String file, String problem, Object path, long now) {
        Tally tally = tallies.computeIfAbsent(new Kind(file, problem), _ -> new Tally());
        tally.count++;
        if (tally.warning.isDue(now)) {
            log.warn(
                    "{}: {}. Further errors of this kind are counted in {} and not logged for an hour.",
                    path,
                    problem,
                    metric);
        }
    }

    /** Returns the number of errors of this kind so far. */
    public synchronized long count(Kind kind) {
        Tally tally = tallies.get(kind);
        return tally == null ? 0 : tally.count;
    }

    public synchronized void forEach(ObjLongConsumer<Kind> action) {
        tallies.forEach((kind, tally) -> action.accept(kind, tally.count));
    }
}
