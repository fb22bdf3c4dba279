package io.kubepods.agent.server.http;

import io.netty.handler.ssl.SslContext;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** TLS, authorization and additional headers of the server. They may change at any time, so the server asks again on its loop. */
public interface ServerSecurity {
    /** No TLS, no authorization. */
    ServerSecurity NONE = new ServerSecurity() {};

    /** Reloads changed files. Called before a connection is accepted and before a request is answered. */
    default void refresh() {}

    /** Returns TLS for new connections; null for none. Connections with an older context end after their response. */
    default @Nullable SslContext tls() {
        return null;
    }

    /** Headers of every response. */
    default Map<String, String> headers() {
        return Map.of();
    }

    /** Counts a request, and returns false if it exceeds the rate limit. Scrapes are counted apart from the others. */
    default boolean allowsRequest(boolean isScrape) {
        return true;
    }

    /** Returns the authenticator; null if no authorization is needed. */
    default @Nullable Authenticator authenticator() {
        return null;
    }
}
