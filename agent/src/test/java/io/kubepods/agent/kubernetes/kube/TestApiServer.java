package io.kubepods.agent.kubernetes.kube;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsExchange;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.kubepods.Repository;
import io.kubepods.agent.text.Pem;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * The part of an API server that the agent uses: lists and watches of pods, one node, events and reviews, over TLS. It can
 * restart at the same port, renew its certificate, return errors, end its watches, page its lists, and let resource versions expire.
 */
public final class TestApiServer implements AutoCloseable {
    private static final Path CERTIFICATE = Repository.path("agent/src/test/resources/tls/api-server.crt");

    private static final String STATUS =
            "{\"kind\":\"Status\",\"apiVersion\":\"v1\",\"status\":\"Failure\",\"code\":%d," + "\"message\":\"%s\"}";

    /** The paths that each user may get, and those of the default role system:discovery. */
    private static final Map<String, String> PATHS =
            Map.of("scraper", "/metrics|/custom", "reader", "/kubepods-exporter/.*", "visitor", "");

    private static final String PATHS_OF_ALL = "/(api|apis|openapi)(/.*)?|/version/?|/livez";
    private static final int REMEMBERED = 2_000;
    private static final Pattern CONTINUE = Pattern.compile("continue=([^&]*)");

    /** The version and the length of the pages before, with characters that a URL must encode. */
    private static final Pattern TOKEN = Pattern.compile("(\\d+)\\+(\\d+)&=");

    /** One line of a watch. */
    private record Event(long version, String line) {}

    public enum RequestKind {
        LIST,
        WATCH,
        NODE,
        KUBELET_CONFIG,
        KUBELET_STATS,
        EVENT,
        REVIEW
    }

    /**
     * A response that replaces the normal one.
     *
     * @param stalls true to send nothing more after the body, and not end the response
     */
    public record StubResponse(int status, String body, boolean stalls) {}

    public record Request(String method, String uri, Headers headers) {
        public String authorization() {
            return String.valueOf(headers.getFirst("Authorization"));
        }
    }

    private static final String CONFIGZ =
            "{\"kubeletconfig\":{\"cpuManagerPolicy\":\"static\",\"evictionHard\":{\"memory.available\":\"200Mi\"}}}";

    private final KubernetesSerialization json = new KubernetesSerialization();
    private final Path directory;
    private final Map<String, Pod> pods = new LinkedHashMap<>();
    private final Deque<Event> events = new ArrayDeque<>();
    private final List<Request> requests = new CopyOnWriteArrayList<>();
    private final List<String> created = new CopyOnWriteArrayList<>();
    private final ExecutorService threads = Executors.newCachedThreadPool(work -> {
        Thread thread = new Thread(work, "test-api-server");
        thread.setDaemon(true);
        return thread;
    });
    private SSLContext context = context(CERTIFICATE, CERTIFICATE.resolveSibling("api-server.key"));
    private String clientCertificate = "";
    private int retryAfter;
    private @Nullable HttpsServer server;
    private int port;
    private long version = 1_000;
    private long expiredUpTo = 0;
    private int pageSize = 1_000_000;
    private Runnable betweenPages = () -> {};
    private List<String> listed = List.of();
    private long listedVersion;
    private int watchEnds;
    private int breaks;
    private int failureStatus;
    private final Map<RequestKind, StubResponse> stubs = new EnumMap<>(RequestKind.class);
    private String nodeStatus =
            "{\"capacity\":{\"cpu\":\"8\",\"memory\":\"16Gi\",\"hugepages-2Mi\":\"1Gi\",\"hugepages-1Gi\":\"0\"},"
                    + "\"allocatable\":{\"cpu\":\"7910m\",\"memory\":\"15Gi\"},\"nodeInfo\":{\"kubeletVersion\":\"v1.34.2+k3s1\"}}";
    private int watches;
    private final Set<String> allowed = ChartRules.withAllFeatures();

