package io.kubepods.sampler;

import io.kubepods.kernel.OncePerHour;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Counts the diagnoses that failed because of a bug, and logs one an hour. */
public final class CheckFailures {
    private static final Logger log = LoggerFactory.getLogger(CheckFailures.class);

    private final OncePerHour logged = new OncePerHour();
    private long count;

    synchronized void add(RuntimeException bug, long now) {
        count++;
        if (logged.isDue(now)) {
            log.error("The diagnosis of a pod failed, so its problems are missing. Please report this bug.", bug);
        }
    }

    public synchronized long count() {
        return count;
    }
}
