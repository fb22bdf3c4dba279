package io.kubepods.linux.cgroup;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class IoStatTest extends LiesToTheParser {
    private final IoStat file = new IoStat();

    /** Of a container on Linux 6.12, and of a disk with iocost. */
    @Override
    protected String whole() {
        return """
                98:0 rbytes=24576 wbytes=29360128 rios=19 wios=904 dbytes=0 dios=0
                259:17 rbytes=655360 wbytes=458752 rios=10 wios=745 dbytes=4096 dios=1 cost.usage=41 cost.wait=0
                """;
    }

    @Override
    protected Map<String, Object> parsed(byte[] text, int length) {
        file.parse(text, length);
        return fields();
    }

    private Map<String, Object> fields() {
        Map<String, Object> fields = new TreeMap<>();
        for (int i = 0; i < file.size(); i++) {
            int device = file.device(i);
            for (IoStat.Key key : IoStat.Key.values()) {
                long value = file.value(i, key);
                if (value != Value.ABSENT) {
                    fields.put(IoStat.major(device) + ":" + IoStat.minor(device) + " " + key, value);
                }
            }
        }
        return fields;
    }

    private void gives(String text, boolean isWellFormed, Map<String, Object> fields) {
        byte[] bytes = text.getBytes(StandardCharsets.US_ASCII);
        assertEquals(isWellFormed, file.parse(bytes, bytes.length));
        assertEquals(fields, fields());
    }

    @Test
    void everyDiskHasItsOwnValues() {
        gives(
                whole(),
                true,
                Map.of(
                        "98:0 RBYTES", 24_576L,
                        "98:0 WBYTES", 29_360_128L,
                        "98:0 RIOS", 19L,
                        "98:0 WIOS", 904L,
                        "259:17 RBYTES", 655_360L,
                        "259:17 WBYTES", 458_752L,
                        "259:17 RIOS", 10L,
                        "259:17 WIOS", 745L));
        assertEquals(2, file.size());
    }

    /** The root cgroup on Linux 6.12, and any cgroup on 5.15. */
    @ParameterizedTest
    @ValueSource(strings = {"43:480 \n7:1 \n8:0 rbytes=7 wios=3\n", "43:480 7:1 8:0 rbytes=7 wios=3\n"})
    void unusedDisksHaveNoValues(String text) {
        gives(text, true, Map.of("8:0 RBYTES", 7L, "8:0 WIOS", 3L));
        assertEquals(1, file.size());
    }

    @Test
    void aDiskRemovedWhileItWasOpenIsLeftOut() {
        gives("8:0 rbytes=7\n(unknown) rbytes=8\n8:16 rbytes=9\n", true, Map.of("8:0 RBYTES", 7L, "8:16 RBYTES", 9L));
    }

    @Test
    void aCgroupWithoutDiskAccess() {
        gives("", true, Map.of());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "8:0 rbytes=-1\n",
                "8:0 rbytes=\n",
                "8 rbytes=7\n",
                "8: rbytes=7\n",
                "8:x rbytes=7\n",
                "4096:0 rbytes=7\n",
                "8:1048576 rbytes=7\n",
                "8:0 rbytes=7",
                "8:0"
            })
    void malformed(String text) {
        gives(text, false, Map.of());
    }

    @Test
    void aMalformedDiskCostsItsOwnValuesOnly() {
        gives("8:0 rbytes=7\nsda rbytes=8\n8:16 rbytes=9\n", false, Map.of("8:0 RBYTES", 7L, "8:16 RBYTES", 9L));
    }
}