    /** @param directory gets the files of a service account that this server accepts */
    public TestApiServer(Path directory) throws IOException {
        this.directory = directory;
        Files.copy(CERTIFICATE, directory.resolve("ca.crt"));
        Files.writeString(directory.resolve("token"), "first");
        start();
    }

    /** The directory of a service account that this server accepts. */
    public Path serviceAccount() {
        return directory;
    }

    public ApiServer inCluster() {
        return ApiServer.inCluster("127.0.0.1", Integer.toString(port()), serviceAccount());
    }

    public synchronized int port() {
        return port;
    }

    /** Uses the same port as before. */
    public synchronized void start() throws IOException {
        HttpsServer started = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
        started.setHttpsConfigurator(new HttpsConfigurator(context) {
            @Override
            public void configure(HttpsParameters parameters) {
                SSLParameters tls = getSSLContext().getDefaultSSLParameters();
                tls.setWantClientAuth(true);
                parameters.setSSLParameters(tls);
            }
        });
        started.setExecutor(threads);
        started.createContext("/api/v1/pods", this::pods);
        started.createContext("/api/v1/nodes/", this::node);
        started.createContext("/api/v1/namespaces/", this::create);
        started.createContext("/configz", exchange -> kubeletPage(exchange, CONFIGZ));
        started.createContext("/stats/summary", exchange -> kubeletPage(exchange, "{\"node\":{}}"));
        started.createContext("/apis/authentication.k8s.io/v1/tokenreviews", this::tokenReview);
        started.createContext("/apis/authorization.k8s.io/v1/subjectaccessreviews", this::accessReview);
        started.start();
        port = started.getAddress().getPort();
        server = started;
    }

    /** Restarts with another certificate. */
    public void renewCertificate(Path certificate, Path key) throws IOException {
        stop();
        synchronized (this) {
            context = context(certificate, key);
        }
        start();
    }

    private static SSLContext context(Path certificate, Path key) throws IOException {
        try {
            return new ClientTls(null, false, Files.readString(certificate), Files.readString(key)).context();
        } catch (GeneralSecurityException e) {
            throw new IOException(e);
        }
    }

    /** Accepts a client with this certificate, too. */
    synchronized void acceptClient(Path certificate) throws IOException {
        clientCertificate = Files.readString(certificate);
    }

    public void stop() {
        HttpsServer running;
        synchronized (this) {
            running = server;
            server = null;
            watchEnds++;
            notifyAll();
        }
        if (running != null) {
            running.stop(0);
        }
    }

    /** Ends all watches. */
    public synchronized void endWatches() {
        watchEnds++;
        notifyAll();
    }

    /** Ends all watches, in the middle of an event. */
    public synchronized void breakWatches() {
        breaks++;
        endWatches();
    }

    /** Answers all requests with this status; 0 for normal responses. */
    public synchronized void failWith(int status) {
        failureStatus = status;
        watchEnds++;
        notifyAll();
    }

    /** Sends this Retry-After header, in seconds, with all errors. */
    public synchronized void askToRetryAfter(int seconds) {
        retryAfter = seconds;
    }

    /** Answers requests of this kind with a stub; null for normal responses. */
    public synchronized void respondWith(RequestKind kind, @Nullable StubResponse stub) {
        if (stub == null) {
            stubs.remove(kind);
        } else {
            stubs.put(kind, stub);
        }
        watchEnds++;
        notifyAll();
    }

    /** Unlike {@link #respondWith}, this leaves the open watches alone. */
    public synchronized void respondToLaterRequestsWith(RequestKind kind, StubResponse stub) {
        stubs.put(kind, stub);
    }

    public long requestCount(RequestKind kind) {
        return requests.stream()
                .filter(request -> kindOf(request.uri()) == kind)
                .count();
    }

    private static RequestKind kindOf(String uri) {
        if (uri.equals("/stats/summary")) {
            return RequestKind.KUBELET_STATS;
        }
        return uri.endsWith("/events")
                ? RequestKind.EVENT
                : uri.endsWith("reviews")
                        ? RequestKind.REVIEW
                        : uri.equals("/configz")
                                ? RequestKind.KUBELET_CONFIG
                                : uri.contains("/nodes/")
                                        ? RequestKind.NODE
                                        : uri.contains("watch=true") ? RequestKind.WATCH : RequestKind.LIST;
    }

