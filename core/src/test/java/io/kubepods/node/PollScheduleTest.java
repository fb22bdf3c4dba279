package io.kubepods.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class PollScheduleTest {
    private final List<String> looked = new ArrayList<>();

    private void ticks(PollSchedule<String> turns) {
        for (int tick = 1; tick <= 20; tick++) {
            turns.tick(List.of("api"), false, tick);
        }
    }

    @Test
    void atEachTickOrAtEachFifth() {
        ticks(new PollSchedule<>(5, one -> true, looked::add));
        assertEquals(20, looked.size());
        looked.clear();
        ticks(new PollSchedule<>(5, one -> false, looked::add));
        assertEquals(4, looked.size());
    }

    /** Here the cgroup is read anyway only in the ticks of its turn. It must still be read. */
    @Test
    void nobodyMissesHisTurn() {
        int[] asked = {0};
        PollSchedule<String> turns = new PollSchedule<>(5, one -> asked[0] % 5 == 0, looked::add);
        for (int tick = 1; tick <= 20; tick++) {
            asked[0] = tick;
            turns.tick(List.of("api"), false, tick);
        }
        assertEquals(4, looked.size());
    }
}
