package io.kubepods.model.kubelet;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The known pods, from a file or the API server. Never blocks. */
public interface PodSource {
    /** Has no pods. Metrics then show uids and container ids instead of names. */
    PodSource NONE = new PodSource() {
        @Override
        public @Nullable Pod find(String uid) {
            return null;
        }

        @Override
        public long generation() {
            return 0;
        }

        @Override
        public String problem() {
            return "The agent has no source of pods: set --kube.config or --pods.file.";
        }
    };

    /** Returns the pod with this uid, written with dashes as in the cgroup's name; null if it is unknown. */
    @Nullable
    Pod find(String uid);

    /** A number that changes whenever a pod may have changed, so that names are looked up again only then. */
    long generation();

    /**
     * Returns the uids of the pods that were added, changed or removed since a {@link #generation}; null if any pod may have changed. Read the
     * new generation first, so that no change is missed.
     *
     * @param generation negative before the first call
     */
    default @Nullable Set<String> changedSince(long generation) {
        return generation == generation() ? Set.of() : null;
    }

    /** All known pods: those of this node, or of the whole cluster if the node's name is not configured. */
    default Collection<Pod> all() {
        return List.of();
    }

    /** True if {@link #all} may have pods of other nodes. */
    default boolean hasOtherNodes() {
        return false;
    }

    /**
     * Returns an earlier version of a pod, whose status shows terminations that later versions hide; null if there is
     * none. It is the last one before the deletion began, or before the kubelet removed all containers for a restart.
     */
    default @Nullable Pod earlier(Pod pod) {
        return null;
    }

    /** Why pods may be missing, in a sentence; "" if there is no known reason. */
    default String problem() {
        return "";
    }

    /** True if changes of pods may be missing, as while the API server is down. */
    default boolean isOutdated() {
        return !problem().isEmpty();
    }

    /** This node as the API describes it. */
    default NodeStatus node() {
        return NodeStatus.UNKNOWN;
    }
}
