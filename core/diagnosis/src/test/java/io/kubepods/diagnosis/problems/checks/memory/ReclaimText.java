package io.kubepods.diagnosis.problems.checks.memory;

import io.kubepods.diagnosis.problems.FactsText;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;

/** Expands short names like "usage=47Mi own=900" to the paths of {@link FactsText}. The rates cover 60 s, unless there is "oneShot". */
final class ReclaimText {
    private ReclaimText() {}

    static String facts(String text) {
        Map<String, String> values = new LinkedHashMap<>();
        String rates = text.contains("oneShot") ? "" : "seconds=60 reclaimed=0 refaulted=0 swappedIn=0 ";
        for (String pair : ("own=0 pod=0 slices=0 inner=0 high=0 " + rates + text).split(" +", -1)) {
            if (!pair.equals("oneShot")) {
                String[] parts = pair.split("=", 2);
                values.put(path(parts[0]), parts[1]);
            }
        }
        return values.entrySet().stream().map(Object::toString).collect(Collectors.joining(", "));
    }

    private static String path(String name) {
        return switch (name) {
            case "own", "pod", "slices", "inner", "high" -> "memory.reclaim.hits." + name;
            case "usage", "cache", "limit", "podLimit" -> "memory.reclaim.amounts." + name;
            case "highAt" -> "memory.reclaim.amounts.high";
            case "seconds" -> "memory.reclaim.rates.seconds";
            case "reclaimed", "refaulted", "swappedIn" -> "memory.reclaim.rates." + name + "Bytes";
            case "waiting" -> "memory.waiting";
            default -> name;
        };
    }
}
