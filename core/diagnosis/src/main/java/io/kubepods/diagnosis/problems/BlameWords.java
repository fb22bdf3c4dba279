package io.kubepods.diagnosis.problems;

import io.kubepods.model.kubelet.Owner;
import io.kubepods.model.kubelet.Pod;
import io.kubepods.model.kubelet.Resource;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The sentences about a {@link Blame}. It words each suspect once, however many pods wait. Used by one thread. */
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

    /**
     * @param above those that are far above their requests, the furthest first
     * @param largest the one with most of the use, if there is one
     */
    private record Named(List<Use> above, List<Use> largest) {}

    public BlameWords(Blame blame) {
        this.blame = blame;
    }

    /**
     * Names those that took the resource; "" if that is not known.
     *
     * @param pod a waiting pod, whose own workload is left out; null for none
     */
    public String users(@Nullable Pod pod) {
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
        double least = blame.resource() == Resource.CPU ? MIN_NAMED_MILLIS : MIN_NAMED_BYTES;
        double total = blame.suspects().stream().mapToDouble(Suspect::used).sum();
        return new Named(
                uses(each -> each.excess() >= least),
                uses(each -> each.used() > Math.max(least, MIN_SHARE_WITHIN_REQUEST * total)));
    }

    private List<Use> uses(Predicate<Suspect> isNamed) {
        return blame.suspects().stream()
                .filter(isNamed)
                .map(each -> new Use(each, use(each)))
                .toList();
    }

    private static String use(Suspect suspect) {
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

    /** Lists each workload that waits. */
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
