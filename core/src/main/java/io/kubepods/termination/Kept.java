package io.kubepods.termination;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** An entry of a list that expires some time after its pod is gone. */
final class Kept<T> {
    T value;
    boolean isPodGone;
    private long podSeenNanos;

    Kept(T value, long now) {
        this.value = value;
        podSeenNanos = now;
    }

    /** True if the pod has been gone for longer than {@code keptFor}. Call regularly: it also notes the pod's state. */
    boolean hasExpired(boolean isPodThere, Duration keptFor, long now) {
        isPodGone = !isPodThere;
        podSeenNanos = isPodThere ? now : podSeenNanos;
        return now - podSeenNanos > keptFor.toNanos();
    }

    static <T> Stream<T> values(List<Kept<T>> all) {
        return all.stream().map(each -> each.value);
    }
}
