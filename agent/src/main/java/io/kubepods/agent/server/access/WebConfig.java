package io.kubepods.agent.server.access;

import io.netty.handler.ssl.SslContext;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The content of a web config file in the format of the Prometheus exporter-toolkit.
 *
 * @param users null if the file has no users
 * @param scrapeLimit the rate limit of scrapes; null if the file has none
 * @param otherLimit an equal limit for other requests, so that they cannot use up the limit of scrapes
 * @param protections the file's keys that restrict who may connect
 */
record WebConfig(
        @Nullable SslContext tls,
        Map<String, String> headers,
        @Nullable BasicAuth users,
        @Nullable RateLimit scrapeLimit,
        @Nullable RateLimit otherLimit,
        Set<String> protections) {
    static final WebConfig NONE = new WebConfig(null, Map.of(), null, null, null, Set.of());

    private static final Pattern BCRYPT = Pattern.compile("\\$2[abxy]\\$(0[4-9]|1\\d|20)\\$[./A-Za-z0-9]{53}");

    /** Keys that restrict who may connect. */
    private static final Set<String> PROTECTIONS =
            Set.of("basic_auth_users", "tls_server_config", "client_allowed_sans", "client_auth_type", "client_ca");

    /** The headers that may be set, with their valid values. */
    private static final Map<String, Pattern> HEADERS = Map.of(
            "Content-Security-Policy", Pattern.compile("[ -~]+"),
            "Strict-Transport-Security", Pattern.compile("[ -~]+"),
            "X-Content-Type-Options", Pattern.compile("nosniff"),
            "X-Frame-Options", Pattern.compile("(?i)deny|sameorigin"),
            "X-XSS-Protection", Pattern.compile("[ -~]+"));

    /**
     * Reads and checks the file. It and the files that it names are read through {@code files}.
     *
     * @param previousUsers is reused with its cached decisions if the users and the open paths have not changed
     * @param hasAuthenticator true if the file must not have users, because requests are authorized in another way
     */
    static WebConfig read(Path file, WatchedFiles files, @Nullable BasicAuth previousUsers, boolean hasAuthenticator)
            throws IOException {
        String text;
        try {
            text = files.read(file, /* isPem= */ false);
        } catch (IOException e) {
            throw new IOException("Cannot use the web config file of --web.config.file: " + e.getMessage() + ".", e);
        }
        ConfigNode root = ConfigNode.parse(file.toString(), text)
                .only("tls_server_config http_server_config basic_auth_users auth_excluded_paths rate_limit");
        ConfigNode tls = root.get("tls_server_config");
        ConfigNode users = root.get("basic_auth_users");
        ConfigNode rate = root.get("rate_limit");
        WebConfig config = new WebConfig(
                tls.isEmpty() ? null : new TlsServerConfig(tls, file, files).context(),
                headers(root.get("http_server_config").only("http2 headers")),
                users(users, root.get("auth_excluded_paths"), previousUsers),
                rate.isEmpty() ? null : new RateLimit(rate),
                rate.isEmpty() ? null : new RateLimit(rate),
                protections(root));
        if (config.users != null && hasAuthenticator) {
            throw users.wrong("users cannot be combined with --web.kubernetes-auth; remove one of them");
        }
        return config;
    }

    /** Returns which of the {@link #PROTECTIONS} the file sets. A key with {@code _file} counts as the key without. */
    private static Set<String> protections(ConfigNode root) {
        Set<String> found = new TreeSet<>();
        for (ConfigNode section : List.of(root, root.get("tls_server_config"))) {
            section.keys().forEach((key, value) -> {
                if (!value.isEmpty()) {
                    found.add(key.replace("_file", ""));
                }
            });
        }
        found.retainAll(PROTECTIONS);
        return found;
    }

    private static Map<String, String> headers(ConfigNode http) throws IOException {
        http.get("http2").bool(true); // ignored: the server only has HTTP/1.1, which every scraper supports
        Map<String, String> headers = new HashMap<>();
        ConfigNode fields = http.get("headers").only(String.join(" ", HEADERS.keySet()));
        for (Map.Entry<String, ConfigNode> field : fields.mapping().entrySet()) {
            String value = field.getValue().value();
            Pattern validValues = HEADERS.get(field.getKey());
            if (!value.isEmpty() && validValues != null) {
                if (!validValues.matcher(value).matches()) {
                    throw field.getValue().wrong("invalid value for this header: " + value);
                }
                headers.put(field.getKey(), value);
            }
        }
        return headers;
    }

    private static @Nullable BasicAuth users(ConfigNode users, ConfigNode excluded, @Nullable BasicAuth previousUsers)
            throws IOException {
        Map<String, String> hashes = new HashMap<>();
        for (Map.Entry<String, ConfigNode> user : users.mapping().entrySet()) {
            String hash = user.getValue().value();
            if (!BCRYPT.matcher(hash).matches()) {
                throw user.getValue()
                        .wrong("it is not a bcrypt hash with a cost of 4 to 20; `htpasswd -nBC 10 \"\" | tr -d ':\\n"
                                + "'` creates one from a password");
            }
            hashes.put(user.getKey(), hash);
        }
        Set<String> openPaths = new HashSet<>();
        for (ConfigNode path : excluded.list()) {
            openPaths.add(path.value());
        }
        if (hashes.isEmpty()) {
            return null;
        }
        return previousUsers != null && previousUsers.hasConfig(hashes, openPaths)
                ? previousUsers
                : new BasicAuth(hashes, openPaths);
    }
}
