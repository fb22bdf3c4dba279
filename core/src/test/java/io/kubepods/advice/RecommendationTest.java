package io.kubepods.advice;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kubepods.kubelet.Quantities;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RecommendationTest {
    /** A fractional limit above one core is a finding. */
    @ParameterizedTest
    @CsvSource({
        "200, 450, 450",
        "200, 1200, 2000",
        "1000, 1100, 1000",
        "1500, 1200, 1500",
        "-1, 1100, 2000",
        "1000, 2000, 2000"
    })
    void cpuLimitsAboveOneCoreAreWhole(long now, long need, long recommended) {
        long current = now < 0 ? Quantities.ABSENT : now;
        assertEquals(
                recommended,
                new ResourceSetting("limits.cpu", current, need, false, new Basis(Basis.Kind.UNCHANGED)).recommended());
    }
}
