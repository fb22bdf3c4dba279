package io.kubepods.diagnosis.problems;

import static io.kubepods.diagnosis.problems.HumanUnits.bytes;

import io.kubepods.measure.growth.Trend;
import io.kubepods.model.kubelet.Resource;

/** Writes the phrases about steady growth of memory or disk use, before a kill and after it. */
public final class GrowthWords {
    public static final Raise GAIN_TIME = Raise.limit(Resource.MEMORY).when(Raise.When.TO_GAIN_TIME);

    public static final String UNCLEAR = "It may stop by itself. It is too early to tell, so nobody is alerted.";

    private static final int MINUTE_SECONDS = 60;
    private static final int HOUR_SECONDS = 3_600;
    private static final int DAY_SECONDS = 86_400;
    private static final long MEBI = 1 << 20;

    private GrowthWords() {}

    /** Describes the growth so far: "grew steadily from 86Mi to 256Mi in 8 min". */
    public static String history(Trend trend) {
        return "grew steadily from " + bytes(trend.fromBytes()) + " to " + bytes(trend.toBytes()) + " in "
                + roundedDuration(trend.seconds());
    }

    public static String rate(Trend trend) {
        return rate(trend.bytesPerSecond());
    }

    /** Formats a rate, such as "11Mi a minute". Below 1Mi a minute it takes hours, and below 1Mi an hour days. */
    public static String rate(double bytesPerSecond) {
        if (bytesPerSecond * MINUTE_SECONDS >= MEBI) {
            return roundedBytes(bytesPerSecond * MINUTE_SECONDS) + " a minute";
        }
        return bytesPerSecond * HOUR_SECONDS >= MEBI
                ? roundedBytes(bytesPerSecond * HOUR_SECONDS) + " an hour"
                : roundedBytes(bytesPerSecond * DAY_SECONDS) + " a day";
    }

    /** Rounds to whole Mi, or to tenths below 10Mi. A further digit would change with every answer. */
    private static String roundedBytes(double bytes) {
        return bytes(bytes < 10 * MEBI ? Math.round(10 * bytes / MEBI) * MEBI / 10 : Math.round(bytes / MEBI) * MEBI);
    }

    /** Returns the sentence on how much later the kill would come with twice the limit. */
    public static String delay(Trend trend, long limitBytes) {
        return "At this rate, a higher limit only delays the kill: by " + about(trend.secondsFor(limitBytes))
                + " if you double it.";
    }

    public static String about(long seconds) {
        return seconds < MINUTE_SECONDS ? "less than a minute" : "about " + roundedDuration(seconds);
    }

    /** Rounds to minutes, hours or days. Unlike in an age, 110 minutes stay "110 min", and are not "1 h". */
    private static String roundedDuration(long seconds) {
        if (seconds < 2 * HOUR_SECONDS) {
            return Math.round((double) seconds / MINUTE_SECONDS) + " min";
        }
        return seconds < 2 * DAY_SECONDS
                ? Math.round((double) seconds / HOUR_SECONDS) + " h"
                : Math.round((double) seconds / DAY_SECONDS) + " days";
    }
}
