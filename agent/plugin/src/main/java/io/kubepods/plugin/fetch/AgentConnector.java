package io.kubepods.plugin.fetch;

import io.fabric8.kubernetes.api.model.authentication.TokenRequest;
import io.fabric8.kubernetes.api.model.authentication.TokenRequestBuilder;
import io.kubepods.agent.client.AgentLogin;
import io.kubepods.agent.client.HttpExchange;
import io.kubepods.agent.client.HttpExchange.Reply;
import io.kubepods.agent.kubernetes.kube.ApiClient;
import io.kubepods.agent.kubernetes.kube.ApiException;
import io.kubepods.agent.kubernetes.kube.ErrorMessages;
import io.kubepods.agent.kubernetes.kube.PortForward;
import io.kubepods.plugin.fetch.AgentFinder.AgentPod;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLEngine;

/**
 * Sends requests to agents through port forwarding, from any thread. The API server's proxy would drop the header Authorization, has no client
 * certificate for an agent, and is subject to NetworkPolicies.
 */
final class AgentConnector {
    /** The lifetime of a token, which is the shortest that the API server allows. */
    private static final long TOKEN_SECONDS = 600;

    /** A cached Authorization header, and the {@link System#nanoTime} at which to renew it. */
    private record Token(String header, long renewal) {}

    private final ApiClient api;
    private final AgentLogin login;
    private final Duration timeout;
    /** By namespace and account. An agent gets only tokens of its own namespace, which its owner could get anyway. */
    private final Map<List<String>, Token> tokens = new ConcurrentHashMap<>();

    AgentConnector(ApiClient api, AgentLogin login, Duration timeout) {
        this.api = api;
        this.login = login;
        this.timeout = timeout;
    }

    /** Sends a GET, and again with a token if the agent asks for one. Throws unless the status is 200 or 404. */
    Reply get(AgentPod agent, String path) throws IOException, InterruptedException {
        if (!agent.isRunning()) {
            throw new IOException("the agent is not running");
        }
        String authorization = tokens.containsKey(account(agent)) ? bearer(agent) : login.authorization();
        Reply reply = send(agent, path, authorization);
        if (authorization.isEmpty() && reply.asksFor("Bearer")) {
            reply = send(agent, path, bearer(agent));
        }
        if (reply.status() != 200 && reply.status() != 404) {
            throw new IOException(login.refusal(reply));
        }
        return reply;
    }

    private Reply send(AgentPod agent, String path, String authorization) throws IOException, InterruptedException {
        SSLEngine tls = agent.hasTls() || login.needsTls() ? login.tls("") : null;
        long deadline = System.nanoTime() + timeout.toNanos();
        try (PortForward forward = api.forward(agent.namespace(), agent.name(), agent.port(), timeout)) {
            return new HttpExchange(forward::send, forward::receive, deadline).get(path, tls, authorization);
        } catch (ApiException e) {
            throw e.status() == 403
                    ? new Cluster.ForbiddenException("get and create pods/portforward", agent.namespace())
                    : e;
        } catch (SocketTimeoutException e) {
            throw new IOException("no response within " + timeout.toSeconds() + " s (--request-timeout)", e);
        } catch (IOException e) {
            throw new IOException(tls == null ? ErrorMessages.of(e) : login.tlsFailure(e), e);
        }
    }

    private static List<String> account(AgentPod agent) {
        return List.of(agent.namespace(), agent.reader());
    }

    /** Returns the Authorization header for this agent. Renews the token after half of its lifetime. */
    private synchronized String bearer(AgentPod agent) throws IOException, InterruptedException {
        Token token = tokens.get(account(agent));
        if (token == null || System.nanoTime() - token.renewal > 0) {
            token = new Token(
                    "Bearer " + createToken(agent), System.nanoTime() + TimeUnit.SECONDS.toNanos(TOKEN_SECONDS / 2));
            tokens.put(account(agent), token);
        }
        return token.header;
    }

    private String createToken(AgentPod agent) throws IOException, InterruptedException {
        TokenRequest request = new TokenRequestBuilder()
                .withNewSpec()
                .withExpirationSeconds(TOKEN_SECONDS)
                .endSpec()
                .build();
        try {
            return api.call(
                            "",
                            timeout,
                            client -> client.serviceAccounts()
                                    .inNamespace(agent.namespace())
                                    .withName(agent.reader())
                                    .tokenRequest(request)
                                    .getStatus())
                    .getToken();
        } catch (ApiException e) {
            throw switch (e.status()) {
                case 403 ->
                    new Cluster.ForbiddenException(
                            "create serviceaccounts/token for " + agent.reader(), agent.namespace());
                case 404 ->
                    new IOException(
                            "a token is required, but the service account " + agent.namespace() + "/" + agent.reader()
                                    + " does not exist; upgrade the chart, or set --agent-token-file",
                            e);
                default -> new IOException("cannot create a token: " + e.getMessage(), e);
            };
        }
    }
}
