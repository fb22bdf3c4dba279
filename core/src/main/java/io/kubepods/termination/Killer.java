package io.kubepods.termination;

/**
 * Something on the node that has terminated a container, but shows in neither the pod's status nor the OOM counters.
 *
 * @param name one of the constants. It is no enum, so that a client can read the names of a newer agent.
 * @param isProven false if there is only a hint
 */
public record Killer(String name, boolean isProven) {
    public static final String TALOS = "talos";
    public static final String SYSTEMD_OOMD = "systemd-oomd";
    public static final String EARLYOOM = "earlyoom";

    /** Differing cgroup drivers: the kubelet restarts a pod whose empty cgroup has lost a controller. */
    public static final String CGROUP_DRIVERS = "cgroup_drivers";

    /** True for a program that kills for lack of memory before the kernel does. */
    public boolean isOomHandler() {
        return name.equals(TALOS) || name.equals(SYSTEMD_OOMD) || name.equals(EARLYOOM);
    }
}
