package io.kubepods.linux.procfs;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kubepods.linux.cgroup.LiesToTheParser;
import io.kubepods.linux.cgroup.Value;
import io.kubepods.linux.kernel.Errno;
import io.kubepods.linux.kernel.ErrorCounts;
import io.kubepods.linux.kernel.KernelDirectory;
import io.kubepods.linux.kernel.KernelFiles;
import io.kubepods.linux.kernel.ValueReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Field 22 of /proc/PID/stat. */
class StartTimeTest extends LiesToTheParser {
    private static final KernelDirectory PROCESS = new KernelDirectory(Path.of("/proc/4711"));
    private static final String BEFORE = " S 4690 4712 4713 0 -1 4194560 5489 1 70 2 505 338 3 4 20 6 17 8 ";

    @Override
    protected String whole() {
        return "4711 (java)" + BEFORE + "172631 546897920 21911 18446744073709551615 94563928739840\n";
    }

    @Override
    protected Map<String, Object> parsed(byte[] text, int length) {
        long time = startTime((file, offset, into) -> {
            // The buffer still has the end of an earlier read after it.
            System.arraycopy(text, 0, into, 0, text.length);
            return length;
        });
        Map<String, Object> fields = new HashMap<>();
        if (time != Value.ABSENT) {
            fields.put("start", time);
        }
        return fields;
    }

    private static long startTime(KernelFiles files) {
        ErrorCounts errors = new ErrorCounts("errors_total");
        return InitProcess.startTime(new ValueReader(files, errors, errors), PROCESS, 0);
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
        assertEquals(Value.ABSENT, startTime((file, offset, into) -> -Errno.ENOENT));
    }
}
