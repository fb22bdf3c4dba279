package io.kubepods.plugin.command;

import io.kubepods.diagnosis.problems.Edit;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A field of a pod's template that a command may set. Edits come from agents too, so any other field gets no command.
 *
 * @param path the field's path below the container or the pod's spec. For the size of a volume, the volume's name
 */
record SpecField(Kind kind, List<String> path) {
    private static final Set<String> LIMITS_AND_REQUESTS = Set.of("limits", "requests");
    private static final Set<String> RESOURCES = Set.of("cpu", "memory", "ephemeral-storage");
    private static final Set<String> PROBES = Set.of("livenessProbe", "readinessProbe", "startupProbe");
    private static final Set<String> PROBE_FIELDS =
            Set.of("timeoutSeconds", "failureThreshold", "httpGet.port", "tcpSocket.port", "grpc.port");

    enum Kind {
        RESOURCE,
        PROBE,
        OF_POD,
        VOLUME_SIZE,
        SHARED_MEMORY,
        ACCEPT_THROTTLING
    }

    static Optional<SpecField> of(Edit edit) {
        List<String> path = List.of(edit.field().split("\\.", -1));
        List<String> rest = path.subList(1, path.size());
        if (edit.field().equals(Edit.SHARED_MEMORY)) {
            return Optional.of(new SpecField(Kind.SHARED_MEMORY, List.of()));
        } else if (edit.equals(Edit.ACCEPT_THROTTLING)) {
            return Optional.of(new SpecField(Kind.ACCEPT_THROTTLING, List.of()));
        } else if (edit.isOfPod()) {
            return ofPod(rest);
        } else if (isResource(path)) {
            return Optional.of(new SpecField(Kind.RESOURCE, List.of("resources", path.get(0), path.get(1))));
        }
        boolean isOfProbe = PROBES.contains(path.get(0)) && PROBE_FIELDS.contains(String.join(".", rest));
        return isOfProbe ? Optional.of(new SpecField(Kind.PROBE, path)) : Optional.empty();
    }

    private static Optional<SpecField> ofPod(List<String> path) {
        if (path.size() == 4 && path.equals(List.of("volumes", path.get(1), "emptyDir", "sizeLimit"))) {
            return Optional.of(new SpecField(Kind.VOLUME_SIZE, List.of(path.get(1))));
        }
        boolean isKnown = path.equals(List.of("shareProcessNamespace"))
                || (path.get(0).equals("resources") && isResource(path.subList(1, path.size())));
        return isKnown ? Optional.of(new SpecField(Kind.OF_POD, path)) : Optional.empty();
    }

    private static boolean isResource(List<String> path) {
        return path.size() == 2 && LIMITS_AND_REQUESTS.contains(path.get(0)) && RESOURCES.contains(path.get(1));
    }
}
