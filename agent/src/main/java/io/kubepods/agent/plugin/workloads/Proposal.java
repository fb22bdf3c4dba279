package io.kubepods.agent.plugin.workloads;

import static io.kubepods.kubelet.Quantities.ABSENT;

import io.kubepods.advice.Resource;
import io.kubepods.kubelet.QuantityText;
import io.kubepods.kubelet.Resources;
import org.jspecify.annotations.Nullable;

/** One request or limit of a workload while its value is decided. */
final class Proposal {
    final Resource resource;
    final boolean isLimit;
    final long now;
    long value;
    private long wanted;
    private String reason = "";

    /** @param againstLowering a reason that the history does not know, or "" */
    Proposal(
            Resource resource, boolean isLimit, Resources spec, WorkloadNeeds.Container needs, String againstLowering) {
        this.resource = resource;
        this.isLimit = isLimit;
        now = isLimit ? resource.limit(spec) : resource.request(spec);
        WorkloadNeeds.Need recent = needs.recent.getOrDefault(name(), new WorkloadNeeds.Need(ABSENT, false, ""));
        long history = needs.history.getOrDefault(name(), ABSENT);
        long need = Math.max(history, recent.amount());
        boolean hasADay = needs.observedInHistory.toDays() >= 1;
        String doubt = needs.recentDoubts.getOrDefault(name(), againstLowering);
        boolean isSafe = history != ABSENT && hasADay;
        if (now == ABSENT && (isLimit || (!recent.isRaise() && history == ABSENT))) {
            keep("");
        } else if (now == ABSENT) {
            set(need, "without a request, nothing is reserved for it");
        } else if (need > now || (isSafe && doubt.isEmpty())) {
            set(
                    need,
                    recent.isRaise() && recent.amount() == need ? recent.reason() : "the highest need of all replicas");
        } else if (isSafe || needs.withheld.containsKey(name())) {
            keep(isSafe ? doubt : needs.withheld.getOrDefault(name(), ""));
        } else if (hasADay) {
            keep("not lowered yet, because a value was raised in the last day, or another one is withheld");
        } else {
            keep(
                    need == ABSENT
                            ? "no advice yet"
                            : need < now && !isLimit
                                    ? "may be too high; a lower value needs a day of history"
                                    : "enough");
        }
    }

    private String name() {
        return isLimit ? resource.limitName : resource.requestName;
    }

    void keep(String why) {
        set(now, why);
    }

    private void set(long amount, String why) {
        value = amount;
        wanted = amount;
        reason = why;
    }

    /** Overrides the need. */
    void force(long amount, String why) {
        if (amount != value) {
            value = amount;
            reason = why;
        }
    }

    void atLeast(long least, String why) {
        force(value == ABSENT ? ABSENT : Math.max(value, least), why);
    }

    void atMost(long most, String why) {
        force(Math.min(value, most), why);
    }

    double risk() {
        int weight = !isLimit ? 0 : resource == Resource.MEMORY ? 2 : 1;
        return wanted > now ? weight + 1 - (double) Math.max(0, now) / wanted : 0;
    }

    WorkloadAdvice.Setting result() {
        boolean isBlocked = wanted != now && wanted != value && (value == now || value < wanted);
        return new WorkloadAdvice.Setting(
                name(), quantity(now), quantity(value), isBlocked ? quantity(wanted) : null, reason);
    }

    private @Nullable String quantity(long amount) {
        return amount == ABSENT
                ? null
                : resource == Resource.CPU ? QuantityText.milliCpu(amount) : QuantityText.bytes(amount);
    }
}
