package io.kubepods.agent.kubernetes.pods;

import static io.kubepods.agent.kubernetes.kube.KubernetesJson.text;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.kubepods.agent.kubernetes.kube.ApiClient.ApiRequest;
import io.kubepods.agent.kubernetes.kube.ApiException;
import io.kubepods.agent.kubernetes.kube.ApiException.Reason;
import io.kubepods.agent.kubernetes.kube.JsonFilter;
import io.kubepods.agent.kubernetes.kube.KubernetesJson;
import io.kubepods.agent.kubernetes.kube.ResponseBody;
import io.kubepods.model.kubelet.Pod;
import java.io.IOException;
import java.net.URLEncoder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;

/**
 * Lists this node's pods once, then watches them. Each watch continues where the previous one ended.
 *
 * <p>It differs from an informer of a Kubernetes client in two ways. After a 410, an informer lists without a resource version, and
 * an API server before 1.31 then reads all pods of the cluster from etcd. And an informer keeps whole objects instead of a small
 * {@link Pod}.
 *
 * <p>Each list here comes from the API server's watch cache and has only this node's pods. The first asks for resource version
 * 0 (any), later ones for at least the last known version. A list may be slightly old; the watch then brings what is missing.
 * No list has a limit, because an API server may then read it from etcd. If a list comes in pages anyway, all are read.
 *
 * <p>{@link #list} and {@link #watch} are called by one thread. The volatile fields may be read by any.
 */
final class ListWatch {
    private static final Logger log = LoggerFactory.getLogger(ListWatch.class);

    /** The server ends a watch after a random time in this range. */
    private static final Duration MIN_WATCH = Duration.ofMinutes(4);

    private static final Duration MAX_WATCH = Duration.ofMinutes(6);

    /** How long a watch may be silent. The server sends a bookmark about once a minute, but is not required to. */
    private static final Duration MAX_SILENCE = Duration.ofMinutes(2);

    private static final Duration TIMEOUT = Duration.ofSeconds(15);
    private static final Duration LIST_TIMEOUT = Duration.ofSeconds(30);
    private static final String RBAC_RULE = "{apiGroups: [\"\"], resources: [pods], verbs: [list, watch]}";
    private static final String ANY_VERSION = "0";

    private final RequestSender client;
    private final String selector;
    private final Set<String> labelKeys;
    private final JsonFilter fields;
    private final PodStore store;
    private final WatchErrors errors;

    /** The version of the last applied change, at which the next watch starts; null if the pods must be listed first. */
    volatile @Nullable String resourceVersion;

    /** The oldest version that a list may have. A list may come from another API server, whose cache is behind. */
    private String minListVersion = ANY_VERSION;

    volatile boolean isUp;
    volatile long lastEventMillis;

    /** How long the last watch was connected. */
    Duration lastWatchDuration = Duration.ZERO;

    ListWatch(RequestSender client, String nodeName, Set<String> labelKeys, PodStore store, WatchErrors errors) {
        this.client = client;
        this.labelKeys = labelKeys;
        fields = PodFields.of(labelKeys);
        selector = "fieldSelector=spec.nodeName%3D" + nodeName;
        this.store = store;
        this.errors = errors;
    }

    /** Lists this node's pods, and replaces those in the store. */
    void list() throws IOException, InterruptedException {
        String match = minListVersion.equals(ANY_VERSION) ? "" : "&resourceVersionMatch=NotOlderThan";
        List<Pod> pods = new ArrayList<>();
        JsonNode first = readPage("&resourceVersion=" + minListVersion + match, pods);
        String continueToken = text(first, "continue");
        while (!continueToken.isEmpty()) {
            // The API server rejects a resource version here, because the token has that of the first page.
            String next = text(readPage("&continue=" + URLEncoder.encode(continueToken, UTF_8), pods), "continue");
            if (continueToken.equals(next)) {
                throw new ApiException(Reason.MALFORMED, "the list of pods repeats a page", null);
            }
            continueToken = next;
        }
        log.debug("{} pods listed.", pods.size());
        store.replaceAll(pods);
        lastEventMillis = System.currentTimeMillis();
        advanceTo(text(first, "resourceVersion"));
    }

