package io.kubepods.agent.alert;

import static java.util.Objects.requireNonNull;

import io.kubepods.agent.support.TestPod;
import io.kubepods.agent.support.WorkloadAlerts.Firing;
import java.util.List;
import java.util.Map;
import java.util.function.ToIntFunction;

/**
 * What an {@link ObedientUser} has in the pod template. The request and the limit are of the resource that the program lacks, in millicores or MiB.
 *
 * @param option of the runtime; "" if there is none
 */
record Spec(boolean isOfMemory, boolean startsGuaranteed, int request, int limit, String option) {
    private static final int OTHER_MILLIS = 200;
    private static final int OTHER_MEBIBYTES = 256;

    static Spec first(Need need, boolean isGuaranteed) {
        int small = Math.min(need.limit(), need.isOfMemory() ? 64 : 50);
        return new Spec(
                need.isOfMemory(), isGuaranteed, isGuaranteed ? need.limit() : small, need.limit(), need.option());
    }

    /** Makes every change that the alert names, and no other. */
    Spec changedBy(Firing alert) {

        if (Double.isInfinite(alert.value()) || alert.value() <= limit) {
            return this;
        }
        String requestName = isOfMemory ? "requests.memory" : "requests.cpu";
        int value = (int) alert.value();
        int newRequest = request;
        if (List.of(alert.label("also").split(", ", -1)).contains(requestName)) {
            newRequest = value;
        } else if (alert.label("to_old_limit").equals(requestName)) {
            newRequest = limit;
        }
        return new Spec(
                isOfMemory, startsGuaranteed, newRequest, value, alert.fix().getOrDefault("also_option", option));
    }

    /** Returns all four values, in millicores and bytes. */
    Map<String, Long> values() {
        return Map.of(
                "requests.cpu",
                (long) requestMillis(),
                "limits.cpu",
                (long) cpuMillis(),
                "requests.memory",
                (long) requestMebibytes() << 20,
                "limits.memory",
                (long) mebibytes() << 20);
    }

    /** Takes the values of the resource that the program lacks. */
    Spec with(Map<String, Long> values) {
        ToIntFunction<String> amount = kind -> Math.toIntExact(
                isOfMemory
                        ? requireNonNull(values.get(kind + ".memory")) >> 20
                        : requireNonNull(values.get(kind + ".cpu")));
        return new Spec(
                isOfMemory, startsGuaranteed, amount.applyAsInt("requests"), amount.applyAsInt("limits"), option);
    }

    /** The number in the option. */
    int optionValue() {
        return (int) Double.parseDouble(option.split("=", -1)[1]);
    }

    void applyBeforeStart(TestPod pod) {
        pod.withLimits(cpuMillis(), mebibytes()).withRequests(requestMillis(), requestMebibytes());
        if (option.startsWith("-XX:")) {
            pod.withVariable("JAVA_TOOL_OPTIONS", option);
        } else if (!option.isEmpty()) {
            pod.withVariable(option.split("=", -1)[0], Integer.toString(optionValue()));
        }
    }

    void resize(TestPod pod) {
        pod.main.resize(requestMillis(), cpuMillis(), requestMebibytes(), mebibytes());
    }

    boolean isGuaranteed() {
        return requestMillis() == cpuMillis() && requestMebibytes() == mebibytes();
    }

    private int cpuMillis() {
        return isOfMemory ? OTHER_MILLIS : limit;
    }

    private int mebibytes() {
        return isOfMemory ? limit : OTHER_MEBIBYTES;
    }

    private int requestMillis() {
        int other = startsGuaranteed ? OTHER_MILLIS : 50;
        return isOfMemory ? other : request;
    }

    private int requestMebibytes() {
        int other = startsGuaranteed ? OTHER_MEBIBYTES : 64;
        return isOfMemory ? request : other;
    }
}
