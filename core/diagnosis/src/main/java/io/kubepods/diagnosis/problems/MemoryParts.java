package io.kubepods.diagnosis.problems;

import static io.kubepods.diagnosis.problems.HumanUnits.bytes;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/** Lists the parts of some memory so that they add up to the total. The parts must not overlap. */
public final class MemoryParts {
    private final Map<String, Long> parts = new LinkedHashMap<>();

    /** Adds a part in bytes, unless its amount is unknown or not positive. */
    public MemoryParts add(@Nullable Long amount, String name) {
        if (amount != null && amount > 0) {
            parts.merge(name, amount, Long::sum);
        }
        return this;
    }

    /**
     * Returns a sentence like "Of 8Mi in use: 5Mi anonymous, 3Mi other.", or "" without parts. The kernel updates memory.stat later than
     * memory.current, so the parts can exceed the total. Their sum replaces it then.
     *
     * @param what the words after the total, such as "in use"
     */
    public String sentence(@Nullable Long total, String what) {
        long sum = parts.values().stream().mapToLong(Long::longValue).sum();
        long whole = total == null ? sum : Math.max(sum, total);
        StringJoiner text = new StringJoiner(", ", "Of " + bytes(whole) + " " + what + ": ", ".");
        parts.forEach((name, amount) -> text.add(bytes(amount) + " " + name));
        // A smaller rest does not show in the three digits of the total.
        if (whole - sum > whole / 1_000) {
            text.add(bytes(whole - sum) + " other");
        }
        return parts.isEmpty() ? "" : text.toString();
    }
}
