package io.kubepods.agent.kube;

import static io.kubepods.agent.kube.KubernetesJson.objects;
import static io.kubepods.agent.kube.KubernetesJson.text;
import static io.kubepods.agent.kube.KubernetesJson.texts;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.kubepods.agent.kube.ApiServer.Trust;
import io.kubepods.agent.kube.ApiServer.User;
import io.kubepods.agent.kube.Credentials.Login;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import javax.net.ssl.SNIHostName;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads a kubeconfig file as kubectl does. A setting that is wrong or not supported is an error.
 */
final class Kubeconfig {
    private static final Pattern ADDRESS = Pattern.compile("https?://[^/].*");

    private static final String EXEC_EXTENSION = "client.authentication.k8s.io/exec";
    private static final List<String> EXEC_VERSIONS =
            List.of("client.authentication.k8s.io/v1", "client.authentication.k8s.io/v1beta1");
    private static final int MAX_HINT = 300;

    private final Path path;
    private final JsonNode config;
    private final JsonNode context;
    private final JsonNode cluster;
    private final JsonNode user;

    Kubeconfig(Path path) throws IOException {
        this.path = path;
        config = read();
        context = find("context", text(config, "current-context"));
        cluster = find("cluster", text(context, "cluster"));
        user = text(context, "user").isEmpty() ? MissingNode.getInstance() : find("user", text(context, "user"));
    }

    private JsonNode read() throws IOException {
        try {
            Object yaml = new Load(LoadSettings.builder().build()).loadFromString(TextFile.read(path));
            if (yaml == null) {
                throw new IOException("it is empty");
            }
            return JsonMapper.shared().valueToTree(yaml);
        } catch (MarkedYamlEngineException e) {
            int line = e.getProblemMark().map(mark -> mark.getLine() + 1).orElse(1);
            throw invalid("line " + line + ": " + e.getProblem(), e);
        } catch (IOException | RuntimeException | StackOverflowError e) {
            throw invalid(ErrorMessages.of(e), e);
        }
    }

    private IOException invalid(String problem, @Nullable Throwable cause) {
        return new IOException("Cannot use the kubeconfig file " + path + " of --kube.config: " + problem + ".", cause);
    }

    private IOException invalid(String problem) {
        return invalid(problem, null);
    }

    private JsonNode find(String kind, String name) throws IOException {
        if (name.isEmpty()) {
            throw invalid("it does not name the current " + kind);
        }
        JsonNode found = KubernetesJson.find(config, kind + "s", "name", name);
        if (found.isMissingNode()) {
            throw invalid("it has no " + kind + " " + name);
        }
        return found.path(kind);
    }

    ApiServer server() throws IOException {
        String address = text(cluster, "server");
        if (!isAddress(address)) {
            throw invalid("the server of cluster " + text(context, "cluster") + " is " + orMissing(address)
                    + ", not an address such as https://10.0.0.1:6443");
        }
        if (user.hasNonNull("auth-provider") && storedToken().isEmpty()) {
            throw invalid("the auth-provider of user " + text(context, "user")
                    + " has no stored token; use exec, a token or a client certificate");
        }
        String proxy = text(cluster, "proxy-url");
        try {
            Login login = login();
            boolean hasProgram = user.path("exec").isObject() && login.equals(Login.NONE);
            ApiServer server = new ApiServer(
                    address.replaceFirst("/+$", ""),
                    trust(),
                    new User("kubeconfig file " + path, hasProgram ? plugin() : this::login, impersonation()),
                    proxy.isEmpty() ? null : ProxySetting.address("proxy-url of the kubeconfig file " + path, proxy));
            server.tls(login).context();
            return server;
        } catch (ApiException | GeneralSecurityException | IllegalArgumentException e) {
            throw invalid(ErrorMessages.of(e), e);
        }
    }

    private static String orMissing(String value) {
        return value.isEmpty() ? "missing" : value;
    }

