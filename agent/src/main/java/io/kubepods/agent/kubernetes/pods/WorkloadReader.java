package io.kubepods.agent.kubernetes.pods;

import static io.kubepods.agent.kubernetes.kube.KubernetesJson.find;
import static io.kubepods.agent.kubernetes.kube.KubernetesJson.text;

import io.kubepods.model.kubelet.Workload;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Finds out what a pod is a replica of. A pod names only its direct controller, and reading ReplicaSets and Jobs would need more
 * permissions. The pod's labels and annotations, or the controller's name, lead to the object that outlives releases and runs.
 */
final class WorkloadReader {
    /** Labels of pods whose ReplicaSet is named after another object: the hash at the end of the name, and that object's kind. */
    private static final Map<String, String> REPLICA_SET_HASHES =
            Map.of("pod-template-hash", "Deployment", "rollouts-pod-template-hash", "Rollout");

    /** A label or annotation with the name of the workload, on pods with this kind of controller. */
    private record Owner(String controller, String key, String kind) {}

    /** The known owners. The first one that matches a pod is used. */
    private static final List<Owner> OWNERS = List.of(
            new Owner("ReplicationController", "openshift.io/deployment-config.name", "DeploymentConfig"),
            new Owner("ReplicationController", "deploymentconfig", "DeploymentConfig"),
            new Owner("ReplicaSet", "serving.knative.dev/service", "Service"),
            new Owner("Job", "scaledjob.keda.sh/name", "ScaledJob"),
            new Owner("TaskRun", "tekton.dev/task", "Task"),
            new Owner("TaskRun", "tekton.dev/pipeline", "Pipeline"),
            new Owner("Workflow", "workflows.argoproj.io/cron-workflow", "CronWorkflow"),
            new Owner("Workflow", "workflows.argoproj.io/workflow-template", "WorkflowTemplate"),
            new Owner("SparkApplication", "sparkoperator.k8s.io/scheduled-app-name", "ScheduledSparkApplication"),
            new Owner("Pod", "sparkoperator.k8s.io/scheduled-app-name", "ScheduledSparkApplication"),
            new Owner("Pod", "sparkoperator.k8s.io/app-name", "SparkApplication"),
            new Owner("EphemeralRunner", "actions.github.com/scale-set-name", "AutoscalingRunnerSet"));

    private static final Pattern NAME_WITH_TIME = Pattern.compile("(.+)-([1-9]\\d{7,9})");

    /** How long after its scheduled time a pod may be created: as a retry, or for a suspended monthly run. */
    private static final Duration LONGEST_DELAY = Duration.ofDays(32);

    private static final Duration CLOCK_SKEW = Duration.ofHours(1);

    /** The earliest scheduled time. A date such as 20261222 is earlier than this if it is read as minutes. */
    private static final Instant FIRST_SCHEDULE = Instant.ofEpochSecond(1_514_764_800); // 2018

    private WorkloadReader() {}

    /** The keys of the labels and annotations that are read. */
    static String[] keys() {
        return Stream.concat(OWNERS.stream().map(Owner::key), REPLICA_SET_HASHES.keySet().stream())
                .toArray(String[]::new);
    }

    /** Returns the workload of a pod. {@code nodeName} is the pod's node, or "" if it has none. */
    static Workload read(JsonNode metadata, boolean isStatic, String nodeName) {
        if (isStatic) {
            String suffix = "-" + nodeName; // added by the kubelet
            String name = text(metadata, "name");
            return new Workload(
                    "StaticPod", name.endsWith(suffix) ? name.substring(0, name.length() - suffix.length()) : name);
        }
        return VirtualPod.isVirtual(metadata)
                ? VirtualPod.onHost(ofController(VirtualPod.original(metadata)), metadata)
                : ofController(metadata);
    }

    private static Workload ofController(JsonNode metadata) {
        JsonNode controller = find(metadata, "ownerReferences", "controller", "true");
        String kind = text(controller, "kind");
        String name = text(controller, "name");
        for (Owner owner : OWNERS) {
            String value =
                    metadata.path("annotations").path(owner.key).asString(text(metadata.path("labels"), owner.key));
            if (owner.controller.equals(kind) && !value.isEmpty() && value.length() <= PodLimits.NAME) {
                return new Workload(owner.kind, value);
            }
        }
        return switch (kind) {
            case "" -> Workload.NONE;
            case "ReplicaSet" -> ofReplicaSet(name, metadata.path("labels"));
            case "Job" -> ofRun(kind, name, ChronoUnit.MINUTES, metadata);
            case "Workflow" -> ofRun(kind, name, ChronoUnit.SECONDS, metadata);
            default -> new Workload(kind, name);
        };
    }

    /** Removes the hash from the name: the ReplicaSet api-5d4f with the hash 5d4f belongs to the Deployment api. */
    private static Workload ofReplicaSet(String name, JsonNode labels) {
        for (Map.Entry<String, String> hash : REPLICA_SET_HASHES.entrySet()) {
            String suffix = text(labels, hash.getKey());
            if (!suffix.isEmpty() && name.endsWith("-" + suffix)) {
                return new Workload(hash.getValue(), name.substring(0, name.length() - suffix.length() - 1));
            }
        }
        return new Workload("ReplicaSet", name);
    }

    /**
     * Returns the CronJob or CronWorkflow of a run, or else the run itself. A CronJob (Kubernetes 1.21 and later) and
     * Argo's CronWorkflow end a run's name with the scheduled time, as in backup-29500000, and leave no other sign on
     * the pod. Any other number is hardly a time shortly before the pod's creation.
     *
     * @param unit of the time since 1970
     */
    private static Workload ofRun(String kind, String name, ChronoUnit unit, JsonNode metadata) {
        Matcher run = NAME_WITH_TIME.matcher(name);
        return run.matches() && isShortlyBefore(Instant.EPOCH.plus(Long.parseLong(run.group(2)), unit), metadata)
                ? new Workload("Cron" + kind, run.group(1))
                : new Workload(kind, name);
    }

    private static boolean isShortlyBefore(Instant scheduled, JsonNode metadata) {
        Instant created = PodReader.instant(metadata, "creationTimestamp");
        if (created == null) { // only in a pods file
            return scheduled.isAfter(FIRST_SCHEDULE)
                    && scheduled.minus(CLOCK_SKEW).isBefore(Instant.now());
        }
        return scheduled.plus(LONGEST_DELAY).isAfter(created)
                && scheduled.minus(CLOCK_SKEW).isBefore(created);
    }
}
