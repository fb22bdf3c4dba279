package io.kubepods.agent.view;

import io.kubepods.cgroup.Value;
import io.kubepods.kubelet.QuantityText;
import io.kubepods.oom.OomCause;
import io.kubepods.oom.OomIncident;
import io.kubepods.oom.log.OomKill;
import io.kubepods.oom.log.OomMemory;
import io.kubepods.procfs.InitProcess;

/** Describes OOM incidents. */
public final class OomSentences {
    private static final String FEWER_PODS =
            "; raise the pods' requests.memory to what they use, so that fewer pods are scheduled to the node";

    private OomSentences() {}

    /** The end of "OOM 5 min ago at the pod's limit". */
    static String cause(OomCause cause) {
        return switch (cause) {
            case INNER_LIMIT -> "at a limit inside the container";
            case CONTAINER_LIMIT -> "at the container's limit";
            case POD_LIMIT -> "at the pod's limit";
            case QOS_LIMIT -> "at the limit of its QoS class";
            case NODE_ALLOCATABLE -> "at the limit of all pods";
            case NODE -> "because the node ran out of memory";
            case UNKNOWN -> "for an unknown reason";
        };
    }

    /** Describes the incident for logs and events: whose limit was hit, what to change, and what was killed. */
    public static String of(OomIncident oom) {
        StringBuilder text = new StringBuilder("OOM kill in ");
        if (oom.pod().isEmpty()) {
            text.append("a deleted pod");
        } else {
            text.append(oom.namespace().isEmpty() ? "" : oom.namespace() + "/").append(oom.pod());
            text.append(oom.container().isEmpty() ? " (container unknown)" : "/" + oom.container());
        }
        text.append(": ").append(reason(oom)).append('.');
        appendKilled(text, oom);
        OomKill victim = oom.victim();
        OomMemory memory = victim == null ? null : victim.memory();
        if (memory != null) {
            text.append(" Memory usage was ").append(QuantityText.measured(memory.usage()));
            appendPart(text, "anon", memory.anon());
            appendPart(text, "file", memory.file());
            appendPart(text, "including shmem", memory.shmem());
            appendPart(text, "kernel", memory.kernel());
            text.append('.');
        }
        return text.toString();
    }

    /** Describes the cause, with the limit if it is known, and what to change. */
    static String reason(OomIncident oom) {
        String limit = Value.isNumber(oom.limitBytes()) ? " of " + QuantityText.bytes(oom.limitBytes()) : "";
        return switch (oom.cause()) {
            case INNER_LIMIT ->
                (oom.limitSource().isEmpty() ? "a cgroup" : "cgroup " + oom.limitSource())
                        + " inside the container reached its own memory limit" + limit
                        + "; raise that limit, not the container's";
            case CONTAINER_LIMIT -> "the container reached its memory limit" + limit + "; " + raiseLimit(oom);
            case POD_LIMIT ->
                Value.isNumber(oom.unattributedBytes())
                        ? "the pod reached its memory limit" + limit + ", and "
                                + QuantityText.measured(oom.unattributedBytes())
                                + " of that are files of earlier containers in memory volumes; delete them, or raise "
                                + limitToRaise(oom)
                        : "the pod reached its memory limit" + limit + "; " + raiseLimit(oom);
            case QOS_LIMIT -> "the pods of its QoS class reached their shared memory limit" + limit;
            case NODE_ALLOCATABLE ->
                "all pods together reached their memory limit"
                        + (Value.isNumber(oom.limitBytes()) ? " of " + QuantityText.measured(oom.limitBytes()) : "")
                        + FEWER_PODS;
            case NODE -> "the node ran out of memory" + FEWER_PODS;
            case UNKNOWN -> "cause unknown";
        };
    }

    private static String raiseLimit(OomIncident oom) {
        return "raise " + limitToRaise(oom) + ", or find out what fills the memory";
    }

    private static String limitToRaise(OomIncident oom) {
        return oom.limitSource().isEmpty() ? "the limit" : oom.limitSource();
    }

    private static void appendKilled(StringBuilder text, OomIncident oom) {
        OomKill victim = oom.victim();
        // The kernel may have counted the first process of a group kill twice.
        long others = Value.isNumber(oom.kills()) ? Math.max(0, oom.kills() - 2) : 0;
        if (victim == null) {
            text.append(others == 0 ? "" : " At least " + (others + 1) + " processes were killed.");
            return;
        }
        text.append(" The kernel killed process ").append(victim.pid());
        text.append(" (").append(victim.command());
        appendPart(text, "anon", victim.anonRss());
        if (victim.oomScoreAdj() != Value.ABSENT) {
            text.append(", oom_score_adj ").append(victim.oomScoreAdj());
        }
        text.append(')');
        if (others > 0) {
            text.append(" and at least ").append(others).append(others == 1 ? " other" : " others");
        }
        text.append('.');
        if (InitProcess.isOfRuntime(victim.command())) {
            text.append(" The container could not start within its memory limit.");
        }
    }

    private static void appendPart(StringBuilder text, String name, long bytes) {
        if (Value.isNumber(bytes)) {
            text.append(", ").append(name).append(' ').append(QuantityText.measured(bytes));
        }
    }
}
