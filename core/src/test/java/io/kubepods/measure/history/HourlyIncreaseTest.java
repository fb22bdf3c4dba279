package io.kubepods.measure.history;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class HourlyIncreaseTest {
    private static final long MINUTE = 60_000_000_000L;

    @Test
    void keepsAnIncreaseForAnHour() {
        HourlyIncrease bursts = new HourlyIncrease();
        bursts.add(-15 * MINUTE, 100);
        assertEquals(0, bursts.get(), "the first value is only the start");
        bursts.add(-11 * MINUTE, 140);
        bursts.add(49 * MINUTE, 141);
        assertEquals(41, bursts.get());
        bursts.add(50 * MINUTE, 141);
        assertEquals(1, bursts.get());
        bursts.add(9_000 * MINUTE, 141);
        assertEquals(0, bursts.get());
    }
}
