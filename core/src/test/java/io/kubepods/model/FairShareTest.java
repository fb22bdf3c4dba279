package io.kubepods.model;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FairShareTest {
    /** An entry is its namespace, its cause and its age. */
    private static final FairShare<String> RULE =
            FairShare.<String>byNamespace(entry -> entry.substring(0, 1)).thenBy(entry -> entry.charAt(1));

    @ParameterizedTest
    @CsvSource({
        "ax1 ax2 bx3,             3, ax1 ax2 bx3, ''",
        "ax1 ax2 ax3 bx4,         3, ax1 ax2 bx4, ax3",
        "ax1 ax2 ax3 ay4 bx5,     3, ax1 ay4 bx5, ax2 ax3",
        "ax1 ay2 az3 bx4 bx5 bx6, 4, ax1 ay2 bx4 bx5, az3 bx6",
        "ax1 bx2 cx3,             2, ax1 bx2, cx3",
    })
    void theLargestGroupLosesItsOldest(String entries, int max, String kept, String dropped) {
        List<String> list = new ArrayList<>(List.of(entries.split(" ")));
        assertEquals(dropped, String.join(" ", RULE.trim(list, max)));
        assertEquals(kept, String.join(" ", list));
    }
}
