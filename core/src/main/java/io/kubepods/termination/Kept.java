package io.kubepods.termination;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** An entry of a list that expires some time after its pod is gone. */
final class Kept<T> {
    T value;
    boolean isPodGone;
    private long podSeenAt;

    Kept(T value, long now) {
        this.value = value;
        podSeenAt = now;
    }

    /** Call regularly, because it also notes whether the pod is still there. */
    boolean hasExpired(boolean isPodThere, Duration keptFor, long now) {
        isPodGone = !isPodThere;
        podSeenAt = isPodThere ? now : podSeenAt;
        return now - podSeenAt > keptFor.toNanos();
    }

    static <T> Stream<T> values(List<Kept<T>> all) {
        return all.stream().map(each -> each.value);
    }
}
