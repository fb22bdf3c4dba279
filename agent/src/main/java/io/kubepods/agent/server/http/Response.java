package io.kubepods.agent.server.http;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;

/**
 * A route's response. The server adds the length, the date, the compression and common headers.
 *
 * @param body writes the body, at most once, on the routes' thread
 */
public record Response(int status, String contentType, Map<String, String> headers, Body body) {

    @FunctionalInterface
    public interface Body {
        /** Writes the whole body. It goes to memory, so a client that disconnects causes no exception here. */
        void writeTo(OutputStream out) throws IOException;
    }

    public Response {
        headers = Map.copyOf(headers);
    }

    /** Returns a response with the status 200. */
    public static Response of(String contentType, Body body) {
        return new Response(200, contentType, Map.of(), body);
    }

    /** Returns a response with one line of plain text. Pass the line without its line end. */
    public static Response text(int status, String line) {
        byte[] bytes = (line + '\n').getBytes(StandardCharsets.UTF_8);
        return new Response(status, "text/plain; charset=utf-8", Map.of(), out -> out.write(bytes));
    }

    /** Returns a copy with one more header. */
    public Response with(String name, String value) {
        Map<String, String> more = new HashMap<>(headers);
        more.put(name, value);
        return new Response(status, contentType, more, body);
    }
}
