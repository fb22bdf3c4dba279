package io.kubepods.agent.kubernetes.pods;

import static io.kubepods.agent.kubernetes.kube.KubernetesJson.find;
import static io.kubepods.agent.kubernetes.kube.KubernetesJson.text;

import io.kubepods.agent.kubernetes.kube.JsonFilter;
import io.kubepods.agent.kubernetes.kube.KubernetesJson;
import io.kubepods.model.kubelet.Workload;
import java.io.StringReader;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A pod that vcluster has copied to the host cluster. The virtual cluster's Service owns it, and annotations have its original owners and labels
 * (pkg/controllers/resources/pods/translate/translator.go of loft-sh/vcluster).
 */
final class VirtualPod {
    static final String OWNERS = "vcluster.loft.sh/owner-references";
    static final String LABELS = "vcluster.loft.sh/labels";
    static final String NAMESPACE = "vcluster.loft.sh/namespace";

    private VirtualPod() {}

    /**
     * Returns true if vcluster has copied this pod. The copy's owner is a Service. The copy has no owner if each
     * virtual namespace has its own namespace on the host.
     */
    static boolean isVirtual(JsonNode metadata) {
        String controller = text(controller(metadata), "kind");
        return !text(metadata.path("annotations"), NAMESPACE).isEmpty()
                && (controller.isEmpty() || controller.equals("Service"));
    }

    /** The metadata that the pod has in the virtual cluster. */
    static JsonNode original(JsonNode metadata) {
        JsonNode annotations = metadata.path("annotations");
        ObjectNode original = (ObjectNode) metadata.deepCopy();
        original.set("ownerReferences", parse(text(annotations, OWNERS), PodFields.CONTROLLER));
        ObjectNode labels = original.putObject("labels");
        metadata.path("labels").forEachEntry(labels::set);
        // Older versions rename the labels on the host. Each line is key="value".
        text(annotations, LABELS)
                .lines()
                .map(line -> line.split("=", 2))
                .filter(pair -> pair.length == 2)
                .forEach(pair -> labels.put(pair[0], pair[1].replace("\"", "")));
        return original;
    }

    /** Names the workload as vcluster names objects on the host, because each virtual namespace may have one with the same name. */
    static Workload onHost(Workload original, JsonNode metadata) {
        if (original.equals(Workload.NONE)) {
            return original;
        }
        String cluster = text(controller(metadata), "name");
        String name = original.name() + "-x-" + text(metadata.path("annotations"), NAMESPACE)
                + (cluster.isEmpty() ? "" : "-x-" + cluster);
        return new Workload(
                original.kind(), name.length() <= PodLimits.NAME ? name : name.substring(0, PodLimits.NAME) + "…");
    }

    private static JsonNode controller(JsonNode metadata) {
        return find(metadata, "ownerReferences", "controller", "true");
    }

    private static JsonNode parse(String json, JsonFilter filter) {
        try (JsonParser parser = KubernetesJson.parser(new StringReader(json))) {
            return parser.nextToken() == null ? MissingNode.getInstance() : filter.read(parser);
        } catch (JacksonException _) {
            return MissingNode.getInstance();
        }
    }
}
