package io.kubepods.agent.text;

import java.util.regex.Pattern;

/**
 * Replaces characters that could move a reader's cursor, forge a line, or hide or reverse text. Any process can choose its name, so the
 * log, Events, terminals and pages pass all their text through this class. Metric labels and JSON values keep the original text.
 */
public final class SafeText {
    /** Control characters with C1, format characters such as U+202E, line and paragraph separators, and lone surrogates. */
    public static final Pattern UNSAFE = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}\\p{Cs}]");

    private static final Pattern SPACE = Pattern.compile("[\\s\\p{Cntrl}]+");

    private SafeText() {}

    /** Returns one line, with a question mark for each unsafe character. */
    public static String of(String text) {
        return UNSAFE.matcher(text).replaceAll("?");
    }

    /** Like {@link #of}, but keeps line feeds and tabs. */
    public static String ofLines(String text) {
        return UNSAFE.matcher(text).replaceAll(found -> isLineFeedOrTab(text.charAt(found.start())) ? "$0" : "?");
    }

    private static boolean isLineFeedOrTab(char c) {
        return c == '\n' || c == '\t';
    }

    /**
     * Like {@link #of}, but turns each run of white space and ASCII control characters into one space, and strips the
     * ends. A text longer than {@code maxLength} is cut there, and gets an ellipsis.
     */
    public static String joined(String text, int maxLength) {
        String line = SPACE.matcher(text).replaceAll(" ").strip();
        return of(line.length() <= maxLength ? line : line.substring(0, maxLength) + "…");
    }
}
