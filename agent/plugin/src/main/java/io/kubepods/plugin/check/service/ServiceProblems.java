package io.kubepods.plugin.check.service;

import static io.kubepods.agent.kubernetes.kube.KubernetesJson.text;

import io.kubepods.agent.view.NearestNames;
import io.kubepods.diagnosis.problems.Check;
import io.kubepods.diagnosis.problems.HumanUnits;
import io.kubepods.diagnosis.problems.ObjectRef;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.plugin.check.probe.ProbeFix;
import io.kubepods.plugin.objects.Requirement;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds a mistake in a Service's selector or ports. A backend is what the Service sees of a pod or a template. */
public record ServiceProblems(Service service, Services all) {
    public static final Check.Kind SERVICE_MISMATCH = new Check.Kind(
            "service_mismatch",
            Check.Scope.POD,
            "A Service's selector has a small mistake and selects no pod, or none of its ports reaches its pods. It is only a note if the plugin finds no mistake in the selector, or if some ports work.",
            "Correct the Service's selector, `targetPort` or protocol.");

    private static final int SEVERITY = 75;
    private static final int SUSPECTED_SEVERITY = 50;

    /**
     * Returns at most one problem or note.
     * Without the sockets from an agent, an undeclared port is only a suspicion, because the program may still listen on it.
     */
    public Optional<Problem> find() {
        if (service.selector().isEmpty()) {
            return Optional.of(SERVICE_MISMATCH
                    .note(service + " has no selector, so its endpoints are not checked")
                    .build());
        }
        List<Backend> backends = all.behind(service);
        if (backends.isEmpty()) {
            return Optional.of(withoutPods());
        }
        if (backends.stream().allMatch(each -> each.state() == Backend.State.NO_PODS)) {
            return Optional.of(SERVICE_MISMATCH
                    .note(service + " belongs to " + name(backends.getFirst()) + ", which has no pods")
                    .build());
        }
        List<Optional<Problem>> ofPorts = backends.stream()
                .filter(each -> each.isReady() && service.routes())
                .flatMap(backend -> service.ports().stream()
                        .map(port -> mismatch(port, backend).map(Problem.Builder::build)))
                .toList();
        return ofPorts.stream()
                .flatMap(Optional::stream)
                .findFirst()
                .map(first -> ofPorts.contains(Optional.<Problem>empty()) // another port or pod works
                        ? first.toBuilder().severity(0).suspicion(null).build()
                        : first);
    }

    /** Returns the workloads whose listening sockets could change the result, because they declare no target port. */
    public Stream<ObjectRef> inDoubt() {
        return all.behind(service).stream()
                .filter(each -> service.routes() && each.isReady() && !service.targetsDeclaredPort(each))
                .map(Backend::workload);
    }

    /** Reports a selector that matches no pod. Without a near match it is only a note, as leftovers are common. */
    private Problem withoutPods() {
        String title = service + " selects no pod";
        String selector = "Its selector is " + Requirement.joined(service.selector());
        Backend intended = all.in(service.ref().namespace())
                .filter(each -> service.routes() && each.state() != Backend.State.NO_PODS && nearlyMatches(each))
                .max(Comparator.comparing(this::hasSameName))
                .orElse(null);
        if (intended == null) {
            return SERVICE_MISMATCH
                    .note(title)
                    .evidence(selector + ", and no workload comes close.")
                    .build();
        }
        List<String> actual = service.selector().stream()
                .filter(each -> !each.isMetBy(intended.labels()))
                .map(Requirement::key)
                .map(key -> intended.labels().has(key) ? key + "=" + text(intended.labels(), key) : "no label " + key)
                .toList();
        return SERVICE_MISMATCH
                .problem(SEVERITY, title)
                .evidence(selector + ", but the pods of " + name(intended) + " have " + HumanUnits.listed(actual) + ".")
                .fix("Correct the Service's selector, or the labels of the pods.")
                .build();
    }

    private boolean hasSameName(Backend backend) {
        return backend.workload().name().equals(service.ref().name());
    }

    private boolean nearlyMatches(Backend backend) {
        List<Requirement> known = service.selector().stream()
                .filter(each -> backend.labels().has(each.key()))
                .toList();
        boolean isMistyped = known.size() >= Math.max(1, service.selector().size() - 1)
                && known.stream()
                        .allMatch(each -> isAlike(each.values().getFirst(), text(backend.labels(), each.key())));
        boolean hasOtherKey = known.isEmpty()
                && service.selector().stream()
                        .allMatch(each ->
                                each.values().contains(backend.workload().name()));
        return hasSameName(backend)
                || ((isMistyped || hasOtherKey)
                        && service.targetsDeclaredPort(backend)
                        && !all.isServed(backend, service));
    }

