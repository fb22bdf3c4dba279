package io.kubepods.lab.exam;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Adds the fields that the manifests of the troubles leave out. */
final class Manifests {
    private static final String NAME = "main";
    static final String PROGRAMS = "lab/programs:1";
    private static final Map<String, String> API_VERSIONS = Map.of(
            "Deployment",
            "apps/v1",
            "StatefulSet",
            "apps/v1",
            "DaemonSet",
            "apps/v1",
            "Job",
            "batch/v1",
            "CronJob",
            "batch/v1");

    private Manifests() {}

    /** Returns a name for kubectl, such as pod/main. */
    static String reference(JsonNode object) {
        return object.path("kind").asString().toLowerCase(Locale.ROOT) + "/"
                + object.at("/metadata/name").asString();
    }

    static ObjectNode completed(ObjectNode object) {
        String kind = object.required("kind").asString();
        setDefault(object, "apiVersion", API_VERSIONS.getOrDefault(kind, "v1"));
        setDefault(object.withObject("/metadata"), "name", NAME);
        if (object.path("apiVersion").asString().equals("apps/v1")) {
            String name = object.at("/metadata/name").asString();
            object.withObject("/spec/selector/matchLabels").put("app", name);
            object.withObject("/spec/template/metadata/labels").put("app", name);
        }
        object.findParents("containers").forEach(spec -> completePod((ObjectNode) spec));
        return object;
    }

    /** No command can change a pod or a Job, so the main ones become a Deployment and a CronJob. */
    static ObjectNode patchable(ObjectNode object) {
        ObjectNode owner = object.objectNode();
        switch (object.at("/metadata/name").asString(NAME).equals(NAME)
                ? object.path("kind").asString()
                : "") {
            case "Pod" ->
                owner.put("kind", "Deployment")
                        .withObject("/spec/template")
                        .set("spec", object.withObject("/spec").without("restartPolicy"));
            case "Job" ->
                owner.put("kind", "CronJob")
                        .withObject("/spec")
                        .put("schedule", "* * * * *")
                        .withObject("/jobTemplate")
                        .set("spec", object.path("spec"));
            default -> {
                return object;
            }
        }
        return owner;
    }

    /** A pod starts much faster without a network and a token of its own. */
    private static void completePod(ObjectNode spec) {
        setDefault(spec, "hostNetwork", true);
        setDefault(spec, "automountServiceAccountToken", false);
        for (String list : List.of("initContainers", "containers")) {
            for (JsonNode container : spec.path(list)) {
                setDefault((ObjectNode) container, "name", NAME);
                setDefault((ObjectNode) container, "image", "lab/trouble:1");
                if (container.path("image").asString().equals(PROGRAMS)) {
                    mount(spec, (ObjectNode) container, "usr", "/host/usr", "/usr");
                    mount(spec, (ObjectNode) container, "programs", "/opt/programs", "/opt/programs");
                }
            }
        }
    }

    private static void mount(ObjectNode spec, ObjectNode container, String name, String from, String to) {
        container
                .withArray("/volumeMounts")
                .addObject()
                .put("name", name)
                .put("mountPath", to)
                .put("readOnly", true);
        if (!spec.path("volumes").findValuesAsString("name").contains(name)) {
            spec.withArray("/volumes")
                    .addObject()
                    .put("name", name)
                    .putObject("hostPath")
                    .put("path", from);
        }
    }

    private static void setDefault(ObjectNode object, String field, String value) {
        object.putIfAbsent(field, object.stringNode(value));
    }

    private static void setDefault(ObjectNode object, String field, boolean value) {
        object.putIfAbsent(field, object.booleanNode(value));
    }
}
