package io.kubepods.oom.counters;

/** Says where a cgroup comes from, and so whether the kills in its first read are new. {@link FirstRead} applies it. */
public enum Origin {
    /** Found while the agent runs, or not known to be anything else. */
    NEW,
    /** Created while the agent was down. */
    NEW_SINCE_SAVE,
    /** Older than the agent's reads, and not in a saved state. Only a slice counts its earlier kills. */
    PREDATES_AGENT,
    /** The final value: the first read was evaluated, or the counters continue from a saved state. */
    EVALUATED
}
