package io.kubepods.agent.server.access;

import io.fabric8.kubernetes.api.model.authentication.TokenReview;
import io.fabric8.kubernetes.api.model.authentication.TokenReviewBuilder;
import io.fabric8.kubernetes.api.model.authentication.TokenReviewStatus;
import io.fabric8.kubernetes.api.model.authentication.UserInfo;
import io.fabric8.kubernetes.api.model.authentication.UserInfoBuilder;
import io.fabric8.kubernetes.api.model.authorization.v1.SubjectAccessReview;
import io.fabric8.kubernetes.api.model.authorization.v1.SubjectAccessReviewBuilder;
import io.fabric8.kubernetes.api.model.authorization.v1.SubjectAccessReviewStatus;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.kubepods.agent.kubernetes.kube.ApiClient;
import io.kubepods.agent.server.http.Authenticator;
import io.kubepods.agent.server.http.Response;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Authorizes requests through the Kubernetes API, by the bearer token, such as that of a scraper's service account. An
 * approval is cached for two minutes, a refusal for ten seconds. If the API server is down, tokens accepted within the
 * last hour stay valid, because the metrics must not depend on that server.
 */
final class KubernetesAuthenticator implements Authenticator {
    private static final Logger log = LoggerFactory.getLogger(KubernetesAuthenticator.class);
    private static final long APPROVAL_TTL_NANOS = TimeUnit.MINUTES.toNanos(2);
    private static final long REFUSAL_TTL_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final long OUTAGE_TTL_NANOS = TimeUnit.HOURS.toNanos(1);
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** The prefix of the agent's paths in RBAC rules. No default role allows such a path, except cluster-admin. */
    private static final String PREFIX = "/kubepods-exporter";

    /** The paths that need no prefix in a rule, because scrapers have these permissions for other exporters too. */
    private static final Set<String> METRICS_PATHS = Set.of("/metrics", "/metrics/cadvisor");

    /** A user without roles of its own, in the groups to which Kubernetes and OpenShift give paths of the API server. */
    private static final UserInfo STRANGER = new UserInfoBuilder()
            .withUsername("kubepods-exporter:stranger")
            .withGroups(
                    "system:authenticated", "system:authenticated:oauth", "system:serviceaccounts", "system:monitoring")
            .build();

    private static final Decision NO_TOKEN =
            new Decision(Response.text(401, "Unauthorized: a bearer token is required that the API server accepts.")
                    .with("WWW-Authenticate", "Bearer realm=\"kubepods-exporter\""));

    private static final Decision UNAVAILABLE = new Decision(
            Response.text(503, "Cannot reach the API server to authorize this request. See the agent's log.")
                    .with("Retry-After", "5"));

    private final ApiClient client;
    private final LongSupplier nanos;
    private final Duration timeout;
    private final DecisionCache cache = new DecisionCache();
    private volatile boolean hasFailed;
    private volatile long failedAtNanos;

    /** Failed requests to the API server. */
    volatile long failures;

    /** Creates the authenticator. The timeout applies to each request to the API server. */
    KubernetesAuthenticator(ApiClient client, LongSupplier nanos, Duration timeout) {
        this.client = client;
        this.nanos = nanos;
        this.timeout = timeout;
    }

    @Override
    public @Nullable Decision cached(Credentials credentials) {
        if (credentials.after("Bearer").isEmpty()) {
            return NO_TOKEN;
        }
        long now = nanos.getAsLong();
        Decision cached = cache.get(credentials, now, APPROVAL_TTL_NANOS, REFUSAL_TTL_NANOS);
        // After a failure, requests do not wait for the API server for a short time.
        boolean skipsApiServer = cached == null && hasFailed && now - failedAtNanos < RETRY_NANOS;
        return skipsApiServer ? withoutApiServer(credentials) : cached;
    }

    /** Returns an approval of the last hour, or else a 503. */
    private Decision withoutApiServer(Credentials credentials) {
        Decision stale = cache.get(credentials, nanos.getAsLong(), OUTAGE_TTL_NANOS, /* refusedNanos= */ 0);
        return stale == null ? UNAVAILABLE : stale;
    }

