package io.kubepods.agent.view;

import java.util.Comparator;
import java.util.List;

/** Suggests existing names that resemble a mistyped one. */
public final class NearestNames {
    private static final int MAX_SUGGESTIONS = 3;

    private NearestNames() {}

    /** Returns at most three names, nearest first: names that contain the text, then by edit distance. */
    public static List<String> of(String written, List<String> names) {
        return names.stream()
                .filter(name -> name.contains(written)
                        || distanceOfBeginning(written, name) <= Math.max(2, written.length() / 3))
                .sorted(Comparator.comparing((String name) -> !name.contains(written))
                        .thenComparingInt(name -> distanceOfBeginning(written, name))
                        .thenComparingInt(name -> distance(written, name))
                        .thenComparing(Comparator.naturalOrder()))
                .limit(MAX_SUGGESTIONS)
                .toList();
    }

    /**
     * Returns the least distance to the whole name or to one of its beginnings up to a dash. Users leave out what a
     * Deployment adds to its pods' names.
     */
    private static int distanceOfBeginning(String written, String name) {
        int least = distance(written, name);
        for (int dash = name.indexOf('-', name.indexOf('/') + 1); dash > 0; dash = name.indexOf('-', dash + 1)) {
            least = Math.min(least, distance(written, name.substring(0, dash)));
        }
        return least;
    }

    /** Levenshtein distance: letters to insert, remove or replace. */
    public static int distance(String a, String b) {
        int[] row = new int[b.length() + 1];
        for (int j = 0; j <= b.length(); j++) {
            row[j] = j;
        }
        for (int i = 1; i <= a.length(); i++) {
            int diagonal = row[0];
            row[0] = i;
            for (int j = 1; j <= b.length(); j++) {
                int replaced = diagonal + (a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1);
                diagonal = row[j];
                row[j] = Math.min(replaced, 1 + Math.min(row[j], row[j - 1]));
            }
        }
        return row[b.length()];
    }
}
