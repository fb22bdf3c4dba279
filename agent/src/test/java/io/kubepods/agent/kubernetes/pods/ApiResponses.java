package io.kubepods.agent.kubernetes.pods;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.fabric8.kubernetes.api.model.ListMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodList;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.kubepods.agent.kubernetes.kube.KubernetesJson;
import io.kubepods.agent.kubernetes.kube.ResponseBody;
import io.kubepods.model.kubelet.PodSource;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;

/** Responses of an API server in one text: the list of pods in the first line, the node in the second, then the watch. */
public final class ApiResponses {
    private static final KubernetesSerialization SERIALIZATION = new KubernetesSerialization();
    private static final String NODE =
            "{\"kind\":\"Node\",\"apiVersion\":\"v1\",\"status\":{\"capacity\":{\"cpu\":\"8\",\"memory\":\"16Gi\",\"hugepages-2Mi\":\"1Gi\"},"
                    + "\"allocatable\":{\"cpu\":\"7910m\",\"memory\":\"15Gi\"},\"nodeInfo\":{\"kubeletVersion\":\"v1.34.2\"}}}";
    private static final String END = """
        {"type":"BOOKMARK","object":{"kind":"Pod","apiVersion":"v1","metadata":{"resourceVersion":"9"}}}
        {"type":"ERROR","object":{"kind":"Status","apiVersion":"v1","code":410,"message":"too old"}}
        """;

    /** Shared by all calls, so that each problem is logged once. */
    private static final WatchErrors ERRORS = new WatchErrors(() -> 0);

    private ApiResponses() {}

    /** Lists the pods of a file. Then the first pod is modified, and the last one deleted. */
    public static byte[] of(Path podsFile) throws IOException {
        PodList list;
        try (InputStream in = Files.newInputStream(podsFile)) {
            list = SERIALIZATION.unmarshal(in, PodList.class);
        }
        ListMeta metadata = new ListMeta();
        metadata.setResourceVersion("8");
        list.setMetadata(metadata);
        Pod first = list.getItems().getFirst();
        Pod last = list.getItems().getLast();
        return String.join(
                        "\n", SERIALIZATION.asJson(list), NODE, event("MODIFIED", first), event("DELETED", last), END)
                .getBytes(UTF_8);
    }

    private static String event(String type, Pod pod) {
        return "{\"type\":\"" + type + "\",\"object\":" + SERIALIZATION.asJson(pod) + "}";
    }

    /** Reads the responses as the agent does. Even invalid ones may only cause an {@link IOException} with a message of one line. */
    public static PodSource read(byte[] answers) throws InterruptedException {
        String[] parts = new String(answers, UTF_8).split("\n", 3);
        RequestSender server = ask -> {
            int part = ask.path().contains("watch=true") ? 2 : 0;
            byte[] body = part < parts.length ? parts[part].getBytes(UTF_8) : new byte[0];
            return new ResponseBody(new ByteArrayInputStream(body), Duration.ofDays(1), () -> 0);
        };
        PodStore store = new PodStore(() -> 0);
        ListWatch pods = new ListWatch(server, "oak-2", Set.of(), store, ERRORS);
        attempt(pods::list);
        byte[] node = (parts.length > 1 ? parts[1] : "").getBytes(UTF_8);
        attempt(() -> store.setNode(NodeStatusReader.status(
                KubernetesJson.read(new ByteArrayInputStream(node)).path("status"), null)));
        attempt(() -> pods.watch(_ -> {}));
        return store;
    }

    private interface Attempt {
        void run() throws IOException, InterruptedException;
    }

    private static void attempt(Attempt attempt) throws InterruptedException {
        try {
            attempt.run();
        } catch (IOException e) {
            String sentence = String.valueOf(e.getMessage());
            if (sentence.isEmpty() || sentence.chars().anyMatch(c -> c < ' ')) {
                throw new AssertionError("\"" + sentence + "\"", e);
            }
        }
    }
}
