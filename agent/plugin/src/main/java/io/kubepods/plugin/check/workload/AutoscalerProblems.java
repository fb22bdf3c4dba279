package io.kubepods.plugin.check.workload;

import static io.kubepods.agent.kubernetes.kube.KubernetesJson.text;

import io.kubepods.diagnosis.problems.Check;
import io.kubepods.diagnosis.problems.Check.Kind;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.problems.Trait;
import io.kubepods.plugin.objects.Api;
import io.kubepods.plugin.objects.Controller;
import io.kubepods.plugin.objects.Kubectl;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Reads the conditions of a workload's HorizontalPodAutoscaler (pkg/controller/podautoscaler/horizontal.go, 1.34). */
public final class AutoscalerProblems {
    public static final String AUTOSCALER = "HorizontalPodAutoscaler";
    public static final Kind NOT_SCALING = new Kind(
                    "not_scaling",
                    Check.Scope.POD,
                    "The workload's HorizontalPodAutoscaler cannot scale it. It is only a note while new pods may still lack metrics, or if the workload is at `maxReplicas`.",
                    "`explain` quotes the autoscaler. Often a container has no request, or the metrics API does not answer.")
            .with(Trait.FOLLOWS_PODS);

    private static final int SEVERITY = 35;
    private static final Duration MIN_FAILURE_TIME = Duration.ofMinutes(1);

    /** How long new pods may lack metrics: the default of --horizontal-pod-autoscaler-cpu-initialization-period. */
    private static final Duration NEW_PODS_TIME = Duration.ofMinutes(5);

    private static final Pattern NO_SAMPLES =
            Pattern.compile("did not receive metrics|no metrics returned|no pods returned");

    private AutoscalerProblems() {}

    public static Optional<Problem> of(Controller autoscaler, Instant now) {
        return Stream.of("AbleToScale", "ScalingActive")
                .map(type -> Api.condition(autoscaler.json(), type, "False"))
                .filter(each -> !each.isMissingNode() && !text(each, "reason").equals("ScalingDisabled"))
                .findFirst()
                .map(condition -> failure(autoscaler, condition, now))
                .or(() -> atMaximum(autoscaler));
    }

    private static Problem failure(Controller autoscaler, JsonNode condition, Instant now) {
        String message = text(condition, "message");
        String reason = text(condition, "reason");
        Duration age = Duration.between(Api.time(condition, "lastTransitionTime", Instant.EPOCH), now);
        boolean lasts = age.compareTo(NO_SAMPLES.matcher(message).find() ? NEW_PODS_TIME : MIN_FAILURE_TIME) >= 0;
        Problem.Builder problem = NOT_SCALING
                .problem(lasts ? SEVERITY : 0, autoscaler + " cannot scale: " + reason)
                .evidence(Api.says(message));
        if (message.contains("missing request for")) {
            return problem.severity(SEVERITY)
                    .fix("Set this request for every container, sidecars too. The target is a percentage of it.")
                    .build();
        }
        if (reason.equals("FailedGetScale")) {
            return problem.fix("Correct its scaleTargetRef. It needs apiVersion: apps/v1.")
                    .build();
        }
        if (reason.endsWith("ResourceMetric")) {
            return problem.fix("Check that metrics-server runs and knows these pods.")
                    .lookup("kubectl top pods" + Kubectl.arguments(List.of("-n", autoscaler.namespace())))
                    .fixedBy(Problem.OPERATOR)
                    .build();
        }
        return problem.fix(
                        reason.endsWith("Metric")
                                ? "Check the metric's name, and the adapter that serves it."
                                : "Fix the error in this message.")
                .build();
    }

    private static Optional<Problem> atMaximum(Controller autoscaler) {
        return Optional.of(Api.condition(autoscaler.json(), "ScalingLimited", "True"))
                .filter(condition -> text(condition, "reason").equals("TooManyReplicas"))
                .map(_ -> NOT_SCALING
                        .note(autoscaler + " wants more pods than its maxReplicas of "
                                + text(autoscaler.json().path("spec"), "maxReplicas"))
                        .build());
    }
}
