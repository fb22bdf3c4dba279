package io.kubepods.agent.server.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.agent.kubernetes.kube.ApiClient;
import io.kubepods.agent.kubernetes.kube.TestApiServer;
import io.kubepods.agent.kubernetes.kube.TestApiServer.RequestKind;
import io.kubepods.agent.kubernetes.kube.TestApiServer.StubResponse;
import io.kubepods.agent.server.http.Authenticator.Credentials;
import io.kubepods.agent.server.http.Authenticator.Decision;
import io.kubepods.agent.server.http.Response;
import io.kubepods.agent.support.CapturedLog;
import io.kubepods.agent.text.PrivateKeysTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Authorization with an API server that answers, and with one that does not. */
class KubernetesAuthenticatorTest {
    private static final Credentials SCRAPER = new Credentials("/metrics", "Bearer scraper");

    private final TestApiServer server;
    private final AtomicLong nanos = new AtomicLong();
    private final ApiClient client;
    private final KubernetesAuthenticator authenticator;

    KubernetesAuthenticatorTest(@TempDir Path directory) throws IOException {
        server = new TestApiServer(Files.createDirectory(directory.resolve("serviceaccount")));
        client = new ApiClient(server.inCluster(), System::nanoTime);
        authenticator = new KubernetesAuthenticator(client, nanos::get, Duration.ofMinutes(5));
    }

    @AfterEach
    void tearDown() {
        client.close();
        server.close();
    }

    private void after(Duration time) {
        nanos.addAndGet(time.toNanos());
    }

    /** Returns the status; 200 if access is granted. */
    private static int status(@Nullable Decision verdict) {
        Response refusal = verdict == null ? null : verdict.refusal();
        return verdict == null ? 0 : refusal == null ? 200 : refusal.status();
    }

    @ParameterizedTest
    @CsvSource({
        "/metrics, Bearer scraper, 200",
        "/metrics, bearer scraper, 200",
        "/metrics/cadvisor, Bearer scraper, 403",
        "/metrics, Bearer visitor, 403",
        "/metrics, Bearer nobody, 401",
        "/metrics, Bearer reader, 200",
        "/, Bearer reader, 200",
        "/api/v1/oom, Bearer reader, 200",
        "/api/v1/oom, Bearer scraper, 403",
        "/api/v1/oom, Bearer visitor, 403",
        "/version, Bearer visitor, 403",
        "/apis/metrics, Bearer visitor, 403",
        "/version, Bearer reader, 200",
        "/custom, Bearer scraper, 200",
        "/custom, Bearer visitor, 403",
    })
    void asksTheApiServer(String path, String authorization, int status) {
        assertEquals(status, status(authenticator.decide(new Credentials(path, authorization))));
    }

    @Test
    void tellsTheApiServerAllItKnowsOfWhoAsks() {
        authenticator.decide(SCRAPER);

        assertEquals(2, server.created().size());
        assertTrue(server.created().get(0).contains("\"token\":\"scraper\""), server.created()::toString);
        for (String log : List.of(
                "\"uid\":\"7\"",
                "\"groups\":[\"g\"]",
                "\"extra\":{\"k\":[\"v\"]}",
                "\"verb\":\"get\"",
                "\"path\":\"/metrics\"")) {
            assertTrue(server.created().get(1).contains(log), () -> log + " in " + server.created());
        }
    }

