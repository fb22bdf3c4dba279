package io.kubepods.agent.server.http;

import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.Future;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** The limits of the server. Tests change them before the start. */
final class ServerLimits {
    int connections = 512; // open at the same time
    int queued = 100; // scrapes that wait for a thread, and as many other requests; most connections stay free
    int lineBytes = 4_096; // the request line
    int headBytes = 16_384; // all headers of a request
    int requestBytes = 16_384; // a request's body, which is read only to find the next request
    int responseBytes = 1 << 30; // a response's body before compression; 900 pods need a tenth
    int underWayBytes = 32 << 20; // all responses that are being sent, compressed; a single one may be longer
    Duration idle = Duration.ofMinutes(5); // without a request in progress
    Duration receive = Duration.ofSeconds(10); // from the first to the last byte of a request
    Duration write = Duration.ofSeconds(30); // for the client to receive a response
    Duration linger = Duration.ofSeconds(2); // for the client to notice that the connection ends, see Connection
    Duration grace = Duration.ofSeconds(10); // for running responses when the server closes
    LongSupplier nanos = System::nanoTime;
    Deadlines deadlines = (loop, limit, end) -> loop.schedule(end, limit.toMillis(), TimeUnit.MILLISECONDS);

    /** Closes a connection when a limit has passed. */
    interface Deadlines {
        /** Schedules {@code end} to run after the limit. Cancel the result if the connection meets the deadline. */
        Future<?> end(EventExecutor loop, Duration limit, Runnable end);
    }
}
