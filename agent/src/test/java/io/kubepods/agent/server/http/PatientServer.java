package io.kubepods.agent.server.http;

import io.netty.buffer.ByteBufAllocator;
import java.io.IOException;
import java.util.Map;

/** Starts a server with the agent's limits on size, and with timeouts that a test on a busy machine does not reach. */
public final class PatientServer {
    private PatientServer() {}

    /** Listens on a free port of 127.0.0.1. */
    public static HttpServer start(Map<String, Route> routes, ServerSecurity security) throws IOException {
        ServerLimits limits = new ServerLimits();
        limits.receive = RunningServer.LONG;
        limits.write = RunningServer.LONG;
        return new HttpServer(new ListenAddress("127.0.0.1", 0), routes, security, limits, ByteBufAllocator.DEFAULT);
    }
}