    /** Lets all earlier resource versions expire: running watches get an ERROR event, and new ones a 410. */
    public synchronized void expireVersions() {
        expiredUpTo = ++version;
        events.clear();
        notifyAll();
    }

    /** Sends a line to all watches. It need not be valid. */
    public synchronized void sendLine(String line) {
        remember(new Event(++version, line));
    }

    public synchronized long version() {
        return version;
    }

    /** Watches that are open now. */
    public synchronized int watches() {
        return watches;
    }

    public List<Request> requests() {
        return requests;
    }

    /** Returns a pod in the namespace shop whose status has the container api. */
    public static Pod pod(String uid, String name, String containerId) {
        return new PodBuilder()
                .withNewMetadata()
                .withUid(uid)
                .withNamespace("shop")
                .withName(name)
                .endMetadata()
                .withNewStatus()
                .addNewContainerStatus()
                .withName("api")
                .withContainerID("containerd://" + containerId)
                .endContainerStatus()
                .endStatus()
                .build();
    }

    /** Adds or changes a pod. */
    public synchronized void put(Pod pod) {
        pod.getMetadata().setResourceVersion(Long.toString(++version));
        String key = pod.getMetadata().getUid();
        Pod before = pods.put(key, pod);
        remember(new Event(version, event(before == null ? "ADDED" : "MODIFIED", pod)));
    }

    public synchronized void delete(Pod pod) {
        pods.remove(pod.getMetadata().getUid());
        pod.getMetadata().setResourceVersion(Long.toString(++version));
        remember(new Event(version, event("DELETED", pod)));
    }

    private String event(String type, Pod pod) {
        return "{\"type\":\"" + type + "\",\"object\":" + json.asJson(pod) + "}";
    }

    private void remember(Event event) {
        events.add(event);
        while (events.size() > REMEMBERED) {
            expiredUpTo = events.remove().version();
        }
        notifyAll();
    }

    private void pods(HttpExchange exchange) throws IOException {
        String query = String.valueOf(exchange.getRequestURI().getQuery());
        if (isAccepted(exchange)) {
            if (query.contains("watch=true")) {
                watch(exchange, Long.parseLong(query.replaceAll(".*resourceVersion=(\\d+).*", "$1")));
            } else {
                list(exchange);
            }
        }
    }

    /**
     * Sends lists in pages, as an API server does for a client that sets a limit.
     *
     * @param betweenPages runs once, before the second page is sent
     */
    public synchronized void pageLists(int size, Runnable betweenPages) {
        pageSize = size;
        this.betweenPages = betweenPages;
    }

    private void list(HttpExchange exchange) throws IOException {
        String query = exchange.getRequestURI().getRawQuery();
        Matcher token = CONTINUE.matcher(query == null ? "" : query);
        int status = 200;
        String body;
        synchronized (this) {
            int from = 0;
            if (token.find()) {
                betweenPages.run();
                betweenPages = () -> {};
                Matcher content = TOKEN.matcher(URLDecoder.decode(token.group(1), UTF_8));
                status = !content.matches() || query.contains("resourceVersion")
                        ? 400
                        : Long.parseLong(content.group(1)) < expiredUpTo ? 410 : 200;
                from = status == 200 ? Integer.parseInt(content.group(2)) : 0;
            } else {
                listed = pods.values().stream().map(json::asJson).toList();
                listedVersion = version;
            }
            int to = Math.min(listed.size(), from + pageSize);
            String next = to < listed.size() ? listedVersion + "+" + to + "&=" : "";
            body = status == 200
                    ? "{\"kind\":\"PodList\",\"apiVersion\":\"v1\",\"metadata\":{\"resourceVersion\":\"" + listedVersion
                            + "\",\"continue\":\"" + next + "\"},\"items\":["
                            + String.join(",", listed.subList(from, to)) + "]}"
                    : STATUS.formatted(status, "invalid or expired continue token");
        }
        answer(exchange, status, body);
    }

