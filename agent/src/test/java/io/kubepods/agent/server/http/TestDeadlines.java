package io.kubepods.agent.server.http;

import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.Promise;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Timeouts that expire when the test says so. */
final class TestDeadlines implements ServerLimits.Deadlines {
    private record Deadline(EventExecutor loop, Promise<Void> promise, Runnable end) {}

    private final List<Deadline> deadlines = new CopyOnWriteArrayList<>();

    @Override
    public Future<?> end(EventExecutor loop, Duration limit, Runnable end) {
        Promise<Void> promise = loop.newPromise();
        deadlines.add(new Deadline(loop, promise, end));
        return promise;
    }

    /** Lets all deadlines expire after the current task of the server's loop. Needs an open connection. */
    void pass() {
        deadlines.getFirst().loop().execute(() -> {
            for (Deadline deadline : deadlines) {
                if (deadline.promise().trySuccess(null)) {
                    deadline.end().run();
                }
            }
        });
    }
}
