package io.kubepods.diagnosis.problems.checks.memory;

import static io.kubepods.diagnosis.problems.HumanUnits.bytes;
import static io.kubepods.diagnosis.problems.HumanUnits.limit;

import io.kubepods.diagnosis.problems.Alert;
import io.kubepods.diagnosis.problems.Check;
import io.kubepods.diagnosis.problems.Facts;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.problems.Trait;
import io.kubepods.diagnosis.problems.Trigger;
import io.kubepods.diagnosis.problems.checks.IoWait;
import io.kubepods.diagnosis.problems.checks.ListenOverflows;
import io.kubepods.diagnosis.problems.checks.cpu.CpuContention;
import io.kubepods.diagnosis.problems.checks.host.DiskHog;
import io.kubepods.measure.node.Measurements;
import io.kubepods.measure.node.Reclaim;
import java.util.Set;

/** Reports a container that waits for memory or rereads its files, because the node is short of memory. */
public final class NodeMemoryShort implements Check {
    public static final String ID = "node_memory_short";

    private static final double MIN_WAIT_SHARE = 0.1;
    /** The share of the node's memory that must be available for the node not to count as full. */
    public static final double LITTLE_AVAILABLE = 0.1;

    @Override
    public Kind kind() {
        return new Kind(
                        ID,
                        Scope.RUNNING_CONTAINER,
                        "The container waits 10 % of the time for memory, or rereads its files, although it is not at a limit of its own or of its pod."
                                + " The machine is full, or all pods together have reached their limit.",
                        "Free memory on the node. Give pods requests that cover what they use, and reserve enough for the system.",
                        Set.of(IoWait.class, DiskHog.class, CpuContention.class, ListenOverflows.class))
                .with(Trait.SHARED_BY_NODE, Trait.SLOWS_PROGRAM, Trait.OF_NODE)
                .alerts(Trigger.afterMinutes(Alert.NODE_MEMORY_STALL, 4));
    }

    @Override
    public Result run(Facts facts) {
        if (facts.measured().memory().waiting() == null) {
            return IoWait.NO_PRESSURE;
        }
        MemoryShortage shortage = MemoryShortage.of(facts.measured());
        if (shortage == null || !suffers(shortage)) {
            return Result.FINE;
        }
        return switch (shortage.cause()) {
            case NODE -> blameNode(facts, shortage);
            case UNKNOWN ->
                unknown(
                        shortage.reclaim().rates() == null
                                ? "not watched long enough"
                                : "it has set memory limits inside itself");
            case LIMIT, HIGH -> Result.FINE;
        };
    }

    /** True if the container rereads files or waits for memory. A wait does not count if it streams through files, because it then frees its own cache. */
    private static boolean suffers(MemoryShortage shortage) {
        return shortage.rereads() || (shortage.waiting() >= MIN_WAIT_SHARE && !shortage.mayStream());
    }

    private static Result unknown(String why) {
        return Result.unknown("why it waits for memory", why);
    }

    private static boolean isFull(Facts.Node node) {
        return node.availableBytes() != null
                && node.totalBytes() != null
                && node.availableBytes() < LITTLE_AVAILABLE * node.totalBytes();
    }

    /** True if the container suffers, and the node is certainly the cause. */
    private static boolean isProven(Measurements measured, Facts.Node node) {
        MemoryShortage shortage = MemoryShortage.of(measured);
        return shortage != null
                && suffers(shortage)
                && shortage.cause() == MemoryShortage.Cause.NODE
                && (shortage.isAtLimitOfPods() || shortage.reclaimedBytes() > 0 || isFull(node));
    }

    /** True if the kernel takes the container's memory, although no limit is the cause. A shortage that has just ended still counts. */
    public static boolean isShortOnMachine(Measurements measured) {
        MemoryShortage current = MemoryShortage.of(measured);
        MemoryShortage shortage = current != null ? current : MemoryShortage.lately(measured);
        return shortage != null
                && shortage.cause() == MemoryShortage.Cause.NODE
                && shortage.reclaimedBytes() > 0
                && !shortage.isAtLimitOfPods();
    }

    private static Result blameNode(Facts facts, MemoryShortage shortage) {
        Reclaim reclaim = shortage.reclaim();
        boolean isProven = isProven(facts.measured(), facts.node());
        if (!isProven && !shortage.isStuck()) {
            return unknown("nothing shows that the node is full");
        }
        return Result.of(Problem.titled(
                        shortage.symptom() + (isProven ? "," : ", probably") + " because the node is short of memory")
                .severity(shortage.severity())
                .evidence(shortage.cost())
                .evidence(ownUseText(reclaim.amounts()))
                .evidence(shortage.isAtLimitOfPods() ? podsLimitText(facts.node()) : availableText(facts.node()))
                .evidence(facts.node().memoryWords().users(facts.pod()))
                .suspicion(
                        isProven
                                ? null
                                : "The agent has not seen the kernel take memory from it. It may also read back what it lost earlier, or wait for huge pages.")
                .fix(
                        "Free memory on the node: move or limit what holds it, or raise the requests of such pods to what they use.")
                .fixedBy(Problem.OPERATOR)
                .lacks(Problem.MEMORY));
    }

    private static String ownUseText(Reclaim.Amounts amounts) {
        if (amounts.usage() == null) {
            return "";
        }
        return "It uses " + bytes(amounts.usage())
                + (amounts.limit() == null
                        ? " and has no limit."
                        : " of its limit of " + limit(amounts.limit()) + ", so a higher limit does not help.");
    }

    private static String podsLimitText(Facts.Node node) {
        return "The pods together have reached a limit that the kubelet sets for them"
                + (node.podsLimitBytes() == null ? "." : "; all pods may use " + bytes(node.podsLimitBytes()) + ".");
    }

    private static String availableText(Facts.Node node) {
        return node.availableBytes() == null || node.totalBytes() == null
                ? ""
                : "The node has " + bytes(node.availableBytes()) + " of " + bytes(node.totalBytes())
                        + " available, page cache included.";
    }
}
