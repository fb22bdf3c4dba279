package io.kubepods.linux.cgroup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.NodeArchive;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Files of a new container from two real kernels. The parsers must know every key. */
class CapturesTest {
    @TempDir
    static Path captures;

    @BeforeAll
    static void unpack() throws IOException {
        for (String version : List.of("6.1.192", "6.12.117")) {
            NodeArchive.unpack(Path.of("src/test/resources/captures", version + ".txt"), captures.resolve(version));
        }
    }

    private static byte @Nullable [] capture(String version, CgroupFile file) {
        Path path = captures.resolve(version).resolve(file.fileName());
        try {
            return Files.exists(path) ? Files.readAllBytes(path) : null;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @ParameterizedTest
    @EnumSource
    void everyFileIsWellFormedAndEveryKeyKnown(CgroupFile file) {
        for (String version : List.of("6.1.192", "6.12.117")) {
            byte[] text = capture(version, file);
            if (text == null) {
                continue;
            }
            InterfaceFile parser = file.newParser();
            assertTrue(parser.parse(text, text.length), () -> file.fileName() + " of " + version);
            assertEquals(0, parser.unknownKeys(), () -> file.fileName() + " of " + version);
        }
    }

    @Test
    void onlyTheNewerHasALocalThrottledTime() {
        Set<CgroupFile> missing = new TreeSet<>();
        for (CgroupFile file : EnumSet.complementOf(EnumSet.of(CgroupFile.MEMORY_SWAP_PEAK))) { // was not captured
            assertTrue(capture("6.12.117", file) != null, file.fileName());
            if (capture("6.1.192", file) == null) {
                missing.add(file);
            }
        }
        assertEquals(Set.of(CgroupFile.CPU_STAT_LOCAL), missing);
    }

    @ParameterizedTest
    @ValueSource(strings = {"6.1.192", "6.12.117"})
    void everyLineOfTheFlatKeyedFilesIsAValue(String version) {
        check(version, CgroupFile.CPU_STAT, CpuStat.class);
        check(version, CgroupFile.MEMORY_STAT, MemoryStat.class);
        check(version, CgroupFile.MEMORY_EVENTS, MemoryEvents.class);
        check(version, CgroupFile.MEMORY_SWAP_EVENTS, SwapEvents.class);
        check(version, CgroupFile.CGROUP_EVENTS, CgroupEvents.class);
    }

    private static <K extends Enum<K>> void check(String version, CgroupFile file, Class<K> keys) {
        FlatKeyed<K> parser = new FlatKeyed<>(new FlatKeyed.Keys<>(keys));
        byte[] text = capture(version, file);
        assertFalse(text == null, file.fileName());
        if (text != null) {
            parser.parse(text, text.length);
            Set<String> lines = new TreeSet<>();
            for (K key : keys.getEnumConstants()) {
                if (parser.get(key) != Value.ABSENT) {
                    lines.add(key.name().toLowerCase(Locale.ROOT) + " " + parser.get(key));
                }
            }
            assertEquals(
                    new TreeSet<>(
                            new String(text, StandardCharsets.US_ASCII).lines().toList()),
                    lines);
        }
    }
}
