package io.kubepods.diagnosis.problems;

import static io.kubepods.diagnosis.problems.HumanUnits.bytes;

import io.kubepods.measure.growth.Trend;
import io.kubepods.model.kubelet.Resource;

/** The words for steady growth, before a kill and after it. */
public final class GrowthWords {
    public static final Raise GAIN_TIME = Raise.limit(Resource.MEMORY).when(Raise.When.TO_GAIN_TIME);

    public static final String UNCLEAR = "It may stop by itself. It is too early to tell, so nobody is alerted.";

    private static final int MINUTE = 60;
    private static final int HOUR = 3_600;
    private static final int DAY = 86_400;
    private static final long MEBI = 1 << 20;

    private GrowthWords() {}

    /** "grew steadily from 86Mi to 256Mi in 8 min" */
    public static String history(Trend trend) {
        return "grew steadily from " + bytes(trend.fromBytes()) + " to " + bytes(trend.toBytes()) + " in "
                + rounded(trend.seconds());
    }

    public static String rate(Trend trend) {
        return rate(trend.bytesPerSecond());
    }

    /** "11Mi a minute", in the shortest time that gives 1Mi. */
    public static String rate(double bytesPerSecond) {
        if (bytesPerSecond * MINUTE >= MEBI) {
            return amount(bytesPerSecond * MINUTE) + " a minute";
        }
        return bytesPerSecond * HOUR >= MEBI
                ? amount(bytesPerSecond * HOUR) + " an hour"
                : amount(bytesPerSecond * DAY) + " a day";
    }

    /** A third digit would change with every answer. */
    private static String amount(double bytes) {
        return bytes(bytes < 10 * MEBI ? Math.round(10 * bytes / MEBI) * MEBI / 10 : Math.round(bytes / MEBI) * MEBI);
    }

    /** The sentence on what twice the limit would bring. */
    public static String delay(Trend trend, long limitBytes) {
        return "At this rate, a higher limit only delays the kill: by " + about(trend.secondsFor(limitBytes))
                + " if you double it.";
    }

    public static String about(long seconds) {
        return seconds < MINUTE ? "less than a minute" : "about " + rounded(seconds);
    }

    /** Unlike an age, 110 minutes are not "1 h". */
    private static String rounded(long seconds) {
        if (seconds < 2 * HOUR) {
            return Math.round((double) seconds / MINUTE) + " min";
        }
        return seconds < 2 * DAY
                ? Math.round((double) seconds / HOUR) + " h"
                : Math.round((double) seconds / DAY) + " days";
    }
}
