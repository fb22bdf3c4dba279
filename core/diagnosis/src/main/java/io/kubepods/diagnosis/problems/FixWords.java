package io.kubepods.diagnosis.problems;

import io.kubepods.model.kubelet.Pod;
import io.kubepods.model.kubelet.QuantityText;
import io.kubepods.model.kubelet.Resource;
import java.util.ArrayList;
import java.util.List;

/** Writes the sentences of a fix. */
public final class FixWords {
    /** The fix after a resize that has not reached the kernel. */
    public static final String REPLACE_POD = "Replace the pod. Check first that its template has the new limit too.";

    public static final String ADD_REPLICAS =
            "The node cannot spare more CPU, so add replicas instead of raising the limit.";

    /** The evidence for a container that stays at its CPU limit. It claims no wait, because a program that polls has no work. */
    public static final String AT_LIMIT = "It uses all the CPU that it can get, so work may wait for an unknown time.";

    /** The alternative to a higher limit. It has a condition, because a DaemonSet cannot add replicas, and a second replica of a controller only waits. */
    public static final String SPREAD_WORK = "If replicas can share its work, add some instead.";

    public static final String LARGER_NODES =
            "The node is too small for a higher memory limit. Use larger nodes, or let the program use less.";

    /** The alternative to {@link #limitForCulprit}. */
    public static final String IF_CULPRIT_SERVES = "If it serves clients, add the annotation " + Pod.ACCEPT
            + ": cpu_hog instead, and the waiting workloads get the alert.";

    static final String REQUEST_COVERS_USE =
            "Its request already covers its use. Reduce the other work on this node, or add nodes.";

    private FixWords() {}

    /** Joins the sentences of all steps. A remark on the origin of a raised value comes before any final actions. */
    public static String of(List<Step> steps) {
        List<String> sentences = new ArrayList<>();
        String remark = "";
        int remarkIndex = 0;
        for (Step step : steps) {
            sentences.add(of(step));
            if (step instanceof Raise raise) {
                remark = remarkOnSource(raise.source());
            }
            if (!(step instanceof Step.Action)) {
                remarkIndex = sentences.size();
            }
        }
        sentences.add(remarkIndex, remark); // the words of a last action lead to its command
        sentences.removeIf(String::isEmpty);
        return String.join(" ", sentences);
    }

    public static String of(Step step) {
        return switch (step) {
            case Step.Advice(String text) -> text;
            case Step.Change change -> change.text();
            case Raise raise ->
                lead(raise.when()) + " " + settingsToRaise(raise) + "."
                        + (raise.when() == Raise.When.IF_MORE_THREADS ? " " + SPREAD_WORK : "");
            case Step.AlsoSet(Edit option) -> alsoSet(option.to());
            case Step.NoRoom(Resource resource) -> resource == Resource.CPU ? ADD_REPLICAS : LARGER_NODES;
            case Step.DoesNotFit(Resource resource, long left) -> doesNotFit(resource, left);
            case Step.Undo undo -> goBack(undo.revision(), undo.isHealthy());
            case Step.Delete delete -> delete.text();
            case Step.Revert(String text) -> text;
            case Step.SetStrategy set -> set.text();
        };
    }

    private static String goBack(long revision, boolean isHealthy) {
        return isHealthy
                ? "Go back to revision " + revision + " with the command below. Before the next rollout:"
                : "If revision " + revision + " was healthy, go back to it:";
    }

    public static String alsoSet(String option) {
        return "With the new limit, also set " + option + ".";
    }

    /** Returns the fix for a pod that takes the CPUs of others. {@code limit} names the value and its container. */
    public static String limitForCulprit(String limit) {
        return "If its work can wait, set limits.cpu to " + limit + ", and add the annotation " + Pod.ACCEPT
                + ": throttled to the pod template. Keep its request, or set a small one if it has none.";
    }

    /** Returns the fix for a pod that takes the memory of others. {@code request} names the value and container. */
    public static String requestForCulprit(String request) {
        return "If it needs that much, raise requests.memory to " + request
                + ", so that it gets a node with enough room.";
    }

    private static String doesNotFit(Resource resource, long left) {
        String amount = resource == Resource.CPU
                ? QuantityText.milliCpu(left) + " of CPU"
                : QuantityText.measured(left) + " of memory";
        return "The new request does not fit this node, which has " + amount + " left to request.";
    }

    /** Returns the words before the setting, such as "To gain time, raise". */
    public static String lead(Raise.When when) {
        return switch (when) {
            case NOW -> "Raise";
            case TO_GAIN_TIME -> "To gain time, raise";
            case IF_NOT_ENOUGH -> "If that is not enough, raise";
            case IF_NEEDED -> "If it needs that much, raise";
            case IF_MORE_THREADS -> "If the program can run more threads or workers, raise";
        };
    }

    private static String settingsToRaise(Raise raise) {
        if (raise.edits().isEmpty()) {
            return (raise.isOfPod() ? "the pod's " : "its ") + raise.setting();
        }
        return HumanUnits.listed(raise.edits().stream()
                .map(each -> each.from() == null && each.field().equals(raise.setting())
                        ? each.field() + " from 0 to " + each.to()
                        : each.words())
                .toList());
    }

    private static String remarkOnSource(Raise.Source source) {
        return switch (source) {
            case ESTIMATE -> "The value is an estimate, so look again afterwards.";
            case NOT_YET -> "For a value, the agent must watch it for ten minutes without a restart.";
            case NONE, ADVICE -> "";
        };
    }
}
