package io.kubepods.oom.log;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The text of a kmsg record, which is printable ASCII; all other bytes and the backslash are written as {@code \xHH}. The text is
 * searched before it is unescaped, so that a name with a line end or other special bytes cannot mislead the search.
 */
final class EscapedText {
    /** Matches the name of a process: at most 15 bytes, which is TASK_COMM_LEN without the final zero. */
    static final String COMMAND = "(?:(?>\\\\x\\p{XDigit}{2}|.)){0,15}";

    /** Matches a pid. The highest is 4,194,304 (PID_MAX_LIMIT). */
    static final String PID = "[1-9]\\d{0,8}";

    /** Matches a size. Without a limit the kernel prints 9007199254740988kB, which is no size. */
    static final String KILOBYTES = "(\\d{1,15})kB";

    private static final Pattern ESCAPE = Pattern.compile("\\\\x(\\p{XDigit}{2})");

    private EscapedText() {}

    static String unescaped(String text) {
        String bytes = ESCAPE.matcher(text)
                .replaceAll(
                        escape -> Matcher.quoteReplacement(Character.toString(Integer.parseInt(escape.group(1), 16))));
        return new String(bytes.getBytes(ISO_8859_1), UTF_8);
    }
}
