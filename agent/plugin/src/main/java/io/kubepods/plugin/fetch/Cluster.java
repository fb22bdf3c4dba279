package io.kubepods.plugin.fetch;

import static io.kubepods.agent.kubernetes.kube.KubernetesJson.objects;
import static io.kubepods.agent.kubernetes.kube.KubernetesJson.text;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.kubepods.agent.kubernetes.kube.ApiClient;
import io.kubepods.agent.kubernetes.kube.ApiClient.ApiRequest;
import io.kubepods.agent.kubernetes.kube.ApiException;
import io.kubepods.agent.kubernetes.kube.ApiServer;
import io.kubepods.agent.kubernetes.kube.KubernetesJson;
import java.io.IOException;
import java.io.InputStream;
import java.net.URLEncoder;
import java.time.Duration;
import java.util.Timer;
import java.util.TimerTask;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;

/** Reads objects from the API server with the user's credentials. Lists are streamed, because a cluster's pods can take gigabytes. */
public final class Cluster implements ObjectSource, AutoCloseable {
    /** The API server's own limit for a request. */
    public static final Duration TIMEOUT = Duration.ofSeconds(60);

    /** The user lacks a permission. The message names it. */
    public static final class ForbiddenException extends IOException {
        private static final long serialVersionUID = 1;

        /** Names the missing permission. An empty namespace means the whole cluster. */
        ForbiddenException(String permission, String namespace) {
            super("You need the permission to " + permission
                    + (namespace.isEmpty() ? " in the whole cluster" : " in the namespace " + namespace)
                    + ". The chart grants it to plugin.subjects.");
        }
    }

    final ApiClient api;
    private final Duration timeout;
    private final Timer deadlines = new Timer("deadlines", true);

    /** Creates a client that waits for at most {@code timeout} for the start of each response. */
    public Cluster(ApiServer server, Duration timeout) throws IOException {
        this.timeout = timeout;
        api = new ApiClient(server, System::nanoTime);
        deadlines.schedule(
                new TimerTask() {
                    @Override
                    public void run() {
                        api.enforceDeadline();
                    }
                },
                1_000,
                1_000);
    }

    @Override
    public void list(String resource, String namespace, String labels, String fields, Consumer<JsonNode> items)
            throws IOException, InterruptedException {
        int slash = resource.lastIndexOf('/');
        String plural = resource.substring(slash + 1);
        String path = (slash < 0 ? "/api/v1" : "/apis/" + resource.substring(0, slash))
                + (namespace.isEmpty() ? "" : "/namespaces/" + encode(namespace)) + "/" + plural + "?limit=500"
                + parameter("labelSelector", labels) + parameter("fieldSelector", fields);
        // Without the API server's cache, a selector would make etcd send all pods of the cluster.
        String fromCache = labels.isEmpty() && fields.isEmpty() ? "" : "&resourceVersion=0";
        String pageToken = "";
        do {
            String page = pageToken.isEmpty() ? fromCache : parameter("continue", pageToken);
            try (InputStream body = get(path + page, /* isOnlyMetadata= */ resource.equals(CONFIG_MAPS))) {
                pageToken = ListReader.readPage(body, items);
            } catch (ApiException e) {
                throw e.status() == 403
                        ? new ForbiddenException("list " + plural, namespace)
                        : new IOException(
                                "Cannot list " + plural + " at " + api.url() + ": " + e.getMessage() + ".", e);
            }
        } while (!pageToken.isEmpty());
    }

    /**
     * False if a custom resource is not installed. Every user may ask this, whereas a list is forbidden before it is found to
     * be missing.
     */
    @Override
    public boolean mayHave(String resource) throws IOException, InterruptedException {
        try (InputStream body = get("/apis/" + resource.substring(0, resource.lastIndexOf('/')))) {
            return objects(KubernetesJson.read(body), "resources")
                    .anyMatch(each -> resource.endsWith("/" + text(each, "name")));
        } catch (ApiException e) {
            return e.status() != 404;
        }
    }

    public InputStream get(String path) throws ApiException, InterruptedException {
        return get(path, /* isOnlyMetadata= */ false);
    }

    private InputStream get(String path, boolean isOnlyMetadata) throws ApiException, InterruptedException {
        Duration bodyTimeout = timeout.compareTo(TIMEOUT) > 0 ? timeout : TIMEOUT;
        return api.get(new ApiRequest(path, "", timeout, bodyTimeout, bodyTimeout, isOnlyMetadata));
    }

    /** Returns a reader of logs. The timeout holds for the start of each response, and again for its body. */
    public LogSource logs(Duration logTimeout) {
        return request -> {
            String path = "/api/v1/namespaces/" + encode(request.namespace()) + "/pods/" + encode(request.pod())
                    + "/log?timestamps=true" + parameter("container", request.container()) + "&previous="
                    + request.isPrevious() + "&tailLines=" + request.lines() + "&limitBytes=" + LogSource.MAX_BYTES;
            try (InputStream body = api.get(new ApiRequest(path, "", logTimeout, logTimeout))) {
                return body.readNBytes(LogSource.MAX_BYTES);
            }
        };
    }

    private static String parameter(String name, String value) {
        return value.isEmpty() ? "" : "&" + name + "=" + encode(value);
    }

    public static String encode(String text) {
        return URLEncoder.encode(text, UTF_8);
    }

    @Override
    public void close() {
        deadlines.cancel();
        api.close();
    }
}
