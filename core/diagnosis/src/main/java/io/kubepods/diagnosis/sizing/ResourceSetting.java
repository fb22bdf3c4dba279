package io.kubepods.diagnosis.sizing;

import io.kubepods.diagnosis.needs.Basis;
import io.kubepods.model.kubelet.Quantities;
import io.kubepods.model.kubelet.Resource;
import org.jspecify.annotations.Nullable;

/**
 * A request or a limit, with its current and its recommended value. Amounts are millicores or bytes.
 *
 * @param inSpec {@link Quantities#ABSENT} if the spec has none
 * @param need what was enough in the observed time; absent if it is withheld
 * @param recommended the value to write into the spec; absent if there is none
 * @param change null if the spec is good. A recommended value that the spec lacks is then optional.
 * @param reason the basis of the need, or why no need is given (it is then <em>withheld</em>)
 */
public record ResourceSetting(
        Resource resource,
        boolean isLimit,
        long inSpec,
        long need,
        long recommended,
        @Nullable Change change,
        Basis reason) {
    public enum Change {
        RAISE,
        /** More than was needed. The recommended value stays, because one hour on one node proves too little. Only a culprit's limit falls. */
        LOWER
    }

    /** Returns the field's name, such as {@code requests.cpu}. */
    public String name() {
        return isLimit ? resource.limitName : resource.requestName;
    }

    /** The name as a setting of the whole pod. */
    public String nameInPod() {
        return "spec.resources." + name();
    }

    public boolean isWithheld() {
        return need == Quantities.ABSENT;
    }

    public static ResourceSetting withheld(Resource resource, boolean isLimit, long inSpec, Basis.Kind reason) {
        return new ResourceSetting(resource, isLimit, inSpec, Quantities.ABSENT, inSpec, null, new Basis(reason));
    }

    /** Returns this setting for a container with a problem: a raise stays, but "enough" or "too much" is withheld. */
    ResourceSetting withProblem() {
        if (reason.kind() == Basis.Kind.CAN_WAIT || reason.kind() == Basis.Kind.CULPRIT) {
            return this;
        }
        boolean isNewRequest = !isLimit && inSpec == Quantities.ABSENT && !isWithheld();
        boolean isMore = change == Change.RAISE || isNewRequest;
        if (!isMore && reason.kind() != Basis.Kind.NODE_SIZE) {
            return withheld(resource, isLimit, inSpec, Basis.Kind.HAS_PROBLEM);
        }
        Basis why = reason.kind().isLowerBound() ? reason : new Basis(Basis.Kind.RAISED_WITH_PROBLEM);
        return new ResourceSetting(resource, isLimit, inSpec, need, recommended, change, why);
    }

    /** Formats an amount as in a spec. */
    public String text(long amount) {
        return resource.text(amount);
    }

    /** The value after the advice was followed, without optional values. */
    public long applied() {
        return change == null ? inSpec : recommended;
    }

    /** The value if days of observation confirm the need. */
    public long confirmed() {
        return change == null ? inSpec : need;
    }

    double risk() {
        return change == Change.RAISE ? resource.risk(isLimit, inSpec, recommended) : 0;
    }
}
