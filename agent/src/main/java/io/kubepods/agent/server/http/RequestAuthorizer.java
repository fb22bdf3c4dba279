package io.kubepods.agent.server.http;

import io.kubepods.agent.server.http.Authenticator.Credentials;
import io.kubepods.agent.server.http.Authenticator.Decision;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpRequest;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Passes authorized requests to the router. Slow checks, such as password hashes, run on their own threads with
 * bounded queues, so that failed logins block neither the event loop nor clients whose decision is cached.
 */
final class RequestAuthorizer {
    private static final Logger LOG = LoggerFactory.getLogger(RequestAuthorizer.class);
    private static final Decision RATE_LIMITED =
            new Decision(Response.text(429, "Too many requests: the web config file limits their rate."));
    private static final Decision BUSY = new Decision(Router.BUSY);
    private static final Decision NOT_LOOPBACK = new Decision(
            Response.text(
                    403,
                    "This agent serves pages and JSON only on 127.0.0.1 and ::1, so use kubectl kubepods or kubectl port-forward."
                            + " To serve them to all clients, set --web.private-reports=false, or web.privateReports=false in the chart."));
    private static final int MAX_PENDING_PER_CLIENT = 8;

    private final ServerSecurity security;
    private final Router router;
    private final ServerLimits limits;

    // One thread for each number that Authenticator.queue returns.
    private final Map<Integer, Worker<Check>> workersByQueue = new ConcurrentHashMap<>();

    // The number of pending checks of each client. Used by all threads.
    private final Map<Client, Integer> pendingChecks = new ConcurrentHashMap<>();

    /** A queued check of credentials. {@code end} gets the decision, or a 503 if the queue has no room. */
    private record Check(Client client, Supplier<Decision> decide, Consumer<Decision> end) implements Worker.Task {
        void run() {
            end.accept(decide.get());
        }

        @Override
        public void refuse() {
            end.accept(BUSY);
        }
    }

    RequestAuthorizer(ServerSecurity security, Router router, ServerLimits limits) {
        this.security = security;
        this.router = router;
        this.limits = limits;
    }

    /** Passes an allowed request to {@link Router#answer}, and refuses others. {@code reply} may run on any thread. */
    void answer(HttpRequest head, Channel channel, Consumer<EncodedResponse> reply) {
        ByteBufAllocator alloc = channel.alloc();
        security.refresh();
        Credentials credentials;
        try {
            String authorization = head.headers().get(HttpHeaderNames.AUTHORIZATION, "");
            credentials = new Credentials(Request.of(head).path(), authorization);
        } catch (IllegalArgumentException _) {
            router.answer(head, channel, reply); // the router reports the error
            return;
        }
        Consumer<Decision> answerOrRefuse = decision -> {
            Response refusal = decision.refusal();
            if (refusal == null) {
                router.answer(head, channel, reply);
            } else {
                reply.accept(EncodedResponse.ofLine(refusal, alloc));
            }
        };
        if (router.isHidden(credentials.path(), channel)) {
            answerOrRefuse.accept(NOT_LOOPBACK);
            return;
        }
        Client client = router.client(channel, credentials.path());
        boolean isPublic = router.isPublic(credentials.path());
        if (!isPublic && !security.allowsRequest(client.isScrape())) {
            answerOrRefuse.accept(RATE_LIMITED);
            return;
        }
        Authenticator authenticator = isPublic ? null : security.authenticator();
        if (authenticator == null) {
            answerOrRefuse.accept(Decision.GRANTED);
            return;
        }
        Decision cached = authenticator.cached(credentials);
        if (cached != null) {
            answerOrRefuse.accept(cached);
            return;
        }
        queueCheck(client, authenticator, credentials, answerOrRefuse);
    }

    /** Queues a slow check of the credentials. Refuses it at once if the client has too many pending checks. */
    private void queueCheck(
            Client client, Authenticator authenticator, Credentials credentials, Consumer<Decision> answerOrRefuse) {
        Check check = new Check(client, () -> decide(authenticator, credentials), decision -> {
            pendingChecks.computeIfPresent(client, (_, count) -> count > 1 ? count - 1 : null);
            answerOrRefuse.accept(decision);
        });
        if (pendingChecks.merge(client, 1, Integer::sum) > MAX_PENDING_PER_CLIENT) {
            check.refuse();
        } else {
            int queue = authenticator.queue(credentials);
            workersByQueue
                    .computeIfAbsent(queue, _ -> new Worker<>("http-authorizer", limits, Check::run))
                    .add(check);
        }
    }

    private static Decision decide(Authenticator authenticator, Credentials credentials) {
        try {
            return authenticator.decide(credentials);
        } catch (Throwable e) { // the client must get a response in any case
            LOG.warn("Cannot check whether a request is allowed.", e);
            return new Decision(
                    Response.text(500, "Cannot check whether this request is allowed. See the agent's log."));
        }
    }

    void close() {
        workersByQueue.values().forEach(Worker::close);
    }
}
