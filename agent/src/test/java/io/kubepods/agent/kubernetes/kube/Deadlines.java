package io.kubepods.agent.kubernetes.kube;

/** Lets a test in another package take the place of the client's timer. */
public final class Deadlines {
    private Deadlines() {}

    /** Closes the body if its deadline has passed. */
    public static void enforce(ResponseBody body) {
        body.enforceDeadline();
    }
}
