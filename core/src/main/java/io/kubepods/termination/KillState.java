package io.kubepods.termination;

/** The progress of a kill that the OOM ledger has counted. The names are stored in the state file. */
public enum KillState {
    /** The API may still name its pod or its container. */
    WAITING_FOR_NAMES,
    /** It has its names, or has waited long enough for them. */
    SETTLED,
    /** Its pod is unknown, but another termination is probably this kill, and has the alert about it. */
    HAS_SUSPECT
}