    private void node(HttpExchange exchange) throws IOException {
        if (isAccepted(exchange)) {
            answer(
                    exchange,
                    200,
                    "{\"kind\":\"Node\",\"apiVersion\":\"v1\",\"metadata\":{\"name\":\"n\"},\"status\":" + nodeStatus
                            + "}");
        }
    }

    private void kubeletPage(HttpExchange exchange, String page) throws IOException {
        if (isAccepted(exchange)) {
            answer(exchange, 200, page);
        }
    }

    /** Makes the node's status point to this server as its kubelet. */
    public synchronized void actAsKubelet() {
        nodeStatus = nodeStatus.substring(0, nodeStatus.length() - 1)
                + ",\"addresses\":[{\"type\":\"Hostname\",\"address\":\"n\"},{\"type\":\"InternalIP\",\"address\":\"127.0.0.1\"}],"
                + "\"daemonEndpoints\":{\"kubeletEndpoint\":{\"Port\":" + port + "}}}";
    }

    private void create(HttpExchange exchange) throws IOException {
        String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
        if (isAccepted(exchange)) {
            String name = new ObjectMapper().readTree(body).at("/metadata/name").toString();
            if (!name.isEmpty() && created.stream().anyMatch(each -> each.contains("\"name\":" + name))) {
                answer(exchange, 409, "{\"kind\":\"Status\",\"code\":409,\"reason\":\"AlreadyExists\"}");
                return;
            }
            created.add(exchange.getRequestMethod() + " " + exchange.getRequestURI() + " " + body);
            answer(exchange, 201, body);
        }
    }

    /** The names in {@link #PATHS} are valid tokens. */
    private void tokenReview(HttpExchange exchange) throws IOException {
        String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
        if (isAccepted(exchange)) {
            created.add(exchange.getRequestURI() + " " + body);
            String name = body.replaceAll(".*\"token\":\"([^\"]*)\".*", "$1");
            boolean isKnown = PATHS.containsKey(name);
            answer(
                    exchange,
                    201,
                    "{\"kind\":\"TokenReview\",\"status\":"
                            + (isKnown
                                    ? "{\"authenticated\":true,\"user\":{\"username\":\"" + name
                                            + "\",\"uid\":\"7\",\"groups\":[\"g\"],\"extra\":{\"k\":[\"v\"]}}}"
                                    : "{\"error\":\"invalid bearer token\"}")
                            + "}");
        }
    }

    private void accessReview(HttpExchange exchange) throws IOException {
        String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
        if (isAccepted(exchange)) {
            created.add(exchange.getRequestURI() + " " + body);
            JsonNode spec = new ObjectMapper().readTree(body).path("spec");
            String path = spec.at("/nonResourceAttributes/path").asString();
            boolean isAllowed = path.matches(PATHS_OF_ALL)
                    || path.matches(PATHS.getOrDefault(spec.path("user").asString(), ""));
            answer(exchange, 201, "{\"kind\":\"SubjectAccessReview\",\"status\":{\"allowed\":" + isAllowed + "}}");
        }
    }

    /** Created objects: method, path and body. */
    public List<String> created() {
        return created;
    }

    private boolean isAccepted(HttpExchange exchange) throws IOException {
        String authorization = String.valueOf(exchange.getRequestHeaders().getFirst("Authorization"));
        String uri = exchange.getRequestURI().toString();
        int status;
        StubResponse other;
        int watchEndsBefore;
        synchronized (this) { // a test that sees the request may then change the response
            status = failureStatus;
            other = stubs.get(kindOf(uri));
            watchEndsBefore = watchEnds;
            requests.add(new Request(exchange.getRequestMethod(), uri, exchange.getRequestHeaders()));
        }
        if (status == 0
                && !authorization.equals("Bearer " + Files.readString(directory.resolve("token")))
                && !hasCertificate((HttpsExchange) exchange)) {
            status = 401;
        }
        if (status != 0) {
            synchronized (this) {
                exchange.getResponseHeaders().add("Retry-After", Integer.toString(retryAfter));
            }
            answer(exchange, status, STATUS.formatted(status, "refused by the test"));
            return false;
        }
        return !sendStub(exchange, other, watchEndsBefore);
    }

