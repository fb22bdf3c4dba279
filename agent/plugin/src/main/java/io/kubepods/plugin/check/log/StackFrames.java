package io.kubepods.plugin.check.log;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Recognizes the frames of stack traces in a log by their form. */
final class StackFrames {
    private static final Pattern PYTHON = Pattern.compile("\\s+File \".*\", line \\d");
    private static final Pattern GO_FILE = Pattern.compile("\\s+\\S+\\.(go|s):\\d+( \\+0x| fp=|$)");

    private static final Pattern OTHER = Pattern.compile(String.join(
            "|",
            "\\s+(at \\S|from \\S+:\\d)", // JVM, Node.js, .NET, Ruby
            "\\S+:\\d+:in [`'][^']*'$", // rake
            "\\s*\\.\\.\\. ?\\d+ (more|common frames|frames|lines)",
            "\\s*(\\d+: +0x|#\\d+ )", // native code, PHP
            "goroutine \\d+ .*\\[|runtime stack:|\\w{2,6} +0x\\p{XDigit}+$",
            "Traceback \\(most recent|During handling of the above|The above exception was"));

    private StackFrames() {}

    /** Returns true for a line of a stack trace. Go prints a function before its file, Python a statement after. */
    static boolean isFrame(List<LogLine> lines, int index) {
        String text = lines.get(index).text();
        return begins(OTHER, lines, index)
                || begins(GO_FILE, lines, index)
                || begins(GO_FILE, lines, index + 1)
                || begins(PYTHON, lines, index)
                || (begins(PYTHON, lines, index - 1) && text.startsWith("    "));
    }

    /** Returns true for the line after Python's frames. That is the exception, whose class can have any name. */
    static boolean endsTraceback(List<LogLine> lines, int index) {
        return begins(PYTHON, lines, index - 1) || (begins(PYTHON, lines, index - 2) && isFrame(lines, index - 1));
    }

    /** Returns the index of the innermost frame of the error in this line; -1 if it has none. */
    static int origin(List<LogLine> lines, int error) {
        if (error + 1 < lines.size()
                && lines.get(error + 1).text().stripLeading().startsWith("at ")) {
            return error + 1;
        }
        IntStream python = IntStream.of(error - 1, error - 2).filter(i -> begins(PYTHON, lines, i));
        IntStream go = IntStream.rangeClosed(error + 2, error + 4)
                .filter(i -> begins(GO_FILE, lines, i) && !lines.get(i).text().contains("runtime/"));
        return IntStream.concat(python, go).findFirst().orElse(-1);
    }

    private static boolean begins(Pattern start, List<LogLine> lines, int index) {
        return index >= 0
                && index < lines.size()
                && start.matcher(lines.get(index).text()).lookingAt();
    }
}
