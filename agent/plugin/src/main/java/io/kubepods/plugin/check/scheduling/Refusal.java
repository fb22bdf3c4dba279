package io.kubepods.plugin.check.scheduling;

import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The reasons for which the scheduler refuses a node (pkg/scheduler/framework/plugins, 1.30 to 1.34). Its message has
 * only each node's first reason. So the constants are in the reverse order of its filters, and the first match is about
 * the nodes that came closest to fitting.
 */
public enum Refusal {
    NO_CLAIM(
            "persistentvolumeclaim \\S+ not found",
            "Create the claim in the pod's namespace, or correct its claimName."),
    DELETED_CLAIM(
            "persistentvolumeclaim \\S+ is being deleted", "The claim goes when no pod uses it. Create it again then."),
    UNBOUND_CLAIM(
            "unbound immediate|available persistent volumes|enough free storage|non-existent p",
            "Provide a volume for its claim: check the StorageClass and its provisioner, or create a PersistentVolume that fits."),
    ANTI_AFFINITY(
            "anti-affinity rules",
            "Add a node, or make the anti-affinity preferred. If an old pod of a rollout is in the way, set maxSurge: 0 and maxUnavailable: 1."),
    AFFINITY("pod affinity rules", "Start the pods that its podAffinity names, or make that rule preferred."),
    TOPOLOGY_LABEL(
            "missing required label",
            "Give the nodes the label that its topologyKey names, or set whenUnsatisfiable: ScheduleAnyway."),
    SPREAD(
            "topology spread constraints",
            "Make room in the zone or on the node with the fewest replicas, or set whenUnsatisfiable: ScheduleAnyway."),
    VOLUME_ZONE(
            "volume node affinity conflict|PersistentVolume's node affinity|no available volume zone",
            "Its volume exists only in one zone or on one node. Add a node or make room there. For new claims, use volumeBindingMode: WaitForFirstConsumer."),
    VOLUME_COUNT("exceed max volume count", "Add a node. The others cannot attach more volumes."),
    VOLUME_IN_USE(
            "ReadWriteOncePod|no available disk",
            "Stop the other pod that uses its volume, or give this one a claim of its own."),
    RESOURCES(
            "Insufficient (cpu|memory|ephemeral-storage)",
            "Lower its requests, or add a node with room. The scheduler counts what pods request, not what they use."),
    DEVICES("Insufficient ", "Add a node that offers this resource, or check the device plugin that should offer it."),
    POD_COUNT("Too many pods", "Add a node, or raise the kubelet's maxPods."),
    HOST_PORT(
            "didn't have free ports",
            "Only one pod on a node can have a host port. If the old pod of a rollout holds it, set maxSurge: 0 or the strategy Recreate."),
    SELECTOR("node affinity/selector", "Correct its nodeSelector or node affinity, or give a node these labels."),
    TAINT(
            "untolerated taint|didn't tolerate",
            "If a tainted node is meant for it, add a toleration. A node that is not ready or under pressure has a taint too."),
    CORDON("were unschedulable", "If a cordoned node is meant for it, uncordon it."),
    NO_NODES("no nodes available", "Add a node.");

    private final Pattern words;
    private final String fix;

    Refusal(String words, String fix) {
        this.words = Pattern.compile(words);
        this.fix = fix;
    }

    static Optional<Refusal> closest(String message) {
        return Stream.of(values()).filter(each -> each.isIn(message)).findFirst();
    }

    /** Returns the fix for the scheduler's message. It cannot tell if a tainted or cordoned node is for the pod. */
    public static String fix(String message) {
        return closest(message).map(each -> each.fix).orElse("Change or provide what the scheduler misses.");
    }

    public boolean isIn(String message) {
        return words.matcher(message.replaceFirst("preemption:.*", "")).find();
    }
}
