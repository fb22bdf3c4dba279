package io.kubepods.model;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Shortens a list fairly: the namespace with the most entries loses its oldest. So every namespace keeps its newest
 * entry, as long as the list has room for one of each. For example, a list has three entries of A and an older one of
 * B. Trimming it to three removes the oldest of A.
 */
public final class FairShare<T> {
    /** The functions that group the entries: first by namespace, and then inside it. */
    private final List<Function<T, ?>> levels;

    private FairShare(List<Function<T, ?>> levels) {
        this.levels = levels;
    }

    public static <T> FairShare<T> byNamespace(Function<T, String> namespace) {
        return new FairShare<>(List.of(namespace));
    }

    /** Returns a rule that also shares each namespace's room between groups, such as causes or pods. */
    public FairShare<T> thenBy(Function<T, ?> group) {
        List<Function<T, ?>> more = new ArrayList<>(levels);
        more.add(group);
        return new FairShare<>(more);
    }

    /** Removes entries until at most {@code max} are left, and returns them. Takes O(n log n), and no time if the list is short enough. */
    public List<T> trim(List<T> newestFirst, int max) {
        if (newestFirst.size() <= max) {
            return List.of();
        }
        List<T> all = new ArrayList<>(newestFirst);
        int[] order = IntStream.range(0, all.size()).toArray();
        for (int depth = levels.size(); depth > 0; depth--) {
            order = takeTurns(all, order, levels.subList(0, depth));
        }
        newestFirst.clear();
        Arrays.stream(order, 0, max).sorted().forEach(index -> newestFirst.add(all.get(index)));
        return Arrays.stream(order, max, order.length).mapToObj(all::get).toList();
    }

    /** Like {@link #trim(List, int)}, but the important entries take their places first, and the others share the rest. */
    public List<T> trim(List<T> newestFirst, int max, Predicate<T> isImportant) {
        if (newestFirst.size() <= max) {
            return List.of();
        }
        Map<Boolean, List<T>> groups = newestFirst.stream()
                .collect(Collectors.partitioningBy(isImportant, Collectors.toCollection(ArrayList::new)));
        List<T> important = Objects.requireNonNull(groups.get(true));
        List<T> removed = new ArrayList<>(trim(important, max));
        removed.addAll(trim(Objects.requireNonNull(groups.get(false)), max - important.size()));
        newestFirst.removeAll(new HashSet<>(removed));
        return List.copyOf(removed);
    }

    /** Returns the indexes in turns: each group's first, then each group's second, and so on. The newer wins a tie. */
    private int[] takeTurns(List<T> all, int[] order, List<Function<T, ?>> groupBy) {
        Map<List<Object>, Integer> countByGroup = new HashMap<>();
        long[] sortKeys = new long[order.length];
        for (int index : order) {
            List<Object> group = new ArrayList<>(groupBy.size());
            groupBy.forEach(level -> group.add(level.apply(all.get(index))));
            long turn = countByGroup.merge(group, 1, Integer::sum);
            sortKeys[index] = (turn << Integer.SIZE) | index; // sorts by turn, and then by index
        }
        return Arrays.stream(sortKeys).sorted().mapToInt(key -> (int) key).toArray();
    }
}
