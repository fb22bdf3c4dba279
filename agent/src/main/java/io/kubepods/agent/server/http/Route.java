package io.kubepods.agent.server.http;

/** Answers requests for one path. Routes run one at a time on their own thread, and may block it. */
@FunctionalInterface
public interface Route {
    /** Marks a route that answers at once from memory. It runs on the caller's thread, so it must not block. */
    static Route immediate(Route route) {
        return new Immediate(route, false);
    }

    /** Marks a route as {@link #immediate}, and as open without authorization. It must not reveal anything. */
    static Route probe(Route route) {
        return new Immediate(route, true);
    }

    /** Marks a route that serves metrics. Requests for other routes cannot displace its requests from the queue. */
    static Route scrape(Route route) {
        return new Scrape(route);
    }

    /** Marks a route that only connections from and to 127.0.0.1 or ::1 may use. */
    static Route loopbackOnly(Route route) {
        return new LoopbackOnly(route);
    }

    /**
     * Answers a GET. A HEAD is answered in the same way, without the body.
     *
     * @throws Exception the client gets a 500, and the reason goes to the log
     */
    Response answer(Request request) throws Exception;

    /** A wrapper that passes requests on to a route. The wrapper's type tells the server how to treat that route. */
    interface Marked extends Route {
        Route route();

        @Override
        default Response answer(Request request) throws Exception {
            return route().answer(request);
        }
    }

    record Immediate(Route route, boolean isPublic) implements Marked {}

    record Scrape(Route route) implements Marked {}

    record LoopbackOnly(Route route) implements Marked {}
}
