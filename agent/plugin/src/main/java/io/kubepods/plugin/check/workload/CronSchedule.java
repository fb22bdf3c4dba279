package io.kubepods.plugin.check.workload;

import io.kubepods.model.kubelet.DurationText;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Counts the runs that a CronJob's schedule has in a span of time. Kubernetes does not count those that it skips. */
public final class CronSchedule {
    private static final Map<String, String> MACROS = Map.of(
            "@hourly",
            "0 * * * *",
            "@daily",
            "0 0 * * *",
            "@midnight",
            "0 0 * * *",
            "@weekly",
            "0 0 * * 0",
            "@monthly",
            "0 0 1 * *",
            "@yearly",
            "0 0 1 1 *",
            "@annually",
            "0 0 1 1 *");
    private static final String EVERY = "@every ";
    private static final List<String> MONTHS =
            List.of("", "jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec");
    private static final List<String> WEEKDAYS = List.of("sun", "mon", "tue", "wed", "thu", "fri", "sat");
    private static final long MAX_MINUTES = Duration.ofDays(366).toMinutes();

    private final BitSet minutes;
    private final BitSet hours;
    private final BitSet days;
    private final BitSet months;
    private final BitSet weekdays;

    /** False if the schedule restricts both the day of the month and the weekday. Then one of them is enough. */
    private final boolean needsBothDays;

    private CronSchedule(String[] fields) {
        minutes = parseField(fields[0], 0, 59, List.of());
        hours = parseField(fields[1], 0, 23, List.of());
        days = parseField(fields[2], 1, 31, List.of());
        months = parseField(fields[3], 1, 12, MONTHS);
        weekdays = parseField(fields[4], 0, 6, WEEKDAYS);
        needsBothDays = Stream.of(fields[2], fields[4]).anyMatch(field -> field.matches("[*?](/1)?"));
    }

    /**
     * Returns the number of runs after {@code after} and up to {@code until}; empty for an unknown schedule or zone.
     * For example, "0 * * * *" has 2 runs from 10:00 to 12:00. Only the first 366 days count.
     *
     * @param zone the time zone; "" for that of the controller, which is usually UTC
     */
    public static OptionalLong runs(String schedule, String zone, Instant after, Instant until) {
        if (schedule.startsWith(EVERY)) { // the controller adds the interval, in whole seconds, to the last run
            return DurationText.seconds(schedule.substring(EVERY.length()).strip()).stream()
                    .mapToLong(seconds -> Duration.between(after, until).toSeconds() / Math.max(1, (long) seconds))
                    .findFirst();
        }
        String[] fields = MACROS.getOrDefault(schedule, schedule)
                .strip()
                .toLowerCase(Locale.ROOT)
                .split("\\s+", -1);
        try {
            return fields.length == 5
                    ? OptionalLong.of(new CronSchedule(fields)
                            .runs(after.atZone(ZoneId.of(zone.isEmpty() ? "UTC" : zone)), until))
                    : OptionalLong.empty();
        } catch (NumberFormatException | DateTimeException _) {
            return OptionalLong.empty();
        }
    }

    private long runs(ZonedDateTime after, Instant until) {
        return Stream.iterate(
                        after.truncatedTo(ChronoUnit.MINUTES).plusMinutes(1),
                        time -> !time.toInstant().isAfter(until),
                        time -> time.plusMinutes(1))
                .limit(MAX_MINUTES)
                .filter(this::includes)
                .count();
    }

    private boolean includes(ZonedDateTime time) {
        boolean isDay = days.get(time.getDayOfMonth());
        boolean isWeekday = weekdays.get(time.getDayOfWeek().getValue() % 7);
        return minutes.get(time.getMinute())
                && hours.get(time.getHour())
                && months.get(time.getMonthValue())
                && (needsBothDays ? isDay && isWeekday : isDay || isWeekday);
    }

    private static BitSet parseField(String field, int min, int max, List<String> names) {
        BitSet values = new BitSet();
        for (String part : field.split(",", -1)) {
            String[] rangeAndStep = part.replaceFirst("^[*?]", min + "-" + max).split("/", 2);
            String[] range = rangeAndStep[0].split("-", 2);
            boolean hasStep = rangeAndStep.length == 2;
            int step = hasStep ? Math.max(1, Integer.parseInt(rangeAndStep[1])) : 1;
            int from = number(range[0], names);
            int to = hasStep && range.length == 1 ? max : number(range[range.length - 1], names);
            IntStream.rangeClosed(from, Math.min(to, max))
                    .filter(value -> (value - from) % step == 0)
                    .forEach(values::set);
        }
        return values;
    }

    private static int number(String text, List<String> names) {
        return names.contains(text) ? names.indexOf(text) : Integer.parseInt(text);
    }
}
