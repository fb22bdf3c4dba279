package io.kubepods.diagnosis.problems;

import io.kubepods.model.kubelet.Resource;
import java.util.List;

/** One step of a fix. {@link FixWords} writes the sentences, and the plugin writes the commands. No code looks into a step's text. */
public sealed interface Step
        permits Step.Advice, Step.Change, Step.AlsoSet, Step.NoRoom, Step.DoesNotFit, Step.Action, Raise {
    /** Something that only a person can do. */
    record Advice(String text) implements Step {}

    /** Sets fields of the pod's spec, or options of its runtime, to known values. */
    record Change(String text, List<Edit> edits) implements Step {}

    /** Follows a {@link Raise}, and sets an option of the runtime that suits the new limit. */
    record AlsoSet(Edit option) implements Step {}

    /** Takes the place of a {@link Raise} if the node cannot spare more. */
    record NoRoom(Resource resource) implements Step {}

    /** Follows a {@link Raise} whose request is more than the node has left to request. */
    record DoesNotFit(Resource resource, long left) implements Step {}

    /** A step that leaves the pod's template as it is, or replaces all of it. A fix with one gets no command for its edits. */
    sealed interface Action extends Step {}

    /** Rolls back to a revision. {@code isHealthy} is false if it is not known whether that revision worked. */
    record Undo(ObjectRef workload, long revision, boolean isHealthy) implements Action {}

    /** Deletes an object. The text is "" if this step only completes the previous one. */
    record Delete(String text, ObjectRef object) implements Action {}

    /** Goes back through the tool that manages the workload, which has its own revisions. */
    record Revert(String text) implements Action {}

    /** Changes how a Deployment replaces its pods. */
    record SetStrategy(String text, ObjectRef deployment, Strategy strategy) implements Action {}

    enum Strategy {
        RECREATE,
        NO_SURGE
    }
}