    /** Adds the pods of one page, which is usually the whole list, to {@code pods}. Returns the page's metadata. */
    private JsonNode readPage(String query, List<Pod> pods) throws IOException, InterruptedException {
        JsonNode list;
        try (ResponseBody body =
                client.get(new ApiRequest("/api/v1/pods?" + selector + query, RBAC_RULE, TIMEOUT, LIST_TIMEOUT))) {
            list = KubernetesJson.read(body, fields, (pod, _) -> readPod(pod, each -> pods.add(storedIfEqual(each))));
        } catch (ApiException e) {
            if (e.status() != 0) {
                minListVersion = ANY_VERSION; // a server restored from a backup never reaches the last known version
            }
            throw e;
        }
        String kind = list.path("kind").asString("PodList");
        String version = text(list.path("metadata"), "resourceVersion");
        if (version.isEmpty() || !kind.equals("PodList")) {
            // Treating this response as an empty list would mark every pod as deleted.
            throw new ApiException(
                    Reason.MALFORMED,
                    "the response is not a list of pods: kind " + kind + ", resourceVersion " + version,
                    null);
        }
        return list.path("metadata");
    }

    private void advanceTo(String version) {
        resourceVersion = version;
        minListVersion = version;
    }

    private void readPod(JsonNode pod, Consumer<Pod> action) {
        PodReader.readFiltered(pod, labelKeys)
                .ifPresentOrElse(
                        action,
                        () -> errors.add(Reason.NAMELESS_POD, "Ignoring a pod without uid, namespace or name."));
    }

    /** Returns the stored pod if it is unchanged, so that a list does not double the memory of all pods. */
    private Pod storedIfEqual(Pod pod) {
        Pod stored = store.find(pod.uid());
        return stored != null && stored.equals(pod) ? stored : pod;
    }

    /** Watches from the last resource version until the watch ends or falls silent. After each event or bookmark, {@code onEvent} gets the watch's age. */
    void watch(Consumer<Duration> onEvent) throws IOException, InterruptedException {
        lastWatchDuration = Duration.ZERO;
        long watchSeconds = ThreadLocalRandom.current().nextLong(MIN_WATCH.toSeconds(), MAX_WATCH.toSeconds());
        ResponseBody body = client.get(new ApiRequest(
                "/api/v1/pods?watch=true&allowWatchBookmarks=true&" + selector + "&resourceVersion=" + resourceVersion
                        + "&timeoutSeconds=" + watchSeconds,
                RBAC_RULE,
                TIMEOUT,
                MAX_SILENCE,
                MAX_WATCH.plus(MAX_SILENCE)));
        long startedAt = store.nanos.getAsLong();
        try (body) {
            isUp = true;
            KubernetesJson.readEvents(body, PodFields.ofEvent(fields), event -> {
                body.extendDeadline();
                lastEventMillis = System.currentTimeMillis();
                apply(event);
                onEvent.accept(Duration.ofNanos(store.nanos.getAsLong() - startedAt));
            });
        } catch (ApiException e) {
            if (e.reason() != Reason.SILENCE) {
                throw e;
            }
            // A quiet cluster looks like a dead connection. The next watch shows which one it is.
            errors.addQuietly(e.reason());
        } finally {
            isUp = false;
            lastWatchDuration = Duration.ofNanos(store.nanos.getAsLong() - startedAt);
        }
    }

    private void apply(JsonNode event) throws ApiException {
        String type = text(event, "type");
        JsonNode object = event.path("object");
        if (type.equals("ERROR")) {
            throw new ApiException(object.path("code").asInt(0), text(object, "message"), Duration.ZERO);
        }
        if (!type.equals("BOOKMARK")) {
            readPod(object, type.equals("DELETED") ? store::remove : store::put);
        }
        String version = text(object.path("metadata"), "resourceVersion");
        if (!version.isEmpty()) {
            advanceTo(version);
        }
    }
}
