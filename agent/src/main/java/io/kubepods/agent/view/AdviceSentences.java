package io.kubepods.agent.view;

import io.kubepods.advice.Basis;
import io.kubepods.advice.ResourceSetting;
import io.kubepods.advice.SideEffect;
import io.kubepods.cgroup.Value;
import io.kubepods.kubelet.QosClass;
import io.kubepods.kubelet.QuantityText;
import io.kubepods.procfs.AdaptiveRuntime;

/** Gives the reasons and side effects of recommended values. */
final class AdviceSentences {
    private AdviceSentences() {}

    static String of(Basis basis) {
        long amount = basis.amount();
        return switch (basis.kind()) {
            case UNCHANGED -> "";
            case THROTTLED -> "at least, because it is throttled now";
            case THROTTLED_BY_POD -> "at least, because it throttles the container now";
            case USUAL_CPU -> "enough for 95 % of the time" + busiest("minute", amount);
            case CPU_BURSTS -> "throttles less than 1 % of periods" + busiest("100 ms", amount);
            case WORKING_SET -> "the highest working set" + cache(amount);
            case MEMORY_PEAK -> "its highest peak needed " + QuantityText.measured(amount);
            case MEMORY_NEED -> "the highest need and at least a tenth more";
            case MEMORY_PRESSURE -> "at least, because it waits for memory now";
            case OOM_KILL -> "at least, because it was OOM-killed. Look again after the change";
            case HIGHEST_CONTAINER_LIMIT -> "no container may have more";
            case SUM_OF_REQUESTS -> "its containers request that much";
        };
    }

    static String of(SideEffect effect) {
        if (effect instanceof SideEffect.BecomesBurstable change) {
            return "The pod's QoS class would change from " + change.from().apiName() + " to Burstable"
                    + (change.from() == QosClass.GUARANTEED
                            ? ". To keep it, set each container's requests to its limits."
                            : ", so that it is evicted later.");
        }
        if (effect instanceof SideEffect.RuntimeAdapts adapts) {
            return behaviour(adapts.runtime()) + ": its need may change with a new limit, so look again after a day.";
        }
        if (effect instanceof SideEffect.PodNeedsMore pod) {
            ResourceSetting setting = pod.setting();
            return "Also raise " + setting.name() + " from " + setting.text(setting.now()) + " to "
                    + setting.text(setting.recommended()) + ": " + of(setting.reason()) + ".";
        }
        throw Sentences.missing(effect);
    }

    private static String behaviour(AdaptiveRuntime runtime) {
        return switch (runtime) {
            case JVM ->
                "The JVM sizes its heap, its threads and its garbage collector by the limits, unless options set them";
            case NODE -> "Node.js sizes its heap by the memory limit, unless --max-old-space-size sets it";
        };
    }

    private static String busiest(String time, long millis) {
        return millis == Value.ABSENT ? "" : "; the busiest " + time + " took " + QuantityText.milliCpu(millis);
    }

    private static String cache(long bytes) {
        return bytes == Value.ABSENT
                ? ""
                : "; another " + QuantityText.measured(bytes) + " are page cache that it does not need";
    }
}
