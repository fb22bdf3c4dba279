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

    private final Map<String, String> hashesByUser;
    private final Set<String> openPaths; // without authentication
    private final DecisionCache cache = new DecisionCache();

    BasicAuth(Map<String, String> hashesByUser, Set<String> openPaths) {
        this.hashesByUser = Map.copyOf(hashesByUser);
        this.openPaths = Set.copyOf(openPaths);
    }

    /** True if the configuration is the same, so that the cached decisions stay valid. */
    boolean hasConfig(Map<String, String> otherUsers, Set<String> otherPaths) {
        return hashesByUser.equals(otherUsers) && openPaths.equals(otherPaths);
    }

    @Override
    public @Nullable Decision cached(Credentials credentials) {
        if (openPaths.contains(credentials.path())) {
            return Decision.GRANTED;
        }
        return userAndPassword(credentials).length == 0
                ? REFUSED
                : cache.get(credentials, /* now= */ 0, Long.MAX_VALUE, Long.MAX_VALUE); // decisions never expire
    }

    @Override
    public Decision decide(Credentials credentials) {
        Decision cached = cached(credentials);
        if (cached != null) {
            return cached; // checked while this request waited
        }
        String[] login = userAndPassword(credentials);
        boolean isValid = matchesHash(login[1], hashOf(login[0])) && hashesByUser.containsKey(login[0]);
        Decision decision = isValid ? Decision.GRANTED : REFUSED;
        cache.put(credentials, decision, /* now= */ 0);
        return decision;
    }

    /** Returns the cost of the hash, so that expensive checks do not delay cheap ones. */
    @Override
    public int queue(Credentials credentials) {
        String[] login = userAndPassword(credentials);
        return login.length == 0 ? 0 : Integer.parseInt(hashOf(login[0]).substring(4, 6)); // $2y$10$…
    }

    /**
     * Returns the user's hash. An unknown name gets the hash of some user, so that the duration of a login does not show which names exist.
     * Only a reader of the file can predict which user. The choice is the same on all nodes and after a restart.
     */
    private String hashOf(String name) {
        String substitute = Collections.min(
                hashesByUser.values(), Comparator.comparing(hash -> new Credentials(name, hash).digest()));
        return hashesByUser.getOrDefault(name, substitute);
    }

    /** Returns true if the password has this hash. Cuts it at 72 bytes, as all programs that create such hashes do. */
    private static boolean matchesHash(String password, String hash) {
        return BCrypt.verifyer(null, LongPasswordStrategies.truncate(BCrypt.Version.VERSION_2A))
                .verify(password.getBytes(UTF_8), hash.getBytes(UTF_8))
                .verified;
    }

    /** Returns the user name and the password; an empty array if the header is missing or malformed. */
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
