package io.kubepods.oom.log;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Helps to parse the text of a kmsg record. That text is printable ASCII; all other bytes and the backslash are written
 * as {@code \xHH}. It is searched before it is unescaped, so that special bytes in a name cannot mislead.
 */
final class EscapedText {
    /** Matches the name of a process: at most 15 bytes, which is TASK_COMM_LEN without the final zero. */
    static final String COMMAND = "(?:(?>\\\\x\\p{XDigit}{2}|.)){0,15}";

    /** Matches a pid. The highest is 4,194,304 (PID_MAX_LIMIT). */
    static final String PID = "[1-9]\\d{0,8}";

    /** Matches a size. It does not match 9007199254740988kB, which the kernel prints if there is no limit. */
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
