package io.kubepods.agent.plugin.evidence;

import io.kubepods.diagnosis.Check;
import io.kubepods.diagnosis.Problem;
import java.util.Locale;

/** The kinds of problems that only the plugin finds. */
public enum PluginKind {
    UNSCHEDULABLE(
            "The pod has no node: none fits, it has scheduling gates, or no scheduler has handled it for 30 s.",
            "The verdict quotes the scheduler. Change what the pod asks for, or add a node that fits."),
    NOT_STARTED(
            "A container cannot start because of its image, its configuration, a volume or the pod's sandbox. Also reported if the setup"
                    + " takes two minutes, or an init container or the start of a sidecar takes one minute.",
            "The verdict quotes the kubelet, which keeps trying."),
    HOOK_FAILED(
            "The kubelet killed the container, because its `postStart` hook failed.",
            "Fix the hook. The kubelet's log has its output."),
    NODE_NOT_READY(
            "The pod's node is not ready, so the pod's status may be out of date.",
            "Look at the node and its kubelet."),
    STUCK_TERMINATING(
            "The pod was deleted, and still exists 30 s after its grace period.",
            "Look at the controller of its finalizer, or at the kubelet."),
    KEPT_RUNNING(
            "A pod that should complete has containers that have done so, and others that still run. A note, unless these have been idle for a minute.",
            "Make a sidecar an init container with `restartPolicy: Always`."),
    RESIZE_DEFERRED("A resize of the pod waits for room on its node.", "Free room on the node, or replace the pod."),
    RESIZE_FAILED(
            "The kubelet has accepted a resize of the pod, but cannot apply it.", "The verdict quotes the kubelet."),
    DIFFERS_FROM_TEMPLATE(
            "A request or limit of the pod is not that of its workload's template. A note, unless the value is lower and the container"
                    + " lacks this resource.",
            "Change it where it is set: in a webhook, an autoscaler or a LimitRange."),
    DEADLINE_EXCEEDED(
            "A Job or pod was stopped at its `activeDeadlineSeconds`.",
            "Raise the deadline, or find out why the work took longer."),
    WORKLOAD_FAILED(
            "A Job has failed, a rollout has passed its progress deadline or waits without pods, or a CronJob cannot start its Jobs.",
            "Fix the problems of its pods, or what the controller's message names."),
    PODS_NOT_CREATED(
            "A controller cannot create pods, for example because of a quota, an admission rule or a missing service account.",
            "The verdict quotes the API server's refusal. The controller keeps trying."),
    WORKLOAD_IDLE(
            "A note: the workload is suspended, paused, scaled to 0, or has nothing to run now.",
            "Nothing, if that is intended."),
    STARTING("A note: the pod is starting, and is not late.", "Wait."),
    TERMINATING("A note: the pod is being deleted, and is not late.", "Wait."),
    COMPLETED("A note: the pod or Job has done its work.", "Nothing."),
    WARNING(
            "A note: a warning among the pod's Events that no problem accounts for, such as a probe that fails now and then.",
            "Read it.");

    private final String when;
    private final String remedy;

    PluginKind(String when, String remedy) {
        this.when = when;
        this.remedy = remedy;
    }

    public String id() {
        return name().toLowerCase(Locale.ROOT);
    }

    public Check.Kind kind() {
        return new Check.Kind(id(), Check.Scope.POD, when, remedy);
    }

    Problem.Builder problem(int severity, String title) {
        return Problem.titled(title).id(id()).severity(severity);
    }

    Problem.Builder note(String title) {
        return problem(0, title);
    }
}