    private synchronized boolean hasCertificate(HttpsExchange exchange) throws IOException {
        try {
            Certificate sent = exchange.getSSLSession().getPeerCertificates()[0];
            return !clientCertificate.isEmpty()
                    && Arrays.equals(Pem.blocks(clientCertificate).getFirst().der(), sent.getEncoded());
        } catch (SSLPeerUnverifiedException _) {
            return false;
        } catch (CertificateException e) {
            throw new IOException(e);
        }
    }

    private boolean sendStub(HttpExchange exchange, @Nullable StubResponse answer, int watchEndsBefore)
            throws IOException {
        if (answer == null) {
            return false;
        }
        byte[] bytes = answer.body().getBytes(UTF_8);
        int more = answer.stalls() ? 1_000 : 0;
        exchange.sendResponseHeaders(answer.status(), bytes.length + more == 0 ? -1 : bytes.length + more);
        OutputStream out = exchange.getResponseBody();
        out.write(bytes);
        out.flush();
        if (answer.stalls()) {
            stall(watchEndsBefore);
        }
        exchange.close();
        return true;
    }

    private synchronized void stall(int watchEndsBefore) {
        try {
            while (watchEnds == watchEndsBefore) {
                wait();
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private static void answer(HttpExchange exchange, int status, String body) throws IOException {
        byte[] bytes = body.getBytes(UTF_8);
        exchange.getResponseHeaders().add("Content-Type", "application/json");
        exchange.sendResponseHeaders(status, bytes.length);
        try (OutputStream out = exchange.getResponseBody()) {
            out.write(bytes);
        }
        exchange.close();
    }

    private void watch(HttpExchange exchange, long from) throws IOException {
        long at = from;
        int breaksBefore = breaks();
        int watchEndsBefore;
        synchronized (this) {
            if (from < expiredUpTo) {
                watchEndsBefore = -1;
            } else {
                watchEndsBefore = watchEnds;
                watches++;
            }
        }
        if (watchEndsBefore < 0) {
            answer(exchange, 410, STATUS.formatted(410, "too old resource version"));
            return;
        }
        exchange.sendResponseHeaders(200, 0);
        try (OutputStream out = exchange.getResponseBody()) {
            out.flush();
            while (true) {
                List<Event> next = next(at, watchEndsBefore);
                if (next.isEmpty()) {
                    if (breaks() == breaksBefore) {
                        return;
                    }
                    out.write("{\"type\":\"MODIFIED\",\"object\":{\"kind\":\"Po".getBytes(UTF_8));
                    out.flush();
                    return;
                }
                for (Event event : next) {
                    out.write((event.line() + "\n").getBytes(UTF_8));
                    at = event.version();
                }
                out.flush();
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } finally {
            synchronized (this) {
                watches--;
            }
            exchange.close();
        }
    }

    private synchronized int breaks() {
        return breaks;
    }

    /** Waits for events after a version. Empty when the watch ends. */
    private synchronized List<Event> next(long after, int watchEndsBefore) throws InterruptedException {
        while (watchEnds == watchEndsBefore) {
            if (after < expiredUpTo) {
                String gone = STATUS.formatted(410, "too old resource version");
                return List.of(new Event(version, "{\"type\":\"ERROR\",\"object\":" + gone + "}"));
            }
            List<Event> next =
                    events.stream().filter(event -> event.version() > after).toList();
            if (!next.isEmpty()) {
                return next;
            }
            wait();
        }
        return List.of();
    }

    /** Fails if there was a request that the chart's ClusterRole does not allow. */
    @Override
    public void close() {
        stop();
        threads.shutdownNow();
        Set<String> forbidden = ChartRules.needed(requests);
        forbidden.removeAll(allowed);
        if (!forbidden.isEmpty()) {
            throw new AssertionError("The chart does not allow " + forbidden);
        }
    }
}
