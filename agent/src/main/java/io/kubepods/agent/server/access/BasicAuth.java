package io.kubepods.agent.server.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import at.favre.lib.crypto.bcrypt.BCrypt;
import at.favre.lib.crypto.bcrypt.LongPasswordStrategies;
import io.kubepods.agent.server.http.Authenticator;
import io.kubepods.agent.server.http.Response;
import java.util.Base64;
import java.util.Collections;
import java.util.Comparator;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Basic authentication with bcrypt hashes (RFC 7617). A bcrypt check takes a tenth of a second by design, so decisions
 * are cached.
 */
final class BasicAuth implements Authenticator {
    private static final Decision REFUSED =
            new Decision(Response.text(401, "Unauthorized: user name and password required.")
                    .with("WWW-Authenticate", "Basic realm=\"kubepods-exporter\", charset=\"UTF-8\""));

    private final Map<String, String> users;
    private final Set<String> openPaths; // without authentication
    private final DecisionCache cache = new DecisionCache();

    /** @param users their hashes by name */
    BasicAuth(Map<String, String> users, Set<String> openPaths) {
        this.users = Map.copyOf(users);
        this.openPaths = Set.copyOf(openPaths);
    }

    /** True if the configuration is the same, so that the cached decisions stay valid. */
    boolean isOf(Map<String, String> otherUsers, Set<String> otherPaths) {
        return users.equals(otherUsers) && openPaths.equals(otherPaths);
    }

    @Override
    public @Nullable Decision cached(Credentials credentials) {
        if (openPaths.contains(credentials.path())) {
            return Decision.GRANTED;
        }
        return userAndPassword(credentials).length == 0
                ? REFUSED
                : cache.get(credentials, 0, Long.MAX_VALUE, Long.MAX_VALUE);
    }

    @Override
    public Decision decide(Credentials credentials) {
        Decision known = cached(credentials);
        if (known != null) {
            return known; // checked while this request waited
        }
        String[] given = userAndPassword(credentials);
        boolean isRight = isOf(given[1], hash(given[0])) && users.containsKey(given[0]);
        Decision decision = isRight ? Decision.GRANTED : REFUSED;
        cache.put(credentials, decision, 0);
        return decision;
    }

    /** Returns the cost of the hash, so that expensive checks do not delay cheap ones. */
    @Override
    public int queue(Credentials credentials) {
        String[] given = userAndPassword(credentials);
        return given.length == 0 ? 0 : Integer.parseInt(hash(given[0]).substring(4, 6)); // $2y$10$…
    }

    /**
     * Returns the user's hash. An unknown name gets the hash of some user, so that the duration of a login does not show which names exist.
     * Only a reader of the file can predict whose. It is the same on all nodes and after a restart.
     */
    private String hash(String name) {
        String substitute =
                Collections.min(users.values(), Comparator.comparing(hash -> new Credentials(name, hash).digest()));
        return users.getOrDefault(name, substitute);
    }

    /** Cuts passwords at 72 bytes, as all programs that create bcrypt hashes do. */
    private static boolean isOf(String password, String hash) {
        return BCrypt.verifyer(null, LongPasswordStrategies.truncate(BCrypt.Version.VERSION_2A))
                .verify(password.getBytes(UTF_8), hash.getBytes(UTF_8))
                .verified;
    }

    /** Returns an empty array if the header is malformed. */
    private static String[] userAndPassword(Credentials credentials) {
        try {
            byte[] decoded = Base64.getDecoder().decode(credentials.after("Basic"));
            String[] parts = new String(decoded, UTF_8).split(":", 2);
            return parts.length == 2 ? parts : new String[0];
        } catch (IllegalArgumentException _) {
            return new String[0];
        }
    }
}
