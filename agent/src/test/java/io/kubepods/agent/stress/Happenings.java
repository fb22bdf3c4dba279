package io.kubepods.agent.stress;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

/** Random events by name: how long each lasts, and how often it happened. */
final class Happenings {
    private static final int REMEMBERED = 20;

    private final Random random;
    private final Map<String, Long> counts = new TreeMap<>();
    private final Map<String, Long> until = new HashMap<>();
    private final Deque<String> lately = new ArrayDeque<>();
    private long second;

    Happenings(Random random) {
        this.random = random;
    }

    void nextSecond() {
        second++;
    }

    long second() {
        return second;
    }

    boolean lasts(String what) {
        return until.getOrDefault(what, 0L) > second;
    }

    /** Returns true if an event starts now. It happens once early, and then every few seconds on average. */
    boolean begins(String what, int every, int atMost) {
        boolean isDue = !counts.containsKey(what) && second >= every / 4;
        if (lasts(what) || (!isDue && random.nextInt(every) != 0)) {
            return false;
        }
        until.put(what, second + 1 + random.nextInt(atMost));
        counts.merge(what, 1L, Long::sum);
        lately.add(second + " " + what);
        if (lately.size() > REMEMBERED) {
            lately.remove();
        }
        return true;
    }

    void endAll() {
        until.clear();
    }

    Map<String, Long> counts() {
        return counts;
    }

    @Override
    public String toString() {
        return "second " + second + ", after " + lately;
    }
}
