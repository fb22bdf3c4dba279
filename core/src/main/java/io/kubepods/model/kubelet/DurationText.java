package io.kubepods.model.kubelet;

import java.time.Duration;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Parses durations as Kubernetes and Prometheus write them: 500ms, 1.5s, 1m30s. */
public final class DurationText {
    private static final Duration LEAST = Duration.ofMillis(100);
    private static final Pattern PART = Pattern.compile("(?i)(\\d{1,7}(?:\\.\\d{1,7})?)(ms|s|m|h)");
    private static final Pattern WHOLE = Pattern.compile("(?:" + PART + "){1,4}");

    private DurationText() {}

    /** @throws IllegalArgumentException with a sentence for the user, which begins with the setting's name */
    public static Duration parse(String setting, String text, Duration max) {
        if (WHOLE.matcher(text).matches()) {
            Duration duration = Duration.ofMillis(
                    PART.matcher(text).results().mapToLong(DurationText::millis).sum());
            if (duration.compareTo(LEAST) >= 0 && duration.compareTo(max) <= 0) {
                return duration;
            }
        }
        throw new IllegalArgumentException(setting + " must be a duration from 100ms to " + max.toSeconds()
                + "s with a unit, such as 1s, but is " + (text.isEmpty() ? "empty" : text) + ".");
    }

    private static long millis(MatchResult part) {
        int unit = switch (part.group(2).toLowerCase(Locale.ROOT)) {
            case "ms" -> 1;
            case "s" -> 1_000;
            case "m" -> 60_000;
            default -> 3_600_000;
        };
        return Math.round(Double.parseDouble(part.group(1)) * unit);
    }
}