    /** Returns true if the values differ at most by a typo. Other digits, as in v1 and v2, differ on purpose. */
    private static boolean isAlike(String one, String other) {
        return NearestNames.distance(one, other) <= Math.min(2, one.length() / 3)
                && one.replaceAll("\\D", "").equals(other.replaceAll("\\D", ""));
    }

    /** Returns the problem if this port of the Service does not reach the backend. */
    private Optional<Problem.Builder> mismatch(Service.Port port, Backend backend) {
        Backend.Port declared = backend.port(port.target()).orElse(null);
        String ports = "The pods of " + name(backend) + " declare "
                + (backend.ports().isEmpty()
                        ? "no port"
                        : HumanUnits.listed(
                                backend.ports().stream().map(Object::toString).toList()))
                + ".";
        Problem.Builder problem = SERVICE_MISMATCH
                .problem(
                        all.isServed(backend, service) ? 0 : SEVERITY,
                        service + " has the wrong targetPort " + port.target())
                .evidence(ports)
                .fix("Set its targetPort to the port of the program.");
        if (declared == null && !port.target().matches("\\d+")) {
            return Optional.of(problem);
        }
        // A name finds only a port with the same protocol (FindPort of pkg/api/v1/pod/util.go, 1.34).
        if (declared != null
                && declared.name().equals(port.target())
                && !declared.protocol().equals(port.protocol())) {
            return Optional.of(problem.title(service + " has the protocol " + port.protocol() + ", but the pods' port "
                            + port.target() + " has " + declared.protocol())
                    .fix("Give both ports the same protocol."));
        }
        if (!port.protocol().equals("TCP")) {
            // Many specs leave out the protocol of a UDP port, so only a probe shows that it is TCP.
            boolean isTcp = declared != null
                    && backend.probedPorts().stream().anyMatch(declared::isCalled)
                    && backend.ports().stream()
                            .noneMatch(each -> each.protocol().equals(port.protocol()));
            return Optional.of(problem.title(
                                    service + " has the protocol " + port.protocol() + ", but its pods answer on TCP")
                            .fix("Set the protocol of its port to TCP."))
                    .filter(_ -> isTcp);
        }
        String number = declared == null ? port.target() : declared.number();
        List<String> listening = all.listening().getOrDefault(backend.workload(), List.of());
        if (!listening.isEmpty()) {
            return bySockets(problem, backend, number, listening);
        }
        return byProbes(problem, backend, declared, number);
    }

    /** Suspects a port that the pods do not declare, if they declare and probe another one. */
    private Optional<Problem.Builder> byProbes(
            Problem.Builder problem, Backend backend, Backend.@Nullable Port declared, String number) {
        // Operators often declare only the port of their probes, and not those for metrics and webhooks.
        boolean probesUseOtherPort = declared == null
                && !service.ref().name().matches(".*(metrics|webhook).*")
                && !backend.probedPorts().contains(number)
                && backend.probedPorts().stream()
                        .anyMatch(each -> backend.port(each).isPresent())
                && !all.isServed(backend, service);
        return Optional.of(problem.severity(SUSPECTED_SEVERITY)
                        .title(service + " probably has the wrong targetPort " + number)
                        .suspicion("The pods' probes use another port too. Whether they also listen on " + number
                                + " is not known."))
                .filter(_ -> probesUseOtherPort);
    }

    /** Reports a port that is closed, or open only on a loopback address such as 127.0.0.1, because a Service cannot reach it. */
    private Optional<Problem.Builder> bySockets(
            Problem.Builder problem, Backend backend, String number, List<String> listening) {
        problem.withoutEvidence()
                .evidence("A pod of " + name(backend) + " listens only on " + HumanUnits.listed(listening) + ".");
        if (listening.stream().noneMatch(each -> each.endsWith(":" + number))) {
            return Optional.of(problem);
        }
        // Any other open port may be that of a mesh's proxy, which forwards to the loopback address.
        boolean isReachable = listening.stream()
                .filter(each -> !ProbeFix.isLoopback(each))
                .map(each -> each.substring(each.lastIndexOf(':') + 1))
                .anyMatch(open -> open.equals(number) || !backend.isProbedAt(open));
        return isReachable
                ? Optional.empty()
                : Optional.of(
                        problem.title(service + " cannot reach port " + number + ", which is open only inside its pods")
                                .fix("Let the program listen on 0.0.0.0."));
    }

    private static String name(Backend backend) {
        return backend.workload().kind() + " " + backend.workload().name();
    }
}
