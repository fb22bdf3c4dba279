// An API server with TLS whose list of pods never changes, for the training of the class cache and for benchmarks.
//
// "java StaticApiServer.java PODS_JSON KUBECONFIG" writes the kubeconfig file, prints a line, and serves on localhost until it is
// stopped. Each line of its standard input is a watch event. The first must have the resource version 2, the next 3, and so on.

import static java.nio.charset.StandardCharsets.UTF_8;

import module jdk.httpserver;

static final String PASSWORD = "not-secret";
static final String NODE = """
        {"apiVersion": "v1", "kind": "Node",
         "metadata": {"name": "node", "labels": {"kubernetes.io/os": "linux"}, "managedFields": [{"fieldsV1": {"f:status": {}}}]},
         "status": {"capacity": {"cpu": "64", "memory": "256Gi"}, "allocatable": {"cpu": "63500m", "memory": "250Gi"},
           "addresses": [{"type": "InternalIP", "address": "127.0.0.1"}], "conditions": [{"type": "Ready", "status": "True"}],
           "images": [{"names": ["pause"], "sizeBytes": 1}], "nodeInfo": {"kubeletVersion": "v1.34.3"}}}
        """;
static final String BOOKMARK = """
        {"type": "BOOKMARK", "object": {"kind": "Pod", "metadata": {"resourceVersion": "%d"}}}
        """;
static final String KUBECONFIG = """
        current-context: static
        contexts: [{name: static, context: {cluster: static, user: static}}]
        users: [{name: static, user: {token: any}}]
        clusters: [{name: static, cluster: {server: "https://127.0.0.1:%d", certificate-authority-data: %s}}]
        """;

static final Pattern RESOURCE_VERSION = Pattern.compile("resourceVersion=(\\d+)");
static final int KEPT_EVENTS = 1_000;

/** By resource version. */
static final TreeMap<Long, String> EVENTS = new TreeMap<>();

void main(String[] arguments) throws Exception {
    String file = Files.readString(Path.of(arguments[0]));
    // These fields replace those of kubectl's List, because they come last.
    String pods = file.substring(0, file.lastIndexOf('}'))
            + ", \"kind\": \"PodList\", \"metadata\": {\"resourceVersion\": \"1\"}}";

    KeyStore keys = createKeys(Path.of(arguments[1] + ".p12"));
    KeyManagerFactory managers = KeyManagerFactory.getInstance("PKIX");
    managers.init(keys, PASSWORD.toCharArray());
    SSLContext tls = SSLContext.getInstance("TLS");
    tls.init(managers.getKeyManagers(), null, null);

    HttpsServer server = HttpsServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    server.setHttpsConfigurator(new HttpsConfigurator(tls) {
        /** Like Go's servers, it lets the client choose between AES and ChaCha20. */
        @Override
        public void configure(HttpsParameters connection) {
            SSLParameters parameters = tls.getDefaultSSLParameters();
            parameters.setUseCipherSuitesOrder(false);
            connection.setSSLParameters(parameters);
        }
    });
    server.setExecutor(Executors.newCachedThreadPool());
    server.createContext("/api/v1/nodes/", exchange -> answer(exchange, NODE));
    server.createContext("/api/v1/pods", exchange -> answer(exchange, pods));
    server.start();

    byte[] certificate = keys.getCertificate("server").getEncoded();
    String pem = "-----BEGIN CERTIFICATE-----\n" + base64(certificate) + "\n-----END CERTIFICATE-----\n";
    int port = server.getAddress().getPort();
    Files.writeString(Path.of(arguments[1]), KUBECONFIG.formatted(port, base64(pem.getBytes(UTF_8))));
    IO.println("ready");
    new BufferedReader(new InputStreamReader(System.in, UTF_8)).lines().forEach(this::add);
}

void add(String event) {
    synchronized (EVENTS) {
        long version = EVENTS.isEmpty() ? 2 : EVENTS.lastKey() + 1;
        EVENTS.put(version, event + "\n");
        EVENTS.remove(version - KEPT_EVENTS);
        EVENTS.notifyAll();
    }
}

void answer(HttpExchange exchange, String body) throws IOException {
    try (exchange) {
        exchange.sendResponseHeaders(200, 0);
        String uri = exchange.getRequestURI().toString();
        Matcher version = RESOURCE_VERSION.matcher(uri);
        if (uri.contains("watch=true") && version.find()) {
            watch(exchange.getResponseBody(), Long.parseLong(version.group(1)));
        } else {
            exchange.getResponseBody().write(body.getBytes(UTF_8));
        }
    } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
    }
}

/** A watch has a bookmark after a minute without events and ends after five minutes, like a real one. */
void watch(OutputStream out, long from) throws IOException, InterruptedException {
    long end = System.nanoTime() + TimeUnit.MINUTES.toNanos(5);
    Map.Entry<Long, String> event = Map.entry(from, BOOKMARK.formatted(from));
    while (System.nanoTime() - end < 0) {
        out.write(event.getValue().getBytes(UTF_8));
        out.flush();
        event = eventAfter(event.getKey());
    }
}

Map.Entry<Long, String> eventAfter(long version) throws InterruptedException {
    synchronized (EVENTS) {
        if (EVENTS.higherKey(version) == null) {
            EVENTS.wait(60_000);
        }
        return Objects.requireNonNullElse(
                EVENTS.higherEntry(version), Map.entry(version, BOOKMARK.formatted(version)));
    }
}

KeyStore createKeys(Path file) throws Exception {
    List<String> keytool = new ArrayList<>(List.of(System.getProperty("java.home") + "/bin/keytool"));
    keytool.addAll(List.of("-genkeypair", "-alias", "server", "-keyalg", "RSA", "-keysize", "2048"));
    keytool.addAll(List.of("-dname", "CN=static", "-ext", "SAN=IP:127.0.0.1"));
    keytool.addAll(List.of("-storepass", PASSWORD, "-keystore", file.toString()));
    new ProcessBuilder(keytool).start().waitFor();
    KeyStore keys = KeyStore.getInstance(file.toFile(), PASSWORD.toCharArray());
    Files.delete(file);
    return keys;
}

String base64(byte[] bytes) {
    return Base64.getEncoder().encodeToString(bytes);
}
