package io.kubepods.measure.throttling;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.linux.cgroup.CgroupFile;
import io.kubepods.linux.cgroup.CpuMax;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Counters in, ratio and delay out. */
class ContainerCpuTest {
    private static final long SECOND = 1_000_000_000L;

    private final ContainerCpu cpu = new ContainerCpu(new PodCpu(), true);
    private final long[] totals = new long[4];
    private long now;

    /** Each second is "usage in ms, periods, throttled periods, throttled time in ms". The first row is the example in DelayEstimator and package-info. */
    @ParameterizedTest
    @CsvSource({
        "20000, 0 0 0 0; 12 2 0 0; 100 6 4 320; 12 2 0 0, 0.4, 0.296",
        "20000, 10 2 0 0; 40 6 1 80; 10 2 0 0, 0.1, 0.08",
        "40000, 10 2 0 0; 50 6 1 360; 10 2 0 0, 0.1, 0.09",
        "20000, 50 10 0 0, 0, NaN",
        "20000, 0 0 0 0; 40 9 1 80, NaN, 0.08",
    })
    void ratioAndDelay(long quotaMicros, String seconds, double ratio, double delaySeconds) {
        for (String second : seconds.split("; ", -1)) {
            add(second, quotaMicros);
        }
        assertEquals(ratio, cpu.window().ratio(), 1e-9);
        assertEquals(delaySeconds, cpu.delaySeconds(), 0.01);
    }

    @Test
    void aNewLimitStartsNewCounts() {
        add("0 0 0 0", 20_000);
        add("100 10 4 320", 20_000);
        assertTrue(cpu.delaySeconds() > 0);
        add("100 10 0 0", 50_000);
        add("100 10 0 0", 50_000);
        assertEquals(0, cpu.window().ratio());
        assertEquals(Double.NaN, cpu.delaySeconds());
    }

    private void add(String second, long quotaMicros) {
        String[] rises = second.split(" ", -1);
        for (int i = 0; i < totals.length; i++) {
            totals[i] += Long.parseLong(rises[i]);
        }
        byte[] text = (quotaMicros + " 100000\n").getBytes(StandardCharsets.US_ASCII);
        CpuMax limit = (CpuMax) CgroupFile.CPU_MAX.newParser();
        assertTrue(limit.parse(text, text.length));
        now += SECOND;
        cpu.add(
                now - SECOND,
                now,
                new CpuCounters().set(1_000 * totals[0], totals[1], totals[2], 1_000 * totals[3]),
                limit,
                false);
    }
}
