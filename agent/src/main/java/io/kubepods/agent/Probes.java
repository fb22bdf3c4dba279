package io.kubepods.agent;

import io.kubepods.agent.server.http.Response;
import java.time.Duration;

/** Answers the kubelet's liveness and readiness probes. */
record Probes(TickLoop loop, Sources sources) {
    /** The time without a new tick after which the agent counts as hung, unless ten intervals are longer. */
    private static final Duration MAX_TICK_AGE = Duration.ofMinutes(2);

    Response healthz() {
        return loop.isAlive(MAX_TICK_AGE)
                ? Response.text(200, "ok")
                : Response.text(503, "The node's files have not been read for two minutes. See the agent's log.");
    }

    Response readyz() {
        if (!loop.hasTicked()) {
            return Response.text(503, "The node's files have not been read yet.");
        }
        return sources.isDoneWaitingForNames()
                ? Response.text(200, "ok")
                : Response.text(503, "Waiting for pod names from the API server.");
    }
}
