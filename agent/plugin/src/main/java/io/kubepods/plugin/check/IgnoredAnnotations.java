package io.kubepods.plugin.check;

import io.kubepods.agent.view.NearestNames;
import io.kubepods.diagnosis.problems.Check;
import io.kubepods.diagnosis.problems.Check.Kind;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.model.kubelet.Pod;
import io.kubepods.model.kubelet.Workload;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Finds our annotations in the wrong place or with a wrong key. No agent sees those. */
final class IgnoredAnnotations implements PodCheck {
    static final Kind ANNOTATION_IGNORED = new Kind(
            "annotation_ignored",
            Check.Scope.POD,
            "One of our annotations has no effect. It is on the workload instead of its pods, or its key is misspelt. This is only a note.",
            "Put it into the pod's template, with the right key.");

    private static final List<String> KEYS = List.of(Pod.ACCEPT, Pod.DELAY_THRESHOLD, Pod.MEMORY_THRESHOLD);

    /** A key is a misspelling if it differs from one of ours in at most this many letters. */
    private static final int MAX_TYPOS = 3;

    @Override
    public List<Kind> kinds() {
        return List.of(ANNOTATION_IGNORED);
    }

    @Override
    public Stream<Problem> run(KnownPod pod) {
        JsonNode own = pod.api().json().at("/metadata/annotations");
        Workload workload = pod.api().parsed().workload();
        // A Deployment copies its annotations to its ReplicaSet.
        Stream<String> keysOfOwners = pod.owners().stream()
                .filter(owner ->
                        owner.owns(pod.api().json()) || workload.equals(new Workload(owner.kind(), owner.name())))
                .flatMap(owner -> owner.json().at("/metadata/annotations").propertyNames().stream());
        return Stream.concat(
                own.propertyNames().stream()
                        .flatMap(key -> resembledKey(key)
                                .filter(right -> !own.has(right))
                                .map(right -> misspelt(key, right))),
                keysOfOwners
                        .distinct()
                        .flatMap(key -> resembledKey(key)
                                .filter(right -> !own.has(right))
                                .map(right -> misplaced(key, right, workload))));
    }

    /** Returns the key of ours that this key equals or resembles, if there is one. */
    private static Stream<String> resembledKey(String key) {
        String lower = key.toLowerCase(Locale.ROOT);
        boolean hasOurPrefix = lower.startsWith("kubepods");
        return KEYS.stream()
                .filter(ours -> hasOurPrefix ? isNear(withoutPrefix(lower), withoutPrefix(ours)) : isNear(lower, ours))
                .limit(1);
    }

    private static boolean isNear(String one, String other) {
        return NearestNames.distance(one, other) <= MAX_TYPOS;
    }

    private static String withoutPrefix(String key) {
        return key.substring(key.indexOf('/') + 1);
    }

    private static Problem misspelt(String key, String right) {
        return ANNOTATION_IGNORED
                .note("its annotation " + key + " has no effect, because the correct key is " + right)
                .build();
    }

    private static Problem misplaced(String key, String right, Workload workload) {
        return ANNOTATION_IGNORED
                .note("the annotation " + key + " has no effect on " + workload.kind() + " " + workload.name()
                        + " itself. Put " + right + " into its pod template")
                .build();
    }
}