    @Override
    @SuppressWarnings("NonAtomicVolatileUpdate") // one thread decides
    public Decision decide(Credentials credentials) {
        Decision cached = cached(credentials);
        if (cached != null) {
            return cached; // checked while this request waited
        }
        try {
            Decision decision = review(credentials.after("Bearer"), credentials.path());
            cache.put(credentials, decision, nanos.getAsLong());
            hasFailed = false;
            return decision;
        } catch (IOException e) {
            failures++;
            if (!hasFailed) {
                log.warn(
                        "Cannot reach the API server to authorize requests. Tokens accepted within the last hour stay"
                                + " valid: {}",
                        e.getMessage());
            }
            failedAtNanos = nanos.getAsLong();
            hasFailed = true;
            return withoutApiServer(credentials);
        }
    }

    /**
     * Asks the API server whether a token is valid (TokenReview), and whether its owner may get a path (SubjectAccessReview). Ignores
     * the error field of a review. The API server fills it for an expired token or a removed role in the same way as for an
     * authenticator that is down.
     */
    private Decision review(String token, String path) throws IOException {
        TokenReview review = new TokenReviewBuilder()
                .withNewSpec()
                .withToken(token)
                .endSpec()
                .build();
        TokenReviewStatus status = create(
                        "authentication.k8s.io",
                        "tokenreviews",
                        api -> api.tokenReviews().create(review))
                .getStatus();
        if (status == null || !Boolean.TRUE.equals(status.getAuthenticated()) || status.getUser() == null) {
            return NO_TOKEN;
        }
        return isAllowed(status.getUser(), path)
                ? Decision.GRANTED
                : new Decision(Response.text(
                        403,
                        "Forbidden: the token's owner needs a ClusterRole with {nonResourceURLs: ["
                                + (METRICS_PATHS.contains(path) ? path : PREFIX + path) + "], verbs: [get]}."));
    }

    /**
     * Returns true if the user may get the path with the {@link #PREFIX}, or a metrics path without it. Other paths
     * count without the prefix only outside /api/, and only if a {@link #STRANGER} may not get them.
     *
     * <p>RBAC does not know which server a path belongs to, and every user may get some paths of the API server:
     * system:discovery has /api/* and /version (plugin/pkg/auth/authorizer/rbac/bootstrappolicy, Kubernetes 1.34).
     */
    private boolean isAllowed(UserInfo user, String path) throws IOException {
        if (METRICS_PATHS.contains(path)) {
            return mayGet(user, path) || mayGet(user, PREFIX + path);
        }
        return mayGet(user, PREFIX + path)
                || (!path.startsWith("/api/") && mayGet(user, path) && isRefusedToStrangers(path));
    }

    /** Returns true if a {@link #STRANGER} may not get the path. A refusal by a failed authorizer proves nothing. */
    private boolean isRefusedToStrangers(String path) throws IOException {
        SubjectAccessReviewStatus status = reviewAccess(STRANGER, path);
        return Boolean.FALSE.equals(status.getAllowed()) && status.getEvaluationError() == null;
    }

    private boolean mayGet(UserInfo user, String path) throws IOException {
        return Boolean.TRUE.equals(reviewAccess(user, path).getAllowed());
    }

    private SubjectAccessReviewStatus reviewAccess(UserInfo user, String path) throws IOException {
        SubjectAccessReview review = new SubjectAccessReviewBuilder()
                .withNewSpec()
                .withUser(user.getUsername())
                .withUid(user.getUid())
                .withGroups(user.getGroups())
                .withExtra(user.getExtra())
                .withNewNonResourceAttributes(path, "get")
                .endSpec()
                .build();
        SubjectAccessReview answer = create(
                "authorization.k8s.io",
                "subjectaccessreviews",
                api -> api.authorization().v1().subjectAccessReview().create(review));
        return Objects.requireNonNullElseGet(answer.getStatus(), SubjectAccessReviewStatus::new);
    }

    /** Makes a call that creates a review. The group and the resource name the missing permission after a 403. */
    private <T> T create(String group, String resource, Function<KubernetesClient, T> call) throws IOException {
        try {
            return client.call(
                    "{apiGroups: [" + group + "], resources: [" + resource + "], verbs: [create]}", timeout, call);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the agent is stopping");
        }
    }
}
