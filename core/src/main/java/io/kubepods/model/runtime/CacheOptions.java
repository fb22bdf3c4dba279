package io.kubepods.model.runtime;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Takes the size of a cache from the words of a command line. */
public final class CacheOptions {
    /** Redis and Valkey count k, m and g in thousands, and kb, mb and gb in 1,024s (redis.conf, 7.0). */
    private static final Pattern REDIS = Pattern.compile("(?:^| )--maxmemory[ =](\\d{1,15})([kmg]?)(b?)(?= |$)");

    private static final Pattern MEMCACHED =
            Pattern.compile("(?:^| )(?:-m ?|--memory-limit[ =])(\\d{1,9}|\\?)m?(?= |$)");

    private CacheOptions() {}

    /** Returns the bytes in the last --maxmemory, or in memcached's last -m. Other programs have an option -m too. */
    public static Map<Option, Double> of(List<String> words, boolean isMemcached) {
        Matcher option = (isMemcached ? MEMCACHED : REDIS)
                .matcher(String.join(" ", words).toLowerCase(Locale.ROOT));
        MatchResult last = option.results().reduce((_, second) -> second).orElse(null);
        if (last == null || last.group(1).equals(OptionParser.HIDDEN)) {
            return Map.of();
        }
        double number = Double.parseDouble(last.group(1));
        if (isMemcached) {
            return Map.of(Option.MEMCACHED_MEMORY, number * (1 << 20));
        }
        int power = last.group(2).isEmpty() ? 0 : 1 + "kmg".indexOf(last.group(2));
        return Map.of(Option.REDIS_MEMORY, number * Math.pow(last.group(3).isEmpty() ? 1_000 : 1_024, power));
    }
}
