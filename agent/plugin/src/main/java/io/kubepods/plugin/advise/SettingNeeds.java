package io.kubepods.plugin.advise;

import static io.kubepods.model.kubelet.Quantities.ABSENT;

import io.kubepods.agent.kubernetes.pods.QuantityReader;
import io.kubepods.diagnosis.needs.Basis;
import io.kubepods.diagnosis.report.AdviceReport;
import io.kubepods.diagnosis.sizing.ResourceSetting;
import io.kubepods.model.kubelet.Resource;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/** What the agents and the store know about one request or limit, over all replicas. Amounts are thousandths of a core, or bytes. */
final class SettingNeeds {
    private static final List<Basis.Kind> TOO_EARLY =
            List.of(Basis.Kind.NOT_OBSERVED, Basis.Kind.SHORT_RUN, Basis.Kind.START_NOT_SEEN);

    private static final BinaryOperator<Need> HIGHER =
            BinaryOperator.maxBy(Comparator.comparingLong(Need::amount).thenComparing(Need::isRaise));

    /** A needed amount and its reason. {@code isRaise} is true if a replica needs more than it has. */
    record Need(long amount, boolean isRaise, Why reason) {}

    private final Resource resource;
    private @Nullable Need recent;
    private long inHistory = ABSENT;
    private long lastRecorded = ABSENT;
    private @Nullable Why withheld;
    private @Nullable Why doubt;
    private @Nullable Why shortage;

    SettingNeeds(Resource resource) {
        this.resource = resource;
    }

    /** Adds an agent's advice for one replica. */
    void addAdvice(AdviceReport.Setting advice) {
        Why reason = Why.of(advice);
        if (Stream.of(Basis.Kind.values()).anyMatch(kind -> kind.isShortage() && advice.isBecauseOf(kind))) {
            shortage = reason;
        }
        boolean isUnknownChange = advice.change() != null
                && advice.change().in(ResourceSetting.Change.class).isEmpty();
        if (isUnknownChange) {
            withheld = reason;
            doubt = reason;
        }
        boolean isRaise = advice.is(ResourceSetting.Change.RAISE);
        String need = isRaise && !advice.comesFromFix() ? advice.recommended() : advice.need();
        if (need != null) {
            add(new Need(amount(need), isRaise, reason));
        } else {
            withheld = reason;
            if (TOO_EARLY.stream().noneMatch(advice::isBecauseOf)) {
                doubt = reason;
            }
        }
    }

    /** Adds the value that a problem's fix has estimated, unless a replica has advice to raise this setting. */
    void addEstimate(String quantity) {
        if (!recent().isRaise()) {
            addRaise(amount(quantity), Why.ESTIMATE);
        }
    }

    void addRaise(long amount, Why reason) {
        add(new Need(amount, /* isRaise= */ true, reason));
    }

    private void add(Need need) {
        recent = recent == null ? need : HIGHER.apply(recent, need);
    }

    private long amount(String quantity) {
        return resource.in(QuantityReader.quantities(
                JsonMapper.shared().createObjectNode().put(Manifest.key(resource), quantity)));
    }

    void forgetRecent() {
        recent = null;
    }

    void withhold(Why reason) {
        withheld = reason;
    }

    void setInHistory(long need) {
        inHistory = need;
    }

    /** Sets the last value in the store, which has a container's limits and the requests of the whole pod. */
    void setLastRecorded(long value) {
        lastRecorded = value;
    }

    /** The highest need of all replicas in the last hour. Its amount is absent if no agent has one. */
    Need recent() {
        return Objects.requireNonNullElse(recent, new Need(ABSENT, /* isRaise= */ false, Why.NOT_SET));
    }

    /** The highest need in the store; absent if the store has none that may be used. */
    long inHistory() {
        return inHistory;
    }

    /** True if the store has seen only a lower value. The kernel rounds limits to whole pages and microseconds. */
    boolean isAboveRecorded(long amount) {
        return lastRecorded != ABSENT && amount > 1.001 * lastRecorded + 1;
    }

    /** Why an agent gave no value; null if all gave one. */
    @Nullable
    Why withheld() {
        return withheld;
    }

    /** Why the history must not lower the value, such as after a kill; null if it may. */
    @Nullable
    Why doubt() {
        return doubt;
    }

    /** Why the value is too low for a replica, whatever its need says; null if it is not. */
    @Nullable
    Why shortage() {
        return shortage;
    }
}
