package io.kubepods.lab.exam;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The lab's API server, as its administrator. Each start of kubectl takes seconds in the guest. */
final class ExamApi {
    static final JsonMapper JSON = new JsonMapper();

    private static final int ATTEMPTS = 30;

    private final HttpClient client;
    private final Map<String, JsonNode> groups = new ConcurrentHashMap<>();

    ExamApi() throws IOException, GeneralSecurityException {
        KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
        trusted.load(null, null);
        try (InputStream authority = Files.newInputStream(Path.of("/etc/kubernetes/pki/ca.crt"))) {
            trusted.setCertificateEntry(
                    "lab", CertificateFactory.getInstance("X.509").generateCertificate(authority));
        }
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(trusted);
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(null, trust.getTrustManagers(), null);
        client = HttpClient.newBuilder()
                .sslContext(tls)
                .version(HttpClient.Version.HTTP_1_1)
                .build();
    }

    JsonNode get(String path) throws IOException, InterruptedException {
        return send("GET", path, "");
    }

    /** Passes on all objects and then their changes, on a thread of its own. */
    void follow(String path, Consumer<JsonNode> listener) {
        Thread thread = new Thread(() -> {
            try {
                while (true) {
                    watch(path, listener);
                }
            } catch (IOException | InterruptedException e) {
                throw new IllegalStateException(e);
            }
        });
        thread.setDaemon(true);
        thread.start();
    }

    private void watch(String path, Consumer<JsonNode> listener) throws IOException, InterruptedException {
        HttpRequest request = request(path + "?watch=1&resourceVersion=0&timeoutSeconds=86400")
                .build();
        try (Stream<String> lines =
                client.send(request, HttpResponse.BodyHandlers.ofLines()).body()) {
            lines.map(JSON::readTree).forEach(listener);
        }
    }

    void create(String namespace, JsonNode object) throws IOException, InterruptedException {
        send("POST", collection(namespace, object), object.toString());
    }

    void createNamespace(String name) throws IOException, InterruptedException {
        send("POST", "/api/v1/namespaces", "{\"metadata\": {\"name\": \"" + name + "\"}}");
        send("POST", "/api/v1/namespaces/" + name + "/serviceaccounts", "{\"metadata\": {\"name\": \"default\"}}");
    }

    void delete(String namespace, JsonNode object) throws IOException, InterruptedException {
        send(
                "DELETE",
                collection(namespace, object) + "/"
                        + object.at("/metadata/name").asString(),
                "{\"propagationPolicy\": \"Background\"}");
    }

    private String collection(String namespace, JsonNode object) throws IOException, InterruptedException {
        String version = object.path("apiVersion").asString();
        String group = (version.contains("/") ? "/apis/" : "/api/") + version;
        if (!groups.containsKey(group)) {
            groups.put(group, get(group));
        }
        JsonNode resource = groups.getOrDefault(group, JSON.missingNode())
                .path("resources")
                .valueStream()
                .filter(each -> each.path("kind").equals(object.path("kind")))
                .findFirst()
                .orElseThrow();
        String scope = resource.path("namespaced").asBoolean() ? "/namespaces/" + namespace : "";
        return group + scope + "/" + resource.path("name").asString();
    }

    private static HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create("https://127.0.0.1:6443" + path))
                .header("Authorization", "Bearer lab-admin");
    }

    /** Repeats a request that the busy server has not answered in time. The first attempt may have had its effect. */
    private JsonNode send(String method, String path, String body) throws IOException, InterruptedException {
        HttpRequest request = request(path)
                .header("Content-Type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(body))
                .build();
        for (int attempt = 1; ; attempt++) {
            HttpResponse<String> response = client.send(request, HttpResponse.BodyHandlers.ofString());
            int status = response.statusCode();
            if (status < 300
                    || (status == 409 && method.equals("POST"))
                    || (status == 404 && method.equals("DELETE"))) {
                return JSON.readTree(response.body());
            } else if ((status < 500 && status != 429) || attempt == ATTEMPTS) {
                throw new IOException(method + " " + path + ": " + response.body());
            }
            Thread.sleep(1_000);
        }
    }
}
