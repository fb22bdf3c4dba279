package io.kubepods.measure.readers;

/** The tick that is running, which all CPU readers share. Times are from {@link System#nanoTime()}. */
final class CpuTick {
    /** If ticks are longer than this, everything is read in each: the history needs the CPU time every ten seconds. */
    private static final long SLOW_NANOS = 2_000_000_000L;

    private long number;
    private long previous;
    private long now;
    private double waitingByStealTime;
    private long throttledMicros;

    void begin(long time, double shareWaitingByStealTime) {
        number++;
        previous = now;
        now = time;
        waitingByStealTime = shareWaitingByStealTime;
    }

    /** 1 for the first tick. */
    long number() {
        return number;
    }

    long now() {
        return now;
    }

    /** The time of the previous tick. */
    long previous() {
        return previous;
    }

    boolean isSlow() {
        return now - previous > SLOW_NANOS;
    }

    /** A container's share of waiting up to which steal time is the main cause; 0 if little is stolen. */
    double waitingByStealTime() {
        return waitingByStealTime;
    }

    void addThrottled(long micros) {
        throttledMicros += micros;
    }

    /** The throttled time of all containers since the agent's start, summed over CPUs. */
    long throttledMicros() {
        return throttledMicros;
    }
}
