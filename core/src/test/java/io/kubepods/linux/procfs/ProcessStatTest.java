package io.kubepods.linux.procfs;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kubepods.linux.cgroup.LiesToTheParser;
import io.kubepods.linux.cgroup.Value;
import io.kubepods.linux.kernel.Errno;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Field 22 of /proc/PID/stat. */
class ProcessStatTest extends LiesToTheParser {
    private static final int START_TIME = 22;
    private static final String BEFORE = " S 4690 4712 4713 0 -1 4194560 5489 1 70 2 505 338 3 4 20 6 17 8 ";

    @Override
    protected String whole() {
        return "4711 (java)" + BEFORE + "172631 546897920 21911 18446744073709551615 94563928739840\n";
    }

    @Override
    protected Map<String, Object> parsed(byte[] text, int length) {
        long time = ProcessStat.number(text, length, START_TIME);
        Map<String, Object> fields = new HashMap<>();
        if (time != Value.ABSENT) {
            fields.put("start", time);
        }
        return fields;
    }

    private long startTime(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.ISO_8859_1);
        return (long) parsed(bytes, bytes.length).getOrDefault("start", Value.ABSENT);
    }

    @ParameterizedTest
    @ValueSource(strings = {"java", "a b", "a) S 1 2 3", "(((", ")", ") ", "", "new\nline"})
    void countedBehindTheLastParenthesis(String command) {
        assertEquals(172_631, startTime("4711 (" + command + ")" + BEFORE + "172631 1 2\n"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "\n",
                "4711",
                "4711 (java",
                "4711 (java)",
                "4711 (java) ",
                "4711 (java) S 1 2 3\n",
                ")",
                "))))"
            })
    void aLineWithoutItHasNone(String text) {
        assertEquals(Value.ABSENT, startTime(text));
    }

    @Test
    void noProcess() {
        assertEquals(Value.ABSENT, ProcessStat.number(new byte[0], -Errno.ENOENT, START_TIME));
    }
}
