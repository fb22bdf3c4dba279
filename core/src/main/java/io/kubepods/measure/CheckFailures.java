package io.kubepods.measure;

import io.kubepods.linux.kernel.OncePerHour;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Counts the checks and diagnoses that failed because of a bug, and logs one an hour. */
public final class CheckFailures {
    private static final Logger log = LoggerFactory.getLogger(CheckFailures.class);

    private final OncePerHour logged = new OncePerHour();
    private long count;

    public synchronized void add(RuntimeException bug) {
        count++;
        if (logged.isDue(System.nanoTime())) {
            log.error("A check of a pod failed, so a problem may be missing. Please report this bug.", bug);
        }
    }

    public synchronized long count() {
        return count;
    }
}
