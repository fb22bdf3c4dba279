package io.kubepods.diagnosis;

import io.kubepods.measure.needs.Resource;
import io.kubepods.model.kubelet.Owner;
import io.kubepods.model.kubelet.Pod;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The sentences about a {@link Blame}. */
public final class BlameWords {
    private static final int MAX_NAMED = 3;
    private static final double MIN_NAMED_MILLIS = 50;
    private static final double MIN_NAMED_BYTES = 32 << 20;

    /** A workload within its requests is named only if it has at least this share of the total use. */
    private static final double MIN_SHARE_WITHIN_REQUEST = 0.5;

    private BlameWords() {}

    /**
     * Names those that took the resource; "" if that is not known.
     *
     * @param waiting a pod whose own workload is left out; null for none
     */
    public static String users(@Nullable Blame blame, @Nullable Pod waiting) {
        if (blame == null || blame.suspects().isEmpty()) {
            return "";
        }
        double least = blame.resource() == Resource.CPU ? MIN_NAMED_MILLIS : MIN_NAMED_BYTES;
        List<Suspect> others = blame.suspects().stream()
                .filter(each -> waiting == null || !each.includes(waiting))
                .toList();
        String above = others.stream()
                .filter(each -> each.excess() >= least)
                .limit(MAX_NAMED)
                .map(BlameWords::use)
                .collect(Collectors.joining("; "));
        if (!above.isEmpty()) {
            return "Furthest above their requests while pods waited: " + above + ".";
        }
        double total = blame.suspects().stream().mapToDouble(Suspect::used).sum();
        return others.stream()
                .filter(each -> each.used() > Math.max(least, MIN_SHARE_WITHIN_REQUEST * total))
                .findFirst()
                .map(each ->
                        "No other workload is far above its requests. The largest is within them: " + use(each) + ".")
                .orElse("No other workload is far above its requests.");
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
    public static String waiting(Blame blame) {
        return HumanUnits.listed(blame.waiting().stream()
                .map(each -> Owner.of(each.pod()).path())
                .distinct()
                .sorted()
                .toList());
    }
}
