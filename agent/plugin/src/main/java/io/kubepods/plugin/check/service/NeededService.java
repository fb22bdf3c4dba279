package io.kubepods.plugin.check.service;

import static io.kubepods.agent.kubernetes.kube.KubernetesJson.text;

import io.kubepods.diagnosis.problems.Cause;
import io.kubepods.diagnosis.problems.ObjectRef;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.problems.Trait;
import io.kubepods.plugin.objects.ApiPod;
import io.kubepods.plugin.objects.Event;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Blames a broken Service that a failing pod's log or probe names. A name in a variable is no evidence. */
public final class NeededService {
    private static final Pattern FAILED_CALL = Pattern.compile(
            "(?i)conn|dial|wait|time.?out|timed out|refused|reach|unavailable|resolve|lookup|unknownhost|getaddrinfo|upstream");

    /** Matches a host with domain and port. If a line has one, its other words, such as "redis", are no host. */
    private static final Pattern FULL_HOST = Pattern.compile("(?<![\\w.-])(?:[\\w-]++\\.){2,9}[a-z]+:\\d\\d");

    private NeededService() {}

    /** Returns the lines of the log and of the probes' output that are about a failed call, or only their hosts. */
    public static String failedCalls(Stream<String> log, ApiPod pod) {
        Stream<String> probes = pod.events().withReason("Unhealthy").all().stream()
                .map(Event::message)
                .filter(message -> !message.contains("dial tcp " + text(pod.status(), "podIP") + ":"));
        return Stream.concat(log, probes)
                .filter(FAILED_CALL.asPredicate())
                .map(line -> FULL_HOST
                        .matcher(line)
                        .results()
                        .map(MatchResult::group)
                        .findFirst()
                        .orElse(line))
                .collect(Collectors.joining("\n"));
    }

    public static Problem addTo(Problem problem, ApiPod pod, Services services) {
        boolean isOfProgram = problem.has(Trait.IN_LAST_LOG)
                || problem.has(Trait.IN_CURRENT_LOG)
                || (problem.time() == null && !problem.log().isEmpty());
        if (!isOfProgram
                || problem.resource() != null
                || problem.cause().is(Cause.Kind.HEAP_EXHAUSTED)
                || (problem.isNote() && !problem.isUnclearRisk())) {
            return problem;
        }
        String namespace = pod.parsed().namespace();
        String calls = failedCalls(problem.log().stream(), pod);
        return services.all()
                .filter(service -> service.isNamedIn(calls, namespace))
                .filter(service -> !isInFrontOf(service, pod) && isBroken(service, services))
                .findFirst()
                .map(service -> problem.toBuilder()
                        .cause(Cause.of(Cause.Kind.SERVICE, service.ref()))
                        .suspicion("It needs the " + service
                                + ", which its log or probe names. That Service reaches no ready pod.")
                        .fix(fix(service, services.behind(service)))
                        .build())
                .orElse(problem);
    }

    private static boolean isInFrontOf(Service service, ApiPod pod) {
        return service.ref().namespace().equals(pod.parsed().namespace())
                && service.selects(pod.json().at("/metadata/labels"));
    }

    private static String fix(Service service, List<Backend> backends) {
        if (backends.size() == 1 && backends.getFirst().state() == Backend.State.NO_PODS) {
            ObjectRef workload = backends.getFirst().workload();
            return workload.kind() + " " + workload.name() + " has no pods. Scale it up, or fix what refuses them.";
        }
        return "Fix the " + service + " or its pods first.";
    }

    private static boolean isBroken(Service service, Services services) {
        List<Backend> backends = services.behind(service);
        return (!backends.isEmpty() && backends.stream().noneMatch(service::reaches))
                || new ServiceProblems(service, services)
                        .find()
                        .filter(each -> !each.isNote())
                        .isPresent();
    }
}
