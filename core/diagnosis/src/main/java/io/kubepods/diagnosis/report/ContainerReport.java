package io.kubepods.diagnosis.report;

import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.measure.Known;
import io.kubepods.measure.LimitUse;
import io.kubepods.measure.audit.EnforcedFile;
import io.kubepods.measure.audit.Finding;
import io.kubepods.model.Code;
import io.kubepods.oom.incident.OomCause;
import io.kubepods.termination.TerminationCause;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One container in a {@link NodeReport}.
 *
 * @param trouble the severity of its worst problem; 0 if it has none
 * @param reasons the titles of its problems
 * @param problems its own and its pod's, the worst first
 * @param ooms the container's OOMs in kubepods_ooms_total, of all causes; null if that number is not known
 * @param drift the kernel's files that differ from the spec; {@code podDrift} has those of the pod
 * @param oomRank its place in the order of OOM kills, 1 for the first; {@code evictionRank} is the pod's for evictions
 */
public record ContainerReport(
        String namespace,
        String pod,
        String container,
        String qosClass,
        boolean running,
        int trouble,
        List<String> reasons,
        List<Problem> problems,
        Cpu cpu,
        Memory memory,
        PodLimits podLimits,
        @Nullable Long ooms,
        @Nullable LastOom lastOom,
        @Nullable LastTermination lastTermination,
        List<Code<EnforcedFile>> drift,
        List<Code<EnforcedFile>> podDrift,
        List<Code<Finding>> findings,
        @Nullable Integer oomRank,
        @Nullable Integer evictionRank)
        implements PodName {
    /**
     * The container's CPU use, throttling and delays.
     *
     * @param limitCores the lowest CPU limit of the container and its ancestors
     * @param throttledRatio the throttled share of the last minute's periods
     * @param throttledRatioWorst the share in the worst second of that minute
     * @param throttledSpans the share for each 10 s of the last ten minutes, oldest first, by the container's or its pod's limit
     * @param contentionRatio the share of the last minute in which it waited for CPUs that others used
     * @param throttleDelaySeconds the longest delay by a CPU limit in that minute
     * @param contentionDelaySeconds the longest delay by other work on the node in that minute
     * @param atLimit true if it keeps using all the CPU that a limit allows, so that its delay is unknown; otherwise null
     * @param overloaded true if it is at its limit, and clients may wait for it; otherwise null
     */
    public record Cpu(
            @Nullable Double cores,
            @Nullable Double limitCores,
            @Nullable Double throttledRatio,
            @Nullable Double throttledRatioWorst,
            List<@Nullable Double> throttledSpans,
            @Nullable Double contentionRatio,
            @Nullable Double throttleDelaySeconds,
            @Nullable Double contentionDelaySeconds,
            @Nullable Boolean atLimit,
            @Nullable Boolean overloaded) {
        public static final Cpu UNKNOWN = new Cpu(null, null, null, null, List.of(), null, null, null, null, null);

        public boolean staysAtLimit() {
            return Boolean.TRUE.equals(atLimit);
        }

        public boolean isOverloaded() {
            return Boolean.TRUE.equals(overloaded);
        }

        /** True if it waits for other work so steadily that its delay is unknown. */
        public boolean keepsWaiting() {
            return contentionDelaySeconds == null && contentionRatio != null && LimitUse.isCrowdedOut(contentionRatio);
        }

        /** The longer of both delays, in seconds. It is infinite if the container does not catch up. */
        public @Nullable Double longestDelay() {
            if (staysAtLimit() || keepsWaiting()) {
                return Double.POSITIVE_INFINITY;
            }
            return larger(throttleDelaySeconds, contentionDelaySeconds);
        }
    }

    /**
     * The container's memory use.
     *
     * @param workingSetMaxBytes the highest working set of the last ten minutes, with short spikes and across restarts
     * @param cacheBytes page cache without shmem
     * @param unreclaimableMaxRatio the highest share of the limit in those ten minutes, without what the kernel can free
     */
    public record Memory(
            @Nullable Long usageBytes,
            @Nullable Long workingSetBytes,
            @Nullable Long workingSetMaxBytes,
            @Nullable Long limitBytes,
            @Nullable Long anonBytes,
            @Nullable Long shmemBytes,
            @Nullable Long kernelBytes,
            @Nullable Long cacheBytes,
            @Nullable Double unreclaimableMaxRatio) {
        public static final Memory UNKNOWN = new Memory(null, null, null, null, null, null, null, null, null);

        /** The working set divided by the limit. */
        public @Nullable Double ratio() {
            return workingSetBytes == null || limitBytes == null
                    ? null
                    : Known.number(LimitUse.share(workingSetBytes, limitBytes));
        }
    }

    /**
     * How much the limits of the container's pod throttle it, and the used shares of the pod's other limits.
     *
     * @param memoryLimitFirst true if the container would reach the pod's memory limit before its own; otherwise null
     */
    public record PodLimits(
            @Nullable Double throttledRatio,
            @Nullable Double throttledRatioWorst,
            @Nullable Double memoryRatio,
            @Nullable Boolean memoryLimitFirst,
            @Nullable Double threadsRatio) {
        public static final PodLimits UNKNOWN = new PodLimits(null, null, null, null, null);
    }

    public record LastOom(Instant time, Code<OomCause> cause) {}

    /** The container's last termination. {@code throttled} is true if at least half of its periods were throttled. */
    public record LastTermination(
            Instant time,
            Code<TerminationCause> cause,
            @Nullable Integer exitCode,
            boolean throttled) {}

    public ContainerReport {
        cpu = Objects.requireNonNullElse(cpu, Cpu.UNKNOWN);
        memory = Objects.requireNonNullElse(memory, Memory.UNKNOWN);
        podLimits = Objects.requireNonNullElse(podLimits, PodLimits.UNKNOWN);
    }

    public String path() {
        return podPath() + "/" + container;
    }

    /** Returns the share of periods that the container's or the pod's limit throttled, whichever is larger. */
    public @Nullable Double throttled() {
        return larger(cpu.throttledRatio, podLimits.throttledRatio);
    }

    public @Nullable Double throttledWorst() {
        return larger(cpu.throttledRatioWorst, podLimits.throttledRatioWorst);
    }

    /** Returns the used share of the memory limit that it would reach first. */
    public @Nullable Double memoryRatio() {
        return podLimits.memoryLimitFirst == null ? memory.ratio() : podLimits.memoryRatio;
    }

    private static @Nullable Double larger(@Nullable Double a, @Nullable Double b) {
        return a == null || (b != null && b > a) ? b : a;
    }

    public Builder toBuilder() {
        return builder(namespace, pod, container)
                .state(qosClass, running)
                .verdict(trouble, reasons, problems)
                .measured(cpu, memory, podLimits)
                .past(ooms, lastOom, lastTermination)
                .audit(drift, podDrift, findings)
                .ranks(oomRank, evictionRank);
    }

    public static Builder builder(String namespace, String pod, String container) {
        return new Builder(namespace, pod, container);
    }

    public static final class Builder {
        private final String namespace;
        private final String pod;
        private final String container;
        private String qosClass = "";
        private boolean running;
        private int trouble;
        private List<String> reasons = List.of();
        private List<Problem> problems = List.of();
        private Cpu cpu = Cpu.UNKNOWN;
        private Memory memory = Memory.UNKNOWN;
        private PodLimits podLimits = PodLimits.UNKNOWN;
        private @Nullable Long ooms;
        private @Nullable LastOom lastOom;
        private @Nullable LastTermination lastTermination;
        private List<Code<EnforcedFile>> drift = List.of();
        private List<Code<EnforcedFile>> podDrift = List.of();
        private List<Code<Finding>> findings = List.of();
        private @Nullable Integer oomRank;
        private @Nullable Integer evictionRank;

        private Builder(String namespace, String pod, String container) {
            this.namespace = namespace;
            this.pod = pod;
            this.container = container;
        }

        public Builder state(String qosClass, boolean running) {
            this.qosClass = qosClass;
            this.running = running;
            return this;
        }

        public Builder verdict(int trouble, List<String> reasons, List<Problem> problems) {
            this.trouble = trouble;
            this.reasons = reasons;
            this.problems = problems;
            return this;
        }

        public Builder measured(Cpu cpu, Memory memory, PodLimits podLimits) {
            this.cpu = cpu;
            this.memory = memory;
            this.podLimits = podLimits;
            return this;
        }

        public Builder past(@Nullable Long ooms, @Nullable LastOom lastOom, @Nullable LastTermination lastTermination) {
            this.ooms = ooms;
            this.lastOom = lastOom;
            this.lastTermination = lastTermination;
            return this;
        }

        public Builder audit(
                List<Code<EnforcedFile>> drift, List<Code<EnforcedFile>> podDrift, List<Code<Finding>> findings) {
            this.drift = drift;
            this.podDrift = podDrift;
            this.findings = findings;
            return this;
        }

        public Builder ranks(@Nullable Integer oomRank, @Nullable Integer evictionRank) {
            this.oomRank = oomRank;
            this.evictionRank = evictionRank;
            return this;
        }

        public ContainerReport build() {
            return new ContainerReport(
                    namespace,
                    pod,
                    container,
                    qosClass,
                    running,
                    trouble,
                    reasons,
                    problems,
                    cpu,
                    memory,
                    podLimits,
                    ooms,
                    lastOom,
                    lastTermination,
                    drift,
                    podDrift,
                    findings,
                    oomRank,
                    evictionRank);
        }
    }
}
