package io.kubepods.diagnosis.problems;

import io.kubepods.model.kubelet.Owner;
import io.kubepods.model.kubelet.Pod;
import io.kubepods.model.kubelet.Resource;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Writes the sentences about a {@link Blame}, and caches them for all waiting pods. Not thread-safe. */
public final class BlameWords {
    static final BlameWords NONE = new BlameWords(Blames.NONE.cpu());

    private static final int MAX_NAMED = 3;
    private static final double MIN_NAMED_MILLIS = 50;
    private static final double MIN_NAMED_BYTES = 32 << 20;

    /** A workload within its requests is named only if it has at least this share of the total use. */
    private static final double MIN_SHARE_WITHIN_REQUEST = 0.5;

    private final Blame blame;
    private @Nullable Named named;
    private @Nullable String waiting;

    private record Use(Suspect suspect, String words) {
        boolean isOfOtherThan(@Nullable Pod pod) {
            return pod == null || !suspect.includes(pod);
        }
    }

    /** The suspects to name: those far above their requests, the furthest first, and any with most of the use. */
    private record Named(List<Use> above, List<Use> largest) {}

    public BlameWords(Blame blame) {
        this.blame = blame;
    }

    /** Returns a sentence on who took the resource; "" if unknown. It leaves out the workload of a given pod. */
    public String users(@Nullable Pod pod) {
        if (blame.isOfHost()) {
            return "The node is a container, and its own work is too little to explain that.";
        }
        if (blame.suspects().isEmpty()) {
            return "";
        }
        if (named == null) {
            named = findNamed();
        }
        String above = named.above.stream()
                .filter(each -> each.isOfOtherThan(pod))
                .limit(MAX_NAMED)
                .map(Use::words)
                .collect(Collectors.joining("; "));
        if (!above.isEmpty()) {
            return "Furthest above their requests while pods waited: " + above + ".";
        }
        return named.largest.stream()
                .filter(each -> each.isOfOtherThan(pod))
                .findFirst()
                .map(each ->
                        "No other workload is far above its requests. The largest is within them: " + each.words + ".")
                .orElse("No other workload is far above its requests.");
    }

    private Named findNamed() {
        double minAmount = blame.resource() == Resource.CPU ? MIN_NAMED_MILLIS : MIN_NAMED_BYTES;
        double totalUse = blame.suspects().stream().mapToDouble(Suspect::used).sum();
        return new Named(
                usesOf(each -> each.excess() >= minAmount),
                usesOf(each -> each.used() > Math.max(minAmount, MIN_SHARE_WITHIN_REQUEST * totalUse)));
    }

    private List<Use> usesOf(Predicate<Suspect> isNamed) {
        return blame.suspects().stream()
                .filter(isNamed)
                .map(each -> new Use(each, describeUse(each)))
                .toList();
    }

    private static String describeUse(Suspect suspect) {
        String used = amount(suspect.resource(), suspect.used());
        Owner owner = suspect.owner();
        if (owner == null) {
            return "the system service " + suspect.name() + " used " + used;
        }
        String name = owner.name().equals(Owner.ANY_BATCH_POD) ? "batch pods of " + owner.namespace() : owner.path();
        return name + " used " + used + ", with requests of "
                + (suspect.requested() == 0 ? "0" : amount(suspect.resource(), suspect.requested()));
    }

    private static String amount(Resource resource, double amount) {
        return resource == Resource.CPU
                ? HumanUnits.cores(amount / Resource.CORE)
                : HumanUnits.bytes(Math.round(amount));
    }

    /** Returns the names of the waiting workloads, such as "shop/api and shop/web". */
    public String waiting() {
        if (waiting == null) {
            waiting = HumanUnits.listed(blame.waiting().stream()
                    .map(each -> Owner.of(each.pod()).path())
                    .distinct()
                    .sorted()
                    .toList());
        }
        return waiting;
    }
}
