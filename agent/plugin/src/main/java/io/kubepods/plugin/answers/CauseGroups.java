package io.kubepods.plugin.answers;

import io.kubepods.diagnosis.problems.Catalogue;
import io.kubepods.diagnosis.problems.Cause;
import io.kubepods.diagnosis.problems.ObjectRef;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.problems.Trait;
import io.kubepods.diagnosis.tracking.OngoingProblem;
import io.kubepods.plugin.answers.Symptoms.Symptom;
import io.kubepods.plugin.check.service.Backend;
import io.kubepods.plugin.check.service.Services;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Puts the symptoms with one cause into one entry, such as all pods on a dead or saturated node, or all workloads that a full quota blocks. */
final class CauseGroups {
    private static final Comparator<Symptom> WITH_LOG_THEN_WORST = Comparator.comparing(
                    (Symptom each) -> each.problem().log().isEmpty())
            .thenComparingInt(each -> -each.problem().severity());

    /** @param subject null if the cause is no object, such as a label that no node has */
    private record Key(@Nullable ObjectRef subject, String id, String detail) {}

    private final Services services;
    private final Map<Key, List<Symptom>> groups = new LinkedHashMap<>();
    private final Map<ObjectRef, List<Symptom>> byWorkload;
    private final List<Symptom> culprits; // of pods that harm their node

    CauseGroups(List<Symptom> symptoms, Services services) {
        this.services = services;
        List<Symptom> ordered = symptoms.stream().sorted(WITH_LOG_THEN_WORST).toList();
        byWorkload = ordered.stream().collect(Collectors.groupingBy(Symptom::workload));
        culprits = ordered.stream()
                .filter(each -> each.problem().has(Trait.HARMS_NODE))
                .toList();
        for (Symptom symptom : ordered) {
            Symptom root = root(symptom);
            groups.computeIfAbsent(key(root), _ -> new ArrayList<>(List.of(root)))
                    .add(symptom);
        }
    }

    /** Returns one entry per cause. Outages come first, then higher levels, then what harms more workloads. */
    List<Overview.Entry> entries() {
        return groups.entrySet().stream()
                .map(group -> entry(group.getKey(), group.getValue()))
                .sorted(Comparator.comparing(Overview.Entry::isOutage)
                        .thenComparing(
                                each -> OngoingProblem.Level.of(each.problem().severity()))
                        .thenComparingInt(each -> each.affected().size())
                        .thenComparingInt(each -> each.problem().severity())
                        .reversed()
                        .thenComparing(each -> each.subject().path()))
                .toList();
    }

    private static Overview.Entry entry(Key key, List<Symptom> all) {
        Symptom root = all.getFirst();
        ObjectRef subject = Objects.requireNonNullElse(key.subject, root.workload());
        return new Overview.Entry(
                subject,
                root.subject(),
                root.problem(),
                all.stream().anyMatch(Symptom::isDown),
                (int) all.stream()
                        .map(Symptom::subject)
                        .filter(ObjectRef::isPod)
                        .distinct()
                        .count(),
                all.stream()
                        .map(Symptom::workload)
                        .filter(each -> !each.equals(subject))
                        .distinct()
                        .sorted(Comparator.comparing(ObjectRef::path))
                        .toList());
    }

    /** Follows the causes to the symptom that has none. If they form a cycle, the symptom is its own root. */
    private Symptom root(Symptom symptom) {
        Set<Symptom> seen = new HashSet<>();
        Symptom last = symptom;
        while (seen.add(last)) {
            Symptom cause = causeOf(last).orElse(null);
            if (cause == null) {
                return last;
            }
            last = cause;
        }
        return symptom;
    }

    /** Returns a symptom that explains this one: of a needed Service, of a culprit on the node, or with a log. */
    private Optional<Symptom> causeOf(Symptom symptom) {
        Problem problem = symptom.problem();
        if (problem.cause().is(Cause.Kind.SERVICE)) {
            return services.all()
                    .filter(service -> service.ref().equals(problem.cause().object()))
                    .flatMap(service -> Stream.concat(
                            Stream.of(service.ref()),
                            services.behind(service).stream().map(Backend::workload)))
                    .flatMap(this::symptomsOf)
                    .findFirst();
        }
        if (problem.has(Trait.SHARED_BY_NODE)) {
            return culprits.stream()
                    .filter(each -> each.node().equals(symptom.node()) && Catalogue.isCulprit(each.problem(), problem))
                    .findFirst();
        }
        // Only a few logs are read. The other replicas probably have the same cause.
        return symptomsOf(symptom.workload())
                .filter(each -> problem.log().isEmpty()
                        && !each.problem().log().isEmpty()
                        && each.problem().id().equals(problem.id()))
                .findFirst();
    }

    private Stream<Symptom> symptomsOf(ObjectRef workload) {
        return byWorkload.getOrDefault(workload, List.of()).stream();
    }

    /** Returns what the symptoms of one entry share: an object, a node, a scheduling reason or a workload. */
    private static Key key(Symptom root) {
        Problem problem = root.problem();
        Cause cause = problem.cause();
        if (cause.object() != null) {
            return new Key(cause.object(), "", "");
        }
        boolean isOfNode = problem.has(Trait.SHARED_BY_NODE) && !cause.is(Cause.Kind.OWN_STORAGE_LIMIT);
        if (isOfNode && !root.node().isEmpty()) {
            return new Key(ObjectRef.node(root.node()), problem.id(), "");
        }
        return switch (cause.kind()) {
            case SCHEDULER, NO_NODE_FITS -> new Key(null, cause.kind().name(), cause.detail());
            case LOGGED_ERROR, RESOURCE_EXHAUSTED -> new Key(root.workload(), problem.id(), cause.detail());
            default -> new Key(root.workload(), problem.id(), "");
        };
    }
}
