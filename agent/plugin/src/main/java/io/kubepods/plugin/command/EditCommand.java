package io.kubepods.plugin.command;

import static io.kubepods.agent.kubernetes.kube.KubernetesJson.elements;
import static io.kubepods.agent.kubernetes.kube.KubernetesJson.find;
import static io.kubepods.agent.kubernetes.kube.KubernetesJson.text;

import io.kubepods.agent.kubernetes.pods.PodReader;
import io.kubepods.diagnosis.problems.Edit;
import io.kubepods.model.kubelet.Pod;
import io.kubepods.plugin.objects.Controller;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Writes the kubectl command that applies the edits of one fix to a workload's template. */
final class EditCommand {
    /** The values that get a command. Edits come from agents too, so other values are not trusted. */
    private static final Pattern VALUE = Pattern.compile("true|\\d{1,18}[a-zA-Z]{0,2}");

    private static final String SHARED_MEMORY_VOLUME = "dev-shm";

    private final Controller workload;
    private final TemplateContainer container;
    private final TemplatePatch patch;

    private EditCommand(Controller workload, TemplateContainer container) {
        this.workload = workload;
        this.container = container;
        patch = new TemplatePatch(workload.templatePath());
    }

    /**
     * Returns the command; empty if an edit is not allowed, or if the template lacks what the edits change.
     *
     * @param name the container of the problem, if it has one
     */
    static Optional<String> of(Controller workload, @Nullable String name, List<Edit> edits) {
        Edit first = edits.getFirst();
        return TemplateContainer.find(workload, first.container() == null ? name : first.container())
                .flatMap(container -> first.isOption()
                        ? OptionCommand.of(container, first)
                        : new EditCommand(workload, container).command(edits));
    }

    private Optional<String> command(List<Edit> edits) {
        Map<SpecField, String> values = new LinkedHashMap<>();
        for (Edit edit : edits) {
            SpecField field = SpecField.of(edit).orElse(null);
            if (field == null
                    || !(field.kind() == SpecField.Kind.ACCEPT_THROTTLING
                            || VALUE.matcher(edit.to()).matches())) {
                return Optional.empty();
            }
            values.put(field, edit.to());
        }
        SpecField first = values.keySet().iterator().next();
        if (values.keySet().stream().allMatch(field -> field.kind() == SpecField.Kind.RESOURCE)) {
            return Optional.of(setResources(first, values));
        }
        if (first.kind() == SpecField.Kind.PROBE
                && first.path().getFirst().equals("startupProbe")
                && !container.spec().has("startupProbe")) {
            return Optional.of(addStartupProbe(edits.getFirst().to()));
        }
        return values.entrySet().stream().allMatch(each -> addToPatch(each.getKey(), each.getValue()))
                ? Optional.of(workload.kubectl("patch", "-p", patch.json().toString()))
                : Optional.empty();
    }

    private String setResources(SpecField first, Map<SpecField, String> values) {
        List<String> arguments = new ArrayList<>(List.of("-c", container.name()));
        values.forEach((field, value) ->
                arguments.add("--" + field.path().get(1) + "=" + field.path().get(2) + "=" + value));

        // A request that the template leaves out would rise with its limit.
        String resource = first.path().get(2);
        JsonNode limits = container.spec().at("/resources/limits");
        boolean isOnlyLimit = values.size() == 1 && first.path().get(1).equals("limits");
        if (isOnlyLimit
                && limits.has(resource)
                && !container.spec().at("/resources/requests").has(resource)) {
            arguments.add("--requests=" + resource + "=" + text(limits, resource));
        }
        return workload.kubectl("set resources", arguments.toArray(String[]::new));
    }

    /** Returns a patch command that copies the liveness probe on the server, so no command or header is printed. */
    private String addStartupProbe(String threshold) {
        String probe = container.pointer() + "/startupProbe";
        ArrayNode steps = patch.json().arrayNode();
        steps.addObject()
                .put("op", "copy")
                .put("from", container.pointer() + "/livenessProbe")
                .put("path", probe);
        steps.addObject()
                .put("op", "add")
                .put("path", probe + "/failureThreshold")
                .set("value", typedValue(threshold));
        return workload.kubectl("patch", "--type=json", "-p", steps.toString());
    }

    /** Adds to the strategic merge patch. Returns false if the template does not allow the change. */
    private boolean addToPatch(SpecField field, String value) {
        return switch (field.kind()) {
            case VOLUME_SIZE -> resizeEmptyDir(field.path().getFirst(), value);
            case SHARED_MEMORY -> addSharedMemory(value);
            case ACCEPT_THROTTLING -> addAcceptedProblem(value);
            case OF_POD -> set(patch.spec(), field, value);
            case RESOURCE, PROBE -> set(patch.entry(container.list(), container.name()), field, value);
        };
    }

    /** Adds the problem's id to the template's annotation of accepted problems, and keeps the others. */
    private boolean addAcceptedProblem(String problem) {
        String metadata = workload.templatePath().replaceFirst("/spec$", "/metadata");
        String all = Stream.concat(PodReader.accepted(workload.json().at(metadata)).stream(), Stream.of(problem))
                .distinct()
                .collect(Collectors.joining(","));
        patch.json().withObject(metadata + "/annotations").put(Pod.ACCEPT, all);
        return true;
    }

    private boolean set(ObjectNode parent, SpecField field, String value) {
        TemplatePatch.set(parent, String.join(".", field.path()), typedValue(value));
        return true;
    }

    private JsonNode typedValue(String text) {
        if (text.equals("true")) {
            return patch.json().booleanNode(true);
        }
        return text.chars().allMatch(Character::isDigit)
                ? patch.json().numberNode(Long.parseLong(text))
                : patch.json().stringNode(text);
    }

    /** Sets the volume's sizeLimit. Returns false if the template has no such emptyDir. */
    private boolean resizeEmptyDir(String volume, String size) {
        patch.entry("volumes", volume).putObject("emptyDir").put("sizeLimit", size);
        return find(workload.template(), "volumes", "name", volume).has("emptyDir");
    }

    /**
     * Resizes the volume at /dev/shm, or mounts a new shared one. Only the main containers are searched and get the
     * mount. Returns false if that fails.
     */
    private boolean addSharedMemory(String size) {
        List<JsonNode> containers = elements(workload.template(), "containers");
        for (JsonNode each : containers) {
            JsonNode mount = find(each, "volumeMounts", "mountPath", Edit.SHARED_MEMORY);
            if (!mount.isMissingNode()) {
                return resizeEmptyDir(text(mount, "name"), size);
            }
        }
        patch.entry("volumes", SHARED_MEMORY_VOLUME)
                .putObject("emptyDir")
                .put("medium", "Memory")
                .put("sizeLimit", size);
        containers.forEach(each -> patch.entry("containers", text(each, "name"))
                .putArray("volumeMounts")
                .addObject()
                .put("name", SHARED_MEMORY_VOLUME)
                .put("mountPath", Edit.SHARED_MEMORY));
        return find(workload.template(), "volumes", "name", SHARED_MEMORY_VOLUME)
                .isMissingNode();
    }
}
