package io.kubepods.plugin.advise;

import static io.kubepods.agent.kubernetes.kube.KubernetesJson.text;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.kubepods.agent.client.AgentLogin;
import io.kubepods.agent.kubernetes.kube.ApiException;
import io.kubepods.agent.kubernetes.kube.ClientTls;
import io.kubepods.agent.kubernetes.kube.ErrorMessages;
import io.kubepods.agent.kubernetes.kube.KubernetesJson;
import io.kubepods.agent.kubernetes.kube.ProxySetting;
import io.kubepods.plugin.fetch.Agents;
import io.kubepods.plugin.fetch.Cluster;
import java.io.IOException;
import java.io.InputStream;
import java.net.ProxySelector;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A Prometheus or a compatible store, and the flags that say where it is. */
public final class Prometheus {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    static final Pattern SERVICE = Pattern.compile("([a-z0-9-]+)/([a-z0-9-]+:[a-z0-9-]+)(/[\\w/-]*)?");

    @Option(
            names = "--prometheus",
            paramLabel = "ADDRESS",
            description =
                    "Where the history is: a URL, NAMESPACE/SERVICE:PORT, or none. Default: the chart's plugin.prometheus, or a Service next to the agents.")
    private String address = "";

    @Option(
            names = "--prometheus-token-file",
            paramLabel = "FILE",
            description = "File with a bearer token for that URL.")
    private @Nullable Path tokenFile;

    @Option(
            names = "--prometheus-header",
            paramLabel = "NAME:VALUE",
            description = "Header for that URL. May be repeated.")
    private List<String> headers = new ArrayList<>();

    @Option(names = "--prometheus-ca", paramLabel = "FILE", description = "Certificate authority of that URL.")
    private @Nullable Path authority;

    @Option(
            names = "--prometheus-cluster",
            paramLabel = "NAME",
            description = "Value of the label cluster. Default: that of the running pods.")
    @Nullable
    String clusterLabel;

    interface Store {
        /** Runs an instant query, and returns its series. */
        JsonNode query(String expression) throws IOException, InterruptedException;
    }

    /** A store, and why it may have only a part of the history. */
    record Source(Store store, Optional<String> problem) {}

    /** Returns the store that the flags name, or searches for one. A search explains its outcome in the notes. */
    Optional<Source> connect(
            Cluster cluster, List<Agents.Member> agents, UnaryOperator<String> environment, List<String> notes)
            throws IOException, InterruptedException {
        if (address.matches("https?://.*")) {
            return Optional.of(new Source(atUrl(environment), Optional.empty()));
        }
        if (tokenFile != null || !headers.isEmpty() || authority != null) {
            throw new IllegalArgumentException(
                    "A token, headers and a certificate authority need --prometheus with a URL.");
        }
        if (address.equals("none")) {
            return Optional.empty();
        }
        try {
            return address.isEmpty() ? search(cluster, agents, notes) : Optional.of(withShardCheck(cluster, address));
        } catch (Cluster.ForbiddenException e) {
            notes.add("Cannot look for Prometheus. " + e.getMessage());
            return Optional.empty();
        }
    }

    /** Returns a trusted Service that has the recording rules, unless several namespaces have one. */
    private static Optional<Source> search(Cluster cluster, List<Agents.Member> agents, List<String> notes)
            throws IOException, InterruptedException {
        Set<String> services = StoreServices.trusted(cluster, agents, notes);
        Map<String, String> byNamespace = new TreeMap<>();
        List<String> problems = new ArrayList<>();
        for (String service : services) {
            try {
                if (atService(cluster, service).query(NeedHistory.CLUSTERS).isEmpty()) {
                    problems.add(
                            "The Service " + service + " has no series of the recording rules of kubepods-exporter.");
                } else {
                    byNamespace.putIfAbsent(service.substring(0, service.indexOf('/')), service);
                }
            } catch (IOException e) {
                problems.add(String.valueOf(e.getMessage()));
            }
        }
        String found = String.join(", ", byNamespace.values());
        if (byNamespace.size() == 1) {
            notes.add("The history is from the Service " + found + ".");
            return Optional.of(withShardCheck(cluster, found));
        }
        notes.addAll(found.isEmpty() ? problems : List.of("Several Services have a history: " + found + "."));
        return Optional.empty();
    }

    private static Source withShardCheck(Cluster cluster, String service) throws IOException, InterruptedException {
        Store store = atService(cluster, service);
        String[] parts = service.split("[/:]", -1);
        return new Source(store, StoreServices.problem(cluster, parts[0], parts[1]));
    }

