package io.kubepods.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.kubepods.cgroup.Value;
import io.kubepods.kubelet.Quantities;
import org.junit.jupiter.api.Test;

class KnownTest {
    @Test
    void whatIsNotKnownIsLeftOut() {
        assertNull(Known.amount(Quantities.ABSENT));
        assertNull(Known.amount(Value.ABSENT));
        assertNull(Known.amount(Value.MAX));
        assertEquals(0L, Known.amount(0));
    }
}
