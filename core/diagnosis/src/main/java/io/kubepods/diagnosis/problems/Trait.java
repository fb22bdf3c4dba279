package io.kubepods.diagnosis.problems;

/** What other code needs to know about a kind of problem. A kind has only the traits that it declares. */
public enum Trait {
    /** The problem can make a probe time out. */
    SLOWS_PROGRAM,
    /** A CPU limit holds the container back most of the time. */
    STEADY_THROTTLING,
    /** The node is short of something, so a higher request helps, but a higher limit does not. */
    OF_NODE,
    /** The cause is on the node, so the problem is one entry for all pods there. */
    SHARED_BY_NODE,
    /** The pod takes so much of something that other pods of its node lack it. */
    HARMS_NODE,
    /** The check needs the counters of the pod's network. */
    OF_NETWORK,
    /** The check needs only the pod's spec. */
    OF_SPEC,
    /** The problem comes from the pod's status, which the plugin judges again with Events. */
    OF_STATUS,
    /** The kubelet has killed the container for this problem, whatever the exit code says. */
    KILLED_BY_KUBELET,
    /** Any termination explains the problem, if the problem is a note. */
    FOLLOWS_TERMINATION,
    /** The problem is of a workload, and can follow from the problems of its pods. */
    FOLLOWS_PODS,
    /** Any change of the template may have fixed the problem. If not, the new pods show that. */
    OF_PROGRAM,
    /** The log of the terminated instance may have the cause. */
    IN_LAST_LOG,
    /** The log of the running instance may have the cause. */
    IN_CURRENT_LOG,

    /** As a note, the problem is a hint about the style of the spec, which only the wide output shows. */
    OF_STYLE,
    /** With a suspicion, the problem itself is in doubt. For other kinds, only the cause is. */
    MAY_BE_UNPROVEN
}