    @Test
    void decidesAfterTheClustersAuthorityWasRenewed() throws Exception {
        assertEquals(200, status(authenticator.decide(SCRAPER)));
        server.renewCertificate(PrivateKeysTest.TLS.resolve("server.crt"), PrivateKeysTest.TLS.resolve("server.key"));
        Credentials visitor = new Credentials("/metrics", "Bearer visitor");
        assertEquals(503, status(authenticator.decide(visitor)));
        Files.copy(
                PrivateKeysTest.TLS.resolve("authority.crt"),
                server.serviceAccount().resolve("ca.crt"),
                StandardCopyOption.REPLACE_EXISTING);
        after(Duration.ofSeconds(10)); // after a failure, the API server gets no requests for a while
        assertEquals(403, status(authenticator.decide(visitor)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "Bearer", "Bearer ", "Basic c2NyYXBlcjo=", "scraper"})
    void asksNobodyAboutWhoShowsNoToken(String authorization) {
        assertEquals(401, status(authenticator.cached(new Credentials("/metrics", authorization))));
        assertEquals(List.of(), server.created());
    }

    @Test
    void remembersForAWhile() {
        assertNull(authenticator.cached(SCRAPER));
        authenticator.decide(SCRAPER);
        after(Duration.ofSeconds(119));
        assertEquals(200, status(authenticator.cached(SCRAPER)));
        after(Duration.ofSeconds(1));
        assertNull(authenticator.cached(SCRAPER));

        Credentials stranger = new Credentials("/metrics", "Bearer nobody");
        authenticator.decide(stranger);
        after(Duration.ofSeconds(9));
        assertEquals(401, status(authenticator.cached(stranger)));
        after(Duration.ofSeconds(1));
        assertNull(authenticator.cached(stranger));
    }

    @Test
    @Tag("stress")
    void thoseWhoTryDoNotPushOutThoseWhoMay() {
        authenticator.decide(SCRAPER);
        for (int i = 0; i < 250; i++) {
            authenticator.decide(new Credentials("/metrics", "Bearer guess" + i));
        }

        assertEquals(200, status(authenticator.cached(SCRAPER)));
    }

    @Test
    void goesOnWithoutTheApiServer() {
        authenticator.decide(SCRAPER);
        server.stop();
        after(Duration.ofMinutes(30));

        assertEquals(200, status(authenticator.decide(SCRAPER)), "it was let in within the hour");
        assertEquals(503, status(authenticator.decide(new Credentials("/metrics", "Bearer visitor"))), "it was not");
        after(Duration.ofMinutes(30));
        assertEquals(503, status(authenticator.decide(SCRAPER)));
        assertEquals(2, authenticator.failures, "the visitor did not wait for it again");
    }

    @Test
    void nobodyWaitsAgainForAnApiServerThatHasJustNotAnswered() {
        Credentials visitor = new Credentials("/metrics", "Bearer visitor");
        authenticator.decide(SCRAPER);
        server.stop();
        after(Duration.ofMinutes(30));
        assertNull(authenticator.cached(SCRAPER));
        authenticator.decide(SCRAPER);

        after(Duration.ofSeconds(9));
        assertEquals(200, status(authenticator.cached(SCRAPER)));
        assertEquals(503, status(authenticator.cached(visitor)));
        after(Duration.ofSeconds(1));
        assertNull(authenticator.cached(SCRAPER));
        assertNull(authenticator.cached(visitor));
    }

    @Test
    void aTokenThatWasTakenBackStaysOutWithoutTheApiServer() {
        authenticator.decide(SCRAPER);
        after(Duration.ofMinutes(3));
        server.respondWith(RequestKind.REVIEW, new StubResponse(201, "{\"status\":{\"authenticated\":false}}", false));
        assertEquals(401, status(authenticator.decide(SCRAPER)));
        server.stop();
        after(Duration.ofSeconds(11));

        assertEquals(503, status(authenticator.decide(SCRAPER)));
    }

    @Test
    @Tag("stress")
    void whoWasAskedForLastIsRememberedLongest() {
        authenticator.decide(SCRAPER);
        for (int i = 0; i < 250; i++) {
            if (i == 150) {
                after(Duration.ofMinutes(2));
                authenticator.decide(SCRAPER);
            }
            authenticator.decide(new Credentials(
                    "/metrics", "Bearer " + " ".repeat(i + 1) + "scraper")); // an additional credentials
        }

        assertEquals(200, status(authenticator.cached(SCRAPER)));
    }

    @Test
    void saysWhichRightIsMissing() {
        server.respondWith(RequestKind.REVIEW, new StubResponse(403, "{\"kind\":\"Status\",\"code\":403}", false));
        try (CapturedLog log = new CapturedLog(KubernetesAuthenticator.class)) {
            assertEquals(503, status(authenticator.decide(SCRAPER)));
            assertEquals(503, status(authenticator.decide(SCRAPER)));

            assertEquals(
                    List.of("Cannot reach the API server to authorize requests. Tokens accepted within the last hour"
                            + " stay valid: 403 (the agent's ClusterRole needs the rule {apiGroups:"
                            + " [authentication.k8s.io], resources: [tokenreviews], verbs: [create]})"),
                    log.lines());
        }
        server.respondWith(RequestKind.REVIEW, null);
        after(Duration.ofSeconds(10));
        assertEquals(200, status(authenticator.decide(SCRAPER)));
    }
}
