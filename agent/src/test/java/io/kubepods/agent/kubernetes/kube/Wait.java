package io.kubepods.agent.kubernetes.kube;

import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;

/** Waits for another thread. There is no time limit, because JUnit's default timeout ends a test that hangs. */
public final class Wait {
    private static final long MIN_PAUSE_NANOS = 2_000_000;
    private static final long MAX_PAUSE_NANOS = 100_000_000;

    private Wait() {}

    /** Pauses longer after an expensive check, such as a scrape, so that it leaves the CPU to other threads and tests. */
    public static void until(String what, Callable<Boolean> condition) throws Exception {
        for (long begin = System.nanoTime(); !condition.call(); begin = System.nanoTime()) {
            LockSupport.parkNanos(Math.min(MIN_PAUSE_NANOS + 9 * (System.nanoTime() - begin), MAX_PAUSE_NANOS));
            if (Thread.interrupted()) {
                System.out.println("Timed out waiting for: " + what);
                throw new InterruptedException(what);
            }
        }
    }
}
