package io.kubepods.measure;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kubepods.linux.cgroup.Value;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LimitUseTest {
    @ParameterizedTest
    @CsvSource({
        // share, near the limit
        "1.2, true",
        "0.9, true",
        "0.899, false",
        "NaN, false",
    })
    void isAProblemFrom(double share, boolean isNear) {
        assertEquals(isNear, LimitUse.isNear(share));
    }

    @Test
    void shareOfALimit() {
        assertEquals(0.9, LimitUse.share(90, 100));
        assertEquals(0, LimitUse.share(0, 100));
        for (long noLimit : new long[] {0, Value.MAX, Value.ABSENT}) {
            assertEquals(Double.NaN, LimitUse.share(90, noLimit));
        }
        assertEquals(Double.NaN, LimitUse.share(Value.ABSENT, 100));
    }
}
