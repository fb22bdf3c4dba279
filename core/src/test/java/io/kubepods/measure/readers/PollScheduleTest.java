package io.kubepods.measure.readers;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class PollScheduleTest {
    private final List<String> polled = new ArrayList<>();
    private final Set<String> busy = new HashSet<>();
    private final PollSchedule<String> schedule = new PollSchedule<>(5, busy::contains, polled::add);

    private int polls(String element, int ticks) {
        polled.clear();
        for (int i = 0; i < ticks; i++) {
            schedule.tick();
        }
        return Collections.frequency(polled, element);
    }

    @Test
    void pollsInEachTickOrInEachFifth() {
        schedule.add("api");
        assertEquals(4, polls("api", 20));

        busy.add("api");
        schedule.wake("api");
        assertEquals(20, polls("api", 20));

        busy.clear();
        polls("api", 5);
        assertEquals(4, polls("api", 20));

        schedule.remove("api");
        assertEquals(0, polls("api", 20));
    }

    @Test
    void noticesInItsTurnThatAnElementNeedsEveryTick() {
        schedule.add("api");
        polls("api", 1);
        busy.add("api");
        polls("api", 5);
        assertEquals(20, polls("api", 20));
    }

    @Test
    void spreadsTurnsEvenlyAndKeepsThemWhenOthersAreRemoved() {
        List<String> all = List.of("a", "b", "c", "d", "e", "f", "g", "h", "i", "api");
        all.forEach(schedule::add);
        polls("api", 1);
        assertEquals(2, polled.size());

        int polls = 0;
        for (String other : all.subList(0, 5)) {
            schedule.remove(other);
            polls += polls("api", 1);
        }
        assertEquals(1, polls);
    }
}
