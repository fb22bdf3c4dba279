package io.kubepods.termination;

import java.util.Locale;

/** Why a container terminated. The names are labels, and are stored in the state file. */
public enum TerminationCause {
    OOM,
    /** By the kubelet, because the node was short of something or the pod used too much storage. */
    EVICTED,
    /** To make room for a pod with a higher priority. */
    PREEMPTED,
    /** Through the eviction API: by kubectl drain, an autoscaler or a descheduler. */
    DRAINED,
    /** By Kubernetes, for another reason: a taint, a deadline, the node's shutdown, a failed admission, a lost sandbox. */
    STOPPED,
    /** With the exit code of SIGKILL or SIGTERM, and for none of the reasons above. */
    KILLED,
    /** With another exit code than 0, or it could not start. */
    ERROR,
    /** With exit code 0, although it should keep running. */
    EXITED,
    /** The pod's status does not say how the container terminated. */
    UNKNOWN;

    /** True if the deletion of the pod is part of the problem, and does not solve it. */
    public boolean outlivesPod() {
        return this == EVICTED || this == PREEMPTED || this == STOPPED;
    }

    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
