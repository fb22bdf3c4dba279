package io.kubepods.linux.cgroup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MemoryStatTest extends FlatKeyedLies<MemoryStat> {
    MemoryStatTest() {
        super(MemoryStat.class);
    }

    @Test
    void linux54HasNoSuffixes() {
        gives(
                "anon 1\nslab 2\npgfault 3\nworkingset_refault 7\nworkingset_activate 8\n",
                Map.of(
                        MemoryStat.ANON, 1L,
                        MemoryStat.SLAB, 2L,
                        MemoryStat.PGFAULT, 3L,
                        MemoryStat.WORKINGSET_REFAULT, 7L,
                        MemoryStat.WORKINGSET_ACTIVATE, 8L));
    }

    /** Many keys are prefixes of others: file and file_thp, pgscan and pgscan_direct, zswap and zswapped. */
    @Test
    void keysThatBeginAlike() {
        gives(
                "file_thp 1\nfile 2\npgscan_direct 3\npgscan 4\nzswapped 5\nzswap 6\n",
                Map.of(
                        MemoryStat.FILE_THP, 1L,
                        MemoryStat.FILE, 2L,
                        MemoryStat.PGSCAN_DIRECT, 3L,
                        MemoryStat.PGSCAN, 4L,
                        MemoryStat.ZSWAPPED, 5L,
                        MemoryStat.ZSWAP, 6L));
    }

    @Test
    void anyKeyCanBeStoredWhereverItStands() {
        byte[] text = whole().getBytes(StandardCharsets.US_ASCII);
        Map<String, Object> values = parsed(whole());
        for (MemoryStat key : MemoryStat.values()) {
            FlatKeyed<MemoryStat> file =
                    new FlatKeyed<>(new FlatKeyed.Keys<>(MemoryStat.class, each -> each == key || each.isStored()));
            assertTrue(file.parse(text, text.length));
            assertEquals(values.get(key.name()), file.get(key));
            assertEquals(0, file.unknownKeys());
        }
    }

    @Test
    void readingASkippedKeySaysWhatToChange() {
        FlatKeyed<MemoryStat> file = new FlatKeyed<>(new FlatKeyed.Keys<>(MemoryStat.class, _ -> false));
        assertEquals(
                "The value of PGREFILL is not stored. Mark the key as STORED in MemoryStat.",
                assertThrows(IllegalArgumentException.class, () -> file.get(MemoryStat.PGREFILL))
                        .getMessage());
    }
}
