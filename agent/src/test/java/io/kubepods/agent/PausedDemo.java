package io.kubepods.agent;

import io.kubepods.agent.support.Fixtures;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** An agent whose demo stops after the first tick, so that no container starts or ends between two requests. */
public final class PausedDemo implements AutoCloseable {
    private final CompletableFuture<Boolean> closed = new CompletableFuture<>();
    private final Agent agent;

    public PausedDemo() throws IOException {
        CompletableFuture<Boolean> paused = new CompletableFuture<>();
        agent = Agent.start(Fixtures.demoConfig(), () -> {
            paused.complete(true);
            closed.join();
        });
        paused.orTimeout(5, TimeUnit.MINUTES).join();
    }

    public int port() {
        return agent.address().getPort();
    }

    @Override
    public void close() {
        closed.complete(true);
        agent.close();
    }
}
