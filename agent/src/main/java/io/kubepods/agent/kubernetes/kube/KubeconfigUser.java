package io.kubepods.agent.kubernetes.kube;

import static io.kubepods.agent.kubernetes.kube.KubernetesJson.text;
import static io.kubepods.agent.kubernetes.kube.KubernetesJson.texts;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.kubepods.agent.kubernetes.kube.Credentials.Login;
import io.kubepods.agent.kubernetes.kube.KubeconfigFiles.Entry;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import tools.jackson.databind.JsonNode;

/** Reads the credentials of a kubeconfig's user, and whom it acts as. */
final class KubeconfigUser {
    private static final List<String> EXEC_VERSIONS =
            List.of("client.authentication.k8s.io/v1", "client.authentication.k8s.io/v1beta1");
    private static final int MAX_HINT_LENGTH = 300;

    interface ClusterInfo {
        JsonNode read() throws ApiException;
    }

    private final KubeconfigFiles files;
    private final String userName;
    private final Entry user;
    private final KubectlSettings flags;
    private final boolean actsAsKubectl;

    KubeconfigUser(KubeconfigFiles files, String userName, Entry user, KubectlSettings flags, boolean actsAsKubectl) {
        this.files = files;
        this.userName = userName;
        this.user = user;
        this.flags = flags;
        this.actsAsKubectl = actsAsKubectl;
    }

    private IOException invalid(String problem) {
        return files.invalid(problem, null);
    }

    /** Returns the source of the user's logins: OIDC, a login program, or the settings and their files. */
    Credentials credentials(String contextName, ClusterInfo cluster, Kuberc kuberc) throws IOException {
        boolean hasToken = user.has("token") || user.has("tokenFile");
        JsonNode provider = user.settings().path("auth-provider");
        if (actsAsKubectl && !hasToken && provider.path("config").has("refresh-token")) {
            return new OidcLogin(login(), files.paths(), contextName, userName, flags);
        }
        if (provider.isObject() && !hasToken && storedToken(user).isEmpty()) {
            throw invalid("the auth-provider of user " + userName
                    + " has no stored token; use exec, a token or a client certificate");
        }
        boolean needsProgram = user.settings().path("exec").isObject() && login().equals(Login.NONE);
        return needsProgram ? execPlugin(cluster, kuberc) : this::login;
    }

    /** The token that kubectl has stored for an auth-provider, which client-go has replaced by exec. */
    static String storedToken(Entry user) {
        JsonNode stored = user.settings().path("auth-provider").path("config");
        return stored.path("id-token").asString(text(stored, "access-token"));
    }

    /** Returns the login from the user's token or password, and client certificate. Reads their files again. */
    Login login() throws ApiException {
        String token = token();
        String nameAndPassword = user.text("username") + ":" + user.text("password");
        String authorization = "";
        if (!token.isEmpty()) {
            authorization = "Bearer " + token;
        } else if (nameAndPassword.length() > 1) {
            authorization = Login.basic(nameAndPassword).authorization();
        }
        if (actsAsKubectl && !user.hasContent("client-certificate")) {
            return new Login(authorization, "", ""); // kubectl ignores a key without a certificate
        }
        return new Login(authorization, user.content("client-certificate"), user.content("client-key"));
    }

    private String token() throws ApiException {
        if (user.has("tokenFile")) {
            try {
                return ApiServer.read("token file", user.resolve(user.text("tokenFile")));
            } catch (ApiException e) {
                if (!user.has("token")) {
                    throw e;
                }
            }
        }
        return (user.has("token") ? user.text("token") : storedToken(user)).strip();
    }

    /** The headers that let this user act as another one, whose rights may be smaller. */
    List<String> impersonation() throws IOException {
        List<String> headers = new ArrayList<>();
        BiConsumer<String, String> add = (header, value) -> {
            if (!value.isEmpty()) {
                headers.addAll(List.of("Impersonate-" + header, value));
            }
        };
        add.accept("User", user.text("as"));
        add.accept("Uid", user.text("as-uid"));
        texts(user.settings(), "as-groups").forEach(group -> add.accept("Group", group));
        JsonNode extra = user.settings().path("as-user-extra");
        for (String key : extra.propertyNames()) {
            String header = "Extra-" + URLEncoder.encode(key, UTF_8).replace("+", "%20");
            texts(extra, key).forEach(value -> add.accept(header, value));
        }
        if (!headers.stream().allMatch(US_ASCII.newEncoder()::canEncode)) { // the JDK would send a question mark
            throw invalid("Java cannot act as a user or group whose name is not ASCII");
        }
        if (!user.has("as") && !headers.isEmpty()) {
            throw flags.user().isEmpty()
                    ? invalid("as-uid, as-groups and as-user-extra of user " + userName + " need as")
                    : new IOException("--as-group, --as-uid and --as-user-extra need --as.");
        }
        return headers;
    }

    private ExecPlugin execPlugin(ClusterInfo cluster, Kuberc kuberc) throws IOException {
        JsonNode exec = user.settings().path("exec");
        String version = text(exec, "apiVersion");
        if (!EXEC_VERSIONS.contains(version)) {
            throw invalid("the apiVersion of exec is " + (version.isEmpty() ? "missing" : version) + ", not one of "
                    + String.join(", ", EXEC_VERSIONS));
        }
        if (text(exec, "interactiveMode").equals("Always") && !(actsAsKubectl && ExecPlugin.hasTerminal())) {
            throw invalid("exec has interactiveMode Always, but there is no terminal");
        }
        Path program = findProgram(exec);
        kuberc.check(program, flags.environment());
        boolean needsCluster = Yaml.isTrue(text(exec, "provideClusterInfo"));
        return new ExecPlugin(exec, program.toString(), needsCluster ? cluster.read() : null, actsAsKubectl);
    }

    private Path findProgram(JsonNode exec) throws IOException {
        String command = text(exec, "command");
        if (command.isEmpty()) {
            throw invalid("the exec of user " + userName + " has no command");
        }
        boolean isPath = Programs.isPath(command);
        Optional<Path> program =
                Programs.find(isPath ? user.resolve(command).toString() : command, flags.environment());
        if (program.isEmpty()) {
            String hint = ErrorMessages.oneLine(text(exec, "installHint"), MAX_HINT_LENGTH);
            throw invalid("the program " + command + ", which gets the credentials of user " + userName
                    + (isPath ? ", does not exist or is not executable" : ", is not in PATH")
                    + (hint.isEmpty() ? "" : ". " + hint.replaceFirst("\\.$", "")));
        }
        return program.get();
    }
}
