package io.kubepods.plugin.command;

import static io.kubepods.agent.kubernetes.kube.KubernetesJson.elements;
import static io.kubepods.agent.kubernetes.kube.KubernetesJson.find;
import static io.kubepods.agent.kubernetes.kube.KubernetesJson.text;

import io.kubepods.diagnosis.Edit;
import io.kubepods.plugin.objects.Controller;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Writes the kubectl command that applies the edits of one fix to a workload's template. */
final class EditCommand {
    private static final Pattern RESOURCE = Pattern.compile("(limits|requests)\\.(cpu|memory|ephemeral-storage)");
    private static final Pattern VOLUME = Pattern.compile("spec\\.volumes\\.([\\w-]+)\\.emptyDir\\.sizeLimit");

    /** Edits come from agents too, so only these fields and values get a command. */
    private static final Pattern OTHER = Pattern.compile("spec\\.(shareProcessNamespace|resources\\." + RESOURCE
            + ")|\\w+Probe\\.(timeoutSeconds|failureThreshold|\\w+\\.port)");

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
     * Is empty if the template does not have what the edits change.
     *
     * @param name the container of the problem, if it has one
     */
    static Optional<String> of(Controller workload, @Nullable String name, List<Edit> edits) {
        Edit first = edits.get(0);
        return TemplateContainer.find(workload, first.container() == null ? name : first.container())
                .flatMap(container -> OptionCommand.isOption(first)
                        ? OptionCommand.of(container, first)
                        : new EditCommand(workload, container).of(edits));
    }

    private Optional<String> of(List<Edit> edits) {
        Edit first = edits.get(0);
        if (!edits.stream().allMatch(each -> VALUE.matcher(each.to()).matches())) {
            return Optional.empty();
        }
        if (edits.stream().allMatch(each -> RESOURCE.matcher(each.field()).matches())) {
            return Optional.of(setResources(edits));
        }
        if (first.field().startsWith("startupProbe.") && !container.spec().has("startupProbe")) {
            return Optional.of(addStartupProbe(first));
        }
        return edits.stream().allMatch(this::add)
                ? Optional.of(workload.kubectl("patch", "-p", patch.json().toString()))
                : Optional.empty();
    }

    private String setResources(List<Edit> edits) {
        Stream<String> values =
                withRequest(edits).map(each -> "--" + each.field().replace('.', '=') + "=" + each.to());
        return workload.kubectl(
                "set resources",
                Stream.concat(Stream.of("-c", container.name()), values).toArray(String[]::new));
    }

    /** A request that the template leaves out would rise with its limit. */
    private Stream<Edit> withRequest(List<Edit> edits) {
        Edit first = edits.get(0);
        String resource = first.field().replace("limits.", "");
        JsonNode resources = container.spec().path("resources");
        boolean wouldRise = edits.size() == 1
                && resources.path("limits").has(resource)
                && !resources.path("requests").has(resource);
        return wouldRise
                ? Stream.of(first, Edit.of("requests." + resource, null, text(resources.path("limits"), resource)))
                : edits.stream();
    }

    /** The API server copies the probe, so that its command and headers are not printed. */
    private String addStartupProbe(Edit threshold) {
        String probe = container.pointer() + "/startupProbe";
        ArrayNode steps = patch.json().arrayNode();
        steps.addObject()
                .put("op", "copy")
                .put("from", container.pointer() + "/livenessProbe")
                .put("path", probe);
        steps.addObject()
                .put("op", "add")
                .put("path", probe + "/failureThreshold")
                .set("value", value(threshold));
        return workload.kubectl("patch", "--type=json", "-p", steps.toString());
    }

    /** Adds to the strategic merge patch. Returns false for an unknown field. */
    private boolean add(Edit edit) {
        Matcher volume = VOLUME.matcher(edit.field());
        if (volume.matches()) {
            return resize(volume.group(1), edit.to());
        }
        if (edit.field().equals(Edit.SHARED_MEMORY)) {
            return addSharedMemory(edit.to());
        }
        boolean isResource = RESOURCE.matcher(edit.field()).matches();
        if (!isResource && !OTHER.matcher(edit.field()).matches()) {
            return false;
        }
        ObjectNode parent = edit.isOfPod() ? patch.spec() : patch.entry(container.list(), container.name());
        TemplatePatch.set(
                parent, (isResource ? "resources." : "") + edit.field().replaceFirst("^spec\\.", ""), value(edit));
        return true;
    }

    private JsonNode value(Edit edit) {
        if (edit.to().equals("true")) {
            return patch.json().booleanNode(true);
        }
        return edit.to().matches("\\d+")
                ? patch.json().numberNode(Long.parseLong(edit.to()))
                : patch.json().stringNode(edit.to());
    }

    private boolean resize(String volume, String size) {
        patch.entry("volumes", volume).putObject("emptyDir").put("sizeLimit", size);
        return find(workload.template(), "volumes", "name", volume).has("emptyDir");
    }

    /** All containers of a pod share /dev/shm, so all get the volume. */
    private boolean addSharedMemory(String size) {
        List<JsonNode> containers = elements(workload.template(), "containers");
        for (JsonNode each : containers) {
            JsonNode mount = find(each, "volumeMounts", "mountPath", Edit.SHARED_MEMORY);
            if (!mount.isMissingNode()) {
                return resize(text(mount, "name"), size);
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
