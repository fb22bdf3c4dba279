package io.kubepods.diagnosis.problems;

import org.jspecify.annotations.Nullable;

/**
 * Why a problem has happened, as far as code needs to know. Problems of one kind with equal causes are one entry.
 *
 * @param object another Kubernetes object that is at fault, such as a node. Only the plugin sets it
 * @param detail tells two causes of one kind apart; "" if there is none
 */
public record Cause(Kind kind, @Nullable ObjectRef object, String detail) {
    public static final Cause UNKNOWN = of(Kind.UNKNOWN);

    public enum Kind {
        /** The problem's id says all that is known. */
        UNKNOWN,
        /** The detail is the exit code. */
        EXIT_CODE,
        /** An OOM kill. The detail has whose limit was hit, and its bytes. */
        MEMORY_LIMIT,
        /** The kernel still has the memory limit from before a resize. */
        FAILED_RESIZE,
        OWN_STORAGE_LIMIT,
        HEAP_EXHAUSTED,
        /** The container's log names another resource that has run out. The detail says which. */
        RESOURCE_EXHAUSTED,
        /** The detail is a hash of the error in the container's log. */
        LOGGED_ERROR,
        /** The detail is the kubelet's reason, such as ErrImagePull. */
        CONTAINER_WAITS,
        MISSING_VOLUME_SOURCE,
        VOLUME_OF_OLD_POD,
        PROGRESS_DEADLINE,
        NODE,
        QUOTA,
        /** The detail is the name of the scheduler that does nothing. */
        SCHEDULER,
        /** The detail is what the nodes lack, or what closes them. */
        NO_NODE_FITS,
        /** The pod needs a Service that does not work. */
        SERVICE
    }

    public Cause(Kind kind, String detail) {
        this(kind, null, detail);
    }

    public static Cause of(Kind kind, ObjectRef object) {
        return new Cause(kind, object, "");
    }

    public static Cause of(Kind kind) {
        return new Cause(kind, "");
    }

    public boolean is(Kind other) {
        return kind == other;
    }
}
