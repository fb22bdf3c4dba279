package io.kubepods;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** A monotonic clock and a wall clock, which move together, and only when the test moves them. Any thread may read them. */
public final class SimulatedClock implements InstantSource {
    public static final Instant START = Instant.parse("2026-03-01T10:00:00Z");

    private final AtomicLong nanos = new AtomicLong();
    private final AtomicLong epochNanos = new AtomicLong(ChronoUnit.NANOS.between(Instant.EPOCH, START));

    /** Returns the monotonic time, in place of {@link System#nanoTime()}. It starts at 0. */
    public long nanos() {
        return nanos.get();
    }

    @Override
    public Instant instant() {
        return Instant.EPOCH.plusNanos(epochNanos.get());
    }

    @Override
    public long millis() {
        return TimeUnit.NANOSECONDS.toMillis(epochNanos.get());
    }

    public void advanceNanos(long elapsed) {
        nanos.addAndGet(elapsed);
        epochNanos.addAndGet(elapsed);
    }

    public void advanceSeconds(long elapsed) {
        advanceNanos(TimeUnit.SECONDS.toNanos(elapsed));
    }

    public void advance(Duration elapsed) {
        advanceNanos(elapsed.toNanos());
    }

    public void advanceTo(Instant time) {
        advance(Duration.between(instant(), time));
    }

    /** Sets only the monotonic clock. */
    public void setNanos(long value) {
        nanos.set(value);
    }

    /** Sets only the wall clock. */
    public void setTime(Instant time) {
        epochNanos.set(ChronoUnit.NANOS.between(Instant.EPOCH, time));
    }
}
