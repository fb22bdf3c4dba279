package io.kubepods.diagnosis.report.reporter;

import io.kubepods.diagnosis.needs.Basis;
import io.kubepods.diagnosis.sizing.ResourceSetting;
import io.kubepods.diagnosis.sizing.SideEffect;
import io.kubepods.linux.cgroup.Value;
import io.kubepods.linux.procfs.AdaptiveRuntime;
import io.kubepods.model.kubelet.Pod;
import io.kubepods.model.kubelet.QuantityText;
import io.kubepods.model.kubelet.Resource;

/** Gives the reasons and side effects of recommended values. */
public final class AdviceSentences {
    private AdviceSentences() {}

    /** Returns the reason for a setting. If the node is too small, it says how much the node can spare. */
    static String of(ResourceSetting setting) {
        Basis basis = setting.reason();
        if (basis.kind() != Basis.Kind.NODE_SIZE || basis.amount() == Value.ABSENT) {
            return of(basis);
        }
        String spare = setting.resource() == Resource.CPU
                ? QuantityText.milliCpu(basis.amount())
                : QuantityText.measured(basis.amount());
        return "it may need more, but the most that the node can spare beside other pods is " + spare;
    }

    /** Returns the reason for a recommended value, as a phrase that follows the value. */
    public static String of(Basis basis) {
        if (basis.isStep()) {
            String reason = switch (basis.kind()) {
                case THROTTLED -> "its limit hides how much it needs";
                case CPU_CONTENTION -> "other work on the node keeps delaying it";
                default -> "its need is not known";
            };
            return "a first step, because " + reason
                    + (basis.amount() >= Resource.CORE
                            ? ". It helps only if the program can run more threads or workers"
                            : ". Look again after the change");
        }
        long amount = basis.amount();
        return switch (basis.kind()) {
            case THROTTLED -> "at least, because it reaches its CPU limit now";
            case THROTTLED_BY_POD -> "at least, because it throttles the container now";
            case CPU_CONTENTION -> "at least, because it waited for a free CPU " + amount + " % of the time";
            case USUAL_CPU -> "enough for 95 % of the time";
            case CPU_BURSTS -> "enough for 99 % of periods" + busiestPeriodClause(amount);
            case NO_DELAY -> "enough, because it causes no recurring delay";
            case CPU_START -> "less would slow down its start";
            case WORKING_SET -> "the highest working set" + unusedCacheClause(amount);
            case WITHOUT_CACHE -> "the rest of its working set is cache that the kernel can reclaim";
            case MEMORY_PEAK ->
                "its estimated need at a peak, not its working set, was " + QuantityText.measured(amount);
            case MEMORY_NEED -> "the highest need and a margin";
            case MEMORY_PRESSURE -> "at least, because it waited for memory at a limit";
            case REFAULTS -> "at least, because a limit makes it read the same files again and again";
            case OOM_KILL ->
                "at least, because it was OOM-killed. "
                        + (amount == Value.ABSENT
                                ? "Look again after the change"
                                : "Its memory grows by " + QuantityText.measured(amount)
                                        + " a minute, so look for a leak if it is killed again");
            case FLOOR -> "a minimum, because less would save little";
            case WHOLE_HEAP -> "it holds the whole heap of " + QuantityText.measured(amount) + " and what is beside it";
            case ROOM_TO_COLLECT -> "twice its peak, because GOMEMLIMIT follows the limit";
            case KEEPS_COLLECTOR ->
                "with less, the JVM changes its garbage collector"
                        + (amount == Value.ABSENT
                                ? ""
                                : "; with -XX:+UseG1GC, " + QuantityText.measured(amount) + " would do");
            case EXCLUSIVE_CPUS -> "its whole cores may be exclusive";
            case NODE_SIZE -> "it may need more, but the node cannot spare that";
            case HIGHEST_CONTAINER_LIMIT -> "no container may have more";
            case SUM_OF_REQUESTS -> "it must cover the sum of its containers' requests, rounded up";
            case CAN_WAIT -> "if its work can wait, this leaves CPUs to other pods";
            case CULPRIT -> "only if its work can wait, and with the annotation " + Pod.ACCEPT + ": throttled";
            case RAISED_WITH_PROBLEM -> "at least, because it has a problem with this resource now";
            case BESIDE_FIX -> "optional; it covers the measured use, but the fix does not need it";
            case HAS_PROBLEM -> "no advice while it has a problem with this resource";
            case NOT_OBSERVED, SHORT_RUN -> "no advice, because it was not observed long enough";
            case START_NOT_SEEN -> "no advice, because the agent did not see its start";
            case HEAP_FOLLOWS_LIMIT -> "no advice, because a lower limit may shrink its heap";
            case COLLECTOR_BUSY -> "no advice, because its garbage collector hides how much it needs";
            case PROCESSES_HIDDEN ->
                "no advice, because the agent cannot see whether it runs a JVM or a similar runtime";
            case CACHE_USE_UNKNOWN ->
                "no advice, because this kernel does not show how much of its page cache is in use";
            case PEAK_UNKNOWN -> "no advice, because a short peak may have gone unseen";
            case TMPFS_LEFT_BEHIND -> "no advice, because an earlier container of the pod has left files in memory";
            case MEMORY_GROWS -> "no advice, because its memory is still growing";
            case KILLED -> "no advice, because an OOM kill hid how much it needs";
        };
    }

    static String of(SideEffect effect) {
        return switch (effect) {
            case SideEffect.BecomesBurstable() ->
                "With any of these values, the pod's QoS class changes from BestEffort to Burstable, so that it is evicted later.";
            case SideEffect.WithoutCpuLimit(var from, var to, int oomScoreAdj) ->
                "Or remove limits.cpu, if your cluster allows that."
                        + (from == to
                                ? ""
                                : " The pod then becomes " + to.apiName() + ", with an oom_score_adj of " + oomScoreAdj
                                        + ".");
            case SideEffect.RuntimeAdapts(var runtime) ->
                behaviour(runtime) + ": its need may change with a new limit, so look again after a day.";
            case SideEffect.PodNeedsMore(var setting) ->
                "Also raise " + setting.nameInPod() + " from " + setting.text(setting.inSpec()) + " to "
                        + setting.text(setting.recommended()) + ": " + of(setting.reason()) + ".";
        };
    }

    private static String behaviour(AdaptiveRuntime runtime) {
        return switch (runtime) {
            case JVM ->
                "The JVM sizes its heap, its threads and its garbage collector by the limits, unless options set them";
            case NODE -> "Node.js sizes its heap by the memory limit, unless --max-old-space-size sets it";
            case DOTNET -> ".NET sizes its heap by the memory limit, unless GCHeapHardLimit sets it";
            case DATABASE -> "This database sizes its caches by the memory limit, unless its settings fix them";
            case COLLECTOR ->
                "This collector may size its buffers by the memory limit, and refuse data if they are full";
            case ENVIRONMENT -> "An environment variable tells it the memory limit";
            case HIDDEN -> "Its runtime may size its heap by the memory limit";
        };
    }

    private static String busiestPeriodClause(long millicores) {
        return millicores == Value.ABSENT ? "" : "; the busiest 100 ms took " + QuantityText.milliCpu(millicores);
    }

    private static String unusedCacheClause(long bytes) {
        return bytes == Value.ABSENT
                ? ""
                : "; another " + QuantityText.measured(bytes) + " are page cache that looks unused";
    }
}
