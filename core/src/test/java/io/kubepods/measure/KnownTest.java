package io.kubepods.measure;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.kubepods.linux.cgroup.Value;
import io.kubepods.model.kubelet.Quantities;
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
