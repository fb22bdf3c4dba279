package io.kubepods.agent.benchmark;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Adds to a minimal pod what a real one has, so that it takes 7 to 15 kB. */
final class RealisticPod {
    private static final int VARIABLES = 12;
    private static final int VARIABLES_OF_ONLY_CONTAINER = 30;

    private static final String METADATA = """
            {"labels": {"app.kubernetes.io/name": "order-api", "app.kubernetes.io/part-of": "shop",
                        "app.kubernetes.io/version": "1.42.0", "pod-template-hash": "7f9c6b84f"},
             "annotations": {"checksum/config": "5d41402abc4b2a76b9719d911017c5925d41402abc4b2a76b9719d911017c592",
                             "prometheus.io/scrape": "true", "prometheus.io/port": "9090"}}
            """;

    private static final String SPEC = """
            {"nodeName": "node", "dnsPolicy": "ClusterFirst", "schedulerName": "default-scheduler", "priority": 0,
             "serviceAccountName": "default", "terminationGracePeriodSeconds": 30, "enableServiceLinks": true,
             "securityContext": {"runAsNonRoot": true, "seccompProfile": {"type": "RuntimeDefault"}},
             "tolerations": [
               {"key": "node.kubernetes.io/not-ready", "operator": "Exists", "effect": "NoExecute", "tolerationSeconds": 300},
               {"key": "node.kubernetes.io/unreachable", "operator": "Exists", "effect": "NoExecute", "tolerationSeconds": 300}],
             "volumes": [
               {"name": "config", "configMap": {"name": "settings", "defaultMode": 420}},
               {"name": "kube-api-access-x7k2p", "projected": {"defaultMode": 420, "sources": [
                 {"serviceAccountToken": {"expirationSeconds": 3607, "path": "token"}},
                 {"configMap": {"name": "kube-root-ca.crt", "items": [{"key": "ca.crt", "path": "ca.crt"}]}}]}}]}
            """;

    private static final String CONTAINER = """
            {"args": ["--config=/etc/app/settings.yaml", "--log-format=json"], "imagePullPolicy": "IfNotPresent",
             "terminationMessagePath": "/dev/termination-log", "terminationMessagePolicy": "File",
             "securityContext": {"allowPrivilegeEscalation": false, "capabilities": {"drop": ["ALL"]}},
             "livenessProbe": {"httpGet": {"path": "/healthz", "port": 8080, "scheme": "HTTP"}, "timeoutSeconds": 1,
                               "periodSeconds": 10, "successThreshold": 1, "failureThreshold": 3},
             "volumeMounts": [{"name": "config", "mountPath": "/etc/app"}, {"name": "kube-api-access-x7k2p", "readOnly": true,
                               "mountPath": "/var/run/secrets/kubernetes.io/serviceaccount"}]}
            """;

    private static final List<String> CONDITIONS =
            List.of("PodReadyToStartContainers", "Initialized", "Ready", "ContainersReady", "PodScheduled");

    private RealisticPod() {}

    /** Turns the pods of a file into the running replicas of a Deployment. */
    static void enlargeAll(Path podsFile) throws IOException {
        ObjectNode list = parse(Files.readString(podsFile));
        for (JsonNode item : list.path("items")) {
            ObjectNode pod = item.asObject();
            pod.withObjectProperty("spec").put("restartPolicy", "Always");
            pod.withObjectProperty("status").put("phase", "Running");
            for (JsonNode status : pod.path("status").path("containerStatuses")) {
                status.asObject().putObject("state").putObject("running").put("startedAt", now());
            }
            enlarge(pod, "ReplicaSet", "order-api-7f9c6b84f");
        }
        Files.writeString(podsFile, list.toString());
    }

    static void enlarge(ObjectNode pod, String ownerKind, String ownerName) {
        ObjectNode metadata = pod.withObjectProperty("metadata").setAll(parse(METADATA));
        metadata.put("creationTimestamp", now())
                .putArray("ownerReferences")
                .addObject()
                .put("kind", ownerKind)
                .put("name", ownerName)
                .put("uid", "6f1c1d0e-52a7-4f0b-9d53-0c5b1f3a7e11")
                .put("controller", true);
        JsonNode containers = pod.withObjectProperty("spec").setAll(parse(SPEC)).path("containers");
        for (JsonNode container : containers) {
            ArrayNode env = container.asObject().setAll(parse(CONTAINER)).putArray("env");
            for (int i = 0; i < (containers.size() == 1 ? VARIABLES_OF_ONLY_CONTAINER : VARIABLES); i++) {
                env.addObject().put("name", "SERVICE_SETTING_" + i).put("value", "https://backend-" + i + ".shop.svc");
            }
        }
        ObjectNode status = pod.withObjectProperty("status").put("startTime", now());
        ArrayNode conditions = status.put("hostIP", "192.0.2.1").putArray("conditions");
        for (String type : CONDITIONS) {
            conditions.addObject().put("type", type).put("status", "True").put("lastTransitionTime", now());
        }
        ObjectNode fields = fieldsOf(pod);
        metadata.putArray("managedFields").addObject().put("manager", "kubelet").set("fieldsV1", fields);
    }

    /** The names of all fields, as in managedFields. */
    private static ObjectNode fieldsOf(JsonNode value) {
        ObjectNode fields = JsonMapper.shared().createObjectNode();
        value.properties().forEach(field -> fields.set("f:" + field.getKey(), fieldsOf(field.getValue())));
        for (int i = 0; value.isArray() && i < value.size(); i++) {
            fields.set("k:{\"name\":\"" + value.get(i).path("name").asString("" + i) + "\"}", fieldsOf(value.get(i)));
        }
        return fields;
    }

    static ObjectNode parse(String json) {
        return JsonMapper.shared().readTree(json).asObject();
    }

    static String now() {
        return Instant.now().truncatedTo(ChronoUnit.SECONDS).toString();
    }
}
