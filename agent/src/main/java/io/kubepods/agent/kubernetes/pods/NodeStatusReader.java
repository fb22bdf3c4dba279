package io.kubepods.agent.kubernetes.pods;

import static io.kubepods.agent.kubernetes.kube.KubernetesJson.find;
import static io.kubepods.agent.kubernetes.kube.KubernetesJson.text;

import io.fabric8.kubernetes.api.model.Node;
import io.kubepods.agent.kubernetes.kube.ApiClient;
import io.kubepods.agent.kubernetes.kube.ApiClient.ApiRequest;
import io.kubepods.agent.kubernetes.kube.ApiException;
import io.kubepods.agent.kubernetes.kube.ApiException.Reason;
import io.kubepods.agent.kubernetes.kube.ErrorMessages;
import io.kubepods.agent.kubernetes.kube.KubernetesJson;
import io.kubepods.agent.kubernetes.kube.ResponseBody;
import io.kubepods.agent.kubernetes.pods.PodWatcher.KubeletAccess;
import io.kubepods.model.kubelet.KubeletConfig;
import io.kubepods.model.kubelet.NodeStatus;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;

/**
 * Reads this node's capacity from its Node object before each watch, which is every few minutes, and then the kubelet's
 * configuration. Pod names do not depend on either.
 *
 * <p>Used by one thread. {@link #firstAttempt} and {@link #endpoint} may be read by any.
 */
final class NodeStatusReader {
    private static final Duration REFRESH_AFTER = Duration.ofMinutes(4);
    private static final Duration RETRY_AFTER = Duration.ofSeconds(10);
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final Duration BODY_TIMEOUT = Duration.ofSeconds(5);
    private static final String RBAC_RULE = "{apiGroups: [\"\"], resources: [nodes], verbs: [get]}";
    private static final String CONFIG_RBAC_RULE =
            "{apiGroups: [\"\"], resources: [nodes/configz], verbs: [get]}, which needs Kubernetes 1.33";
    private static final Pattern VERSION = Pattern.compile("v?1\\.(\\d{1,4})");
    private static final int KUBELET_PORT = 10_250;

    private final ApiClient client;
    private final String nodeName;
    private final PodStore store;
    private final WatchErrors errors;
    private final KubeletAccess access;

    /** Opens after the first attempt, successful or not. */
    final CountDownLatch firstAttempt = new CountDownLatch(1);

    /** The kubelet's address and its disk thresholds. Null until the Node has an address. */
    volatile @Nullable Kubelet endpoint;

    private long nextAttemptAt;
    private JsonNode lastConfig = MissingNode.getInstance();

    record Kubelet(String address, int port, DiskThresholds thresholds) {}

    NodeStatusReader(ApiClient client, String nodeName, PodStore store, WatchErrors errors, KubeletAccess access) {
        this.client = client;
        this.nodeName = nodeName;
        this.store = store;
        this.errors = errors;
        this.access = access;
    }

    /** Reads the node, unless the last attempt was recent. */
    void refresh() throws InterruptedException {
        long now = store.nanos.getAsLong();
        if (firstAttempt.getCount() == 0 && now - nextAttemptAt < 0) {
            return;
        }
        nextAttemptAt = now + RETRY_AFTER.toNanos();
        try {
            read();
            nextAttemptAt = now + REFRESH_AFTER.toNanos();
        } catch (IOException | RuntimeException e) {
            boolean isNodeMissing = e instanceof ApiException failure && failure.status() == 404;
            errors.add(
                    Reason.NODE,
                    "Cannot read the node " + nodeName + " from the API server: " + ErrorMessages.of(e) + "."
                            + (isNodeMissing
                                    ? " Its pods will have no names. Set --kube.node-name to a name that kubectl get"
                                            + " nodes shows."
                                    : ""));
        }
        firstAttempt.countDown();
    }

    private void read() throws IOException, InterruptedException {
        Node node = client.call(
                RBAC_RULE, TIMEOUT, api -> api.nodes().withName(nodeName).require());
        if (node.getStatus() != null) {
            JsonNode status = JsonMapper.shared().valueToTree(node.getStatus()); // read like a node in a pods file
            String address = text(find(status, "addresses", "type", "InternalIP"), "address");
            int port = status.at("/daemonEndpoints/kubeletEndpoint/Port").asInt(KUBELET_PORT);
            store.setNode(status(status, readConfig(status, address, port)));
            endpoint = address.isEmpty() ? null : new Kubelet(address, port, DiskThresholds.read(status, lastConfig));
        }
    }

    /**
     * Reads the kubelet's /configz page. Keeps the previous configuration after an error.
     *
     * <p>The page needs the permission {@code nodes/configz} since Kubernetes 1.33. Older versions need {@code nodes/proxy}.
     * Never grant that one: it also allows commands in every pod.
     */
    private @Nullable KubeletConfig readConfig(JsonNode status, String address, int port) throws InterruptedException {
        if (access == KubeletAccess.NONE || address.isEmpty()) {
            return null;
        }
        boolean verify = access == KubeletAccess.VERIFIED;
        ApiRequest request = new ApiRequest("/configz", CONFIG_RBAC_RULE, TIMEOUT, BODY_TIMEOUT);
        try (ResponseBody body = client.ofKubelet(address, port, verify).get(request)) {
            JsonNode config = KubernetesJson.read(body).path("kubeletconfig");
            if (!config.isObject()) {
                throw new IOException("the response has no kubeletconfig");
            }
            lastConfig = config;
            return KubeletConfigReader.read(config, kubeletMinor(status));
        } catch (IOException | RuntimeException e) {
            String problem = ErrorMessages.of(e);
            errors.add(
                    Reason.KUBELET_CONFIG,
                    "Cannot read the kubelet's configuration from port " + port + " of " + address + ": " + problem
                            + "." + tlsHint(problem, verify) + " Keeping the last known one, if any.");
            return store.node().config();
        }
    }

    /** Returns advice to append to a TLS error if the certificate is verified; otherwise "". */
    static String tlsHint(String problem, boolean verify) {
        return problem.startsWith("TLS") && verify
                ? " Without serverTLSBootstrap, a kubelet has a self-signed certificate;"
                        + " --kubelet.insecure-skip-tls-verify accepts it."
                : "";
    }

    /** Converts the {@code status} of a Node object. */
    static NodeStatus status(JsonNode status, @Nullable KubeletConfig config) {
        JsonNode info = status.path("nodeInfo");
        return new NodeStatus(
                QuantityReader.quantities(status.path("capacity")),
                QuantityReader.quantities(status.path("allocatable")),
                QuantityReader.hugePages(status.path("capacity")),
                kubeletMinor(status),
                config,
                new NodeStatus.Machine(text(info, "machineID"), text(info, "systemUUID"), text(info, "bootID")));
    }

    /** Returns the kubelet's minor version: 34 for v1.34.2, and 0 for an unknown format. */
    private static int kubeletMinor(JsonNode status) {
        Matcher matcher = VERSION.matcher(text(status.path("nodeInfo"), "kubeletVersion"));
        return matcher.lookingAt() ? Integer.parseInt(matcher.group(1)) : 0;
    }
}