    private static Store atService(Cluster cluster, String service) {
        Matcher parts = SERVICE.matcher(service);
        if (!parts.matches()) {
            throw new IllegalArgumentException(
                    "--prometheus must be a URL such as http://localhost:9090, NAMESPACE/SERVICE:PORT or none, but is "
                            + service + ".");
        }
        String path = queryPath("/api/v1/namespaces/" + parts.group(1) + "/services/" + parts.group(2) + "/proxy"
                + Objects.toString(parts.group(3), ""));
        return expression -> {
            try (InputStream body = cluster.get(path + "?query=" + Cluster.encode(expression))) {
                return result(new String(body.readAllBytes(), UTF_8), 200);
            } catch (IOException e) {
                boolean isForbidden = e instanceof ApiException refusal && refusal.status() == 403;
                throw failed(
                        service,
                        isForbidden
                                ? "you need the permission to get services/proxy for it. The chart grants it with plugin.prometheus."
                                        + " Stores other than Prometheus and Thanos also need plugin.prometheusAllowEveryGet"
                                : ErrorMessages.of(e),
                        e);
            }
        };
    }

    private Store atUrl(UnaryOperator<String> environment) throws IOException {
        HttpRequest.Builder request = request();
        HttpClient.Builder builder = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .connectTimeout(Duration.ofSeconds(10))
                .proxy(ProxySelector.of(ProxySetting.of(address, environment)));
        if (authority != null) {
            try {
                builder.sslContext(
                        new ClientTls(AgentLogin.read("--prometheus-ca", authority), true, "", "").context());
            } catch (GeneralSecurityException e) {
                throw new IOException(
                        "Cannot use " + authority + " of --prometheus-ca: " + ErrorMessages.of(e) + ".", e);
            }
        }
        HttpClient client = builder.build();
        String shown = address.replaceFirst("//[^/]*@", "//");
        return expression -> {
            try {
                HttpRequest post = request.POST(
                                HttpRequest.BodyPublishers.ofString("query=" + Cluster.encode(expression)))
                        .build();
                HttpResponse<String> response = client.sendAsync(post, HttpResponse.BodyHandlers.ofString())
                        .get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
                return result(response.body(), response.statusCode());
            } catch (TimeoutException e) {
                throw failed(shown, "no response within " + TIMEOUT.toSeconds() + " s", e);
            } catch (IOException | ExecutionException e) {
                throw failed(shown, ErrorMessages.of(e), e);
            }
        };
    }

    /** Builds the request with its credentials. Error messages repeat no URL or header, which may have a password. */
    private HttpRequest.Builder request() {
        HttpRequest.Builder request =
                HttpRequest.newBuilder().header("Content-Type", "application/x-www-form-urlencoded");
        try {
            URI uri = URI.create(queryPath(address));
            request.uri(uri);
            if (uri.getUserInfo() != null) {
                request.setHeader(
                        "Authorization",
                        "Basic "
                                + Base64.getEncoder()
                                        .encodeToString(uri.getUserInfo().getBytes(UTF_8)));
            }
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("--prometheus is not a valid URL.", e);
        }
        for (String header : headers) {
            String[] parts = header.split("[:=]", 2);
            if (parts.length < 2 || !header.matches("[\\w-]+[:=]\\p{Print}*")) {
                throw new IllegalArgumentException(
                        "Write --prometheus-header as NAME:VALUE, such as X-Scope-OrgID:shop.");
            }
            request.setHeader(parts[0], parts[1].strip());
        }
        return tokenFile == null
                ? request
                : request.setHeader("Authorization", AgentLogin.bearer("--prometheus-token-file", tokenFile));
    }

    /** Appends /api/v1/query to a base URL. Keeps parameters, such as extra_label of VictoriaMetrics. */
    private static String queryPath(String base) {
        return base.replaceFirst("/*(/api/v1(/query)?/?)?(?=\\?|$)", "/api/v1/query");
    }

    /**
     * Returns the series of a response. Throws for an error, and for a partial result, whose missing part may have the
     * peak. Thanos (warnings) and VictoriaMetrics (isPartial) answer even if some data is unavailable.
     */
    private static JsonNode result(String body, int status) throws IOException {
        JsonNode answer;
        try {
            answer = JsonMapper.shared().readTree(body);
        } catch (JacksonException e) {
            throw new IOException("status " + status + " without JSON: " + ErrorMessages.oneLine(body, 100), e);
        }
        if (!text(answer, "status").equals("success")) {
            throw new IOException(
                    "status " + status + ": " + answer.path("error").asString("this is not the API of Prometheus"));
        }
        List<String> warnings = KubernetesJson.texts(answer, "warnings").stream()
                .filter(each -> !each.startsWith("PromQL info"))
                .toList();
        if (answer.path("isPartial").asBoolean(false) || !warnings.isEmpty()) {
            throw new IOException(
                    "the result may be incomplete" + (warnings.isEmpty() ? "" : ": " + warnings.getFirst()));
        }
        return answer.at("/data/result");
    }

    private static IOException failed(String where, String problem, Exception cause) {
        return new IOException("Cannot query Prometheus at " + where + ": " + problem + ".", cause);
    }
}