    private static boolean isAddress(String server) {
        try {
            return ADDRESS.matcher(server).matches() && URI.create(server).getHost() != null;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    private Trust trust() throws IOException {
        String name = text(cluster, "tls-server-name");
        SNIHostName serverName;
        try {
            serverName = name.isEmpty() ? null : new SNIHostName(name);
        } catch (IllegalArgumentException e) {
            throw invalid("its tls-server-name " + name + " is not a host name", e);
        }
        String file = text(cluster, "certificate-authority");
        boolean isInline = !text(cluster, "certificate-authority-data").isEmpty();
        boolean isFromJdk = !isInline && file.isEmpty();
        return new Trust(
                isInline ? "certificate-authority-data of " + path : isFromJdk ? "those of the JDK" : file,
                isFromJdk ? null : this::authorities,
                !cluster.path("insecure-skip-tls-verify").asBoolean(false),
                serverName);
    }

    private String authorities() throws ApiException {
        return read(cluster, "certificate-authority");
    }

    /** The token that kubectl has stored for an auth-provider, which client-go has replaced by exec. It is not renewed here. */
    private String storedToken() {
        JsonNode stored = user.path("auth-provider").path("config");
        return stored.path("id-token").asString(text(stored, "access-token"));
    }

    /** Reads the files again. */
    private Login login() throws ApiException {
        String file = text(user, "tokenFile");
        String token = file.isEmpty()
                ? user.path("token").asString(storedToken()).strip()
                : ApiServer.read("token file", path.resolveSibling(file));
        String password = text(user, "username") + ":" + text(user, "password");
        return new Login(
                !token.isEmpty()
                        ? "Bearer " + token
                        : password.length() > 1
                                ? "Basic " + Base64.getEncoder().encodeToString(password.getBytes(UTF_8))
                                : "",
                read(user, "client-certificate"),
                read(user, "client-key"));
    }

    /** Reads a setting that names a file, or has its content with the suffix -data. Returns "" if neither is set. */
    private String read(JsonNode settings, String name) throws ApiException {
        String data = text(settings, name + "-data");
        String file = text(settings, name);
        if (!data.isEmpty()) {
            return new String(Base64.getMimeDecoder().decode(data), UTF_8);
        }
        return file.isEmpty() ? "" : ApiServer.read(name, path.resolveSibling(file));
    }

    /** The headers that let the agent act as another user, whose rights may be smaller. */
    private List<String> impersonation() throws IOException {
        List<String> headers = new ArrayList<>();
        BiConsumer<String, String> add = (name, value) -> {
            if (!value.isEmpty()) {
                headers.addAll(List.of("Impersonate-" + name, value));
            }
        };
        add.accept("User", text(user, "as"));
        add.accept("Uid", text(user, "as-uid"));
        texts(user, "as-groups").forEach(group -> add.accept("Group", group));
        JsonNode extra = user.path("as-user-extra");
        for (String key : extra.propertyNames()) {
            String name = "Extra-" + URLEncoder.encode(key, UTF_8).replace("+", "%20");
            texts(extra, key).forEach(value -> add.accept(name, value));
        }
        if (text(user, "as").isEmpty() && !headers.isEmpty()) {
            throw invalid("as-uid, as-groups and as-user-extra of user " + text(context, "user") + " need as");
        }
        return headers;
    }

    private ExecPlugin plugin() throws IOException {
        JsonNode exec = user.path("exec");
        String version = text(exec, "apiVersion");
        if (!EXEC_VERSIONS.contains(version)) {
            throw invalid("the apiVersion of exec is " + orMissing(version) + ", not one of "
                    + String.join(", ", EXEC_VERSIONS));
        }
        if (text(exec, "interactiveMode").equals("Always")) {
            throw invalid("exec has interactiveMode Always, but the agent has no terminal");
        }
        boolean needsCluster = exec.path("provideClusterInfo").asBoolean(false);
        return new ExecPlugin(exec, program(exec), needsCluster ? clusterInfo() : null);
    }

    private String program(JsonNode exec) throws IOException {
        String command = text(exec, "command");
        if (command.isEmpty()) {
            throw invalid("the exec of user " + text(context, "user") + " has no command");
        }
        boolean isPath = command.indexOf('/') >= 0;
        Path program = path.toAbsolutePath().resolveSibling(command).normalize();
        boolean isFound = isPath
                ? Files.isExecutable(program)
                : Pattern.compile(File.pathSeparator, Pattern.LITERAL)
                        .splitAsStream(Objects.requireNonNullElse(System.getenv("PATH"), ""))
                        .anyMatch(directory -> Files.isExecutable(Path.of(directory, command)));
        if (!isFound) {
            String hint = ErrorMessages.oneLine(text(exec, "installHint"), MAX_HINT);
            throw invalid("the program " + command + ", which gets the credentials of user " + text(context, "user")
                    + (isPath ? ", does not exist or is not executable" : ", is not in PATH")
                    + (hint.isEmpty() ? "" : ". " + hint.replaceFirst("\\.$", "")));
        }
        return isPath ? program.toString() : command;
    }

    /** The cluster as an ExecCredential describes it: with the certificates themselves. */
    private JsonNode clusterInfo() throws ApiException {
        ObjectNode info = ((ObjectNode) cluster.deepCopy())
                .retain("server", "tls-server-name", "insecure-skip-tls-verify", "proxy-url", "disable-compression");
        info.put(
                "certificate-authority-data",
                Base64.getEncoder().encodeToString(authorities().getBytes(UTF_8)));
        objects(cluster, "extensions")
                .filter(extension -> text(extension, "name").equals(EXEC_EXTENSION))
                .forEach(extension -> info.set("config", extension.path("extension")));
        return info;
    }
}
