package io.kubepods.agent.server.http;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;
import org.jspecify.annotations.Nullable;

/**
 * A request that is complete, or was read up to the part that made it invalid.
 *
 * @param head the request line and the headers. The method HEAD is replaced by GET, and sets {@code isHead}
 * @param refusal the error response; null if the request is valid
 */
record IncomingRequest(
        HttpRequest head, boolean isHead, @Nullable Response refusal) {

    /** Returns the error response if the request, up to this part, is invalid or too long; otherwise null. */
    static @Nullable Response refusal(HttpObject part, HttpRequest head, long bodyBytes, ServerLimits limits) {
        Throwable cause = part.decoderResult().cause();
        if (cause instanceof TooLongHttpLineException) {
            return Response.text(414, "The request line is longer than " + limits.lineBytes + " bytes.");
        }
        if (cause instanceof TooLongHttpHeaderException) {
            return Response.text(431, "The headers are longer than " + limits.headBytes + " bytes.");
        }
        if (cause != null) {
            return Response.text(400, "The request is not valid HTTP/1.1.");
        }
        if (bodyBytes > limits.requestBytes || HttpUtil.getContentLength(head, 0L) > limits.requestBytes) {
            return Response.text(413, "The request body is longer than " + limits.requestBytes + " bytes.");
        }
        // Answered at once, because the client waits. It then sends the request without the header, or gets a 405.
        if (head.headers().contains(HttpHeaderNames.EXPECT)) {
            return Response.text(417, "Requests must not have a body.");
        }
        if (head.protocolVersion().equals(HttpVersion.HTTP_1_1)
                && head.headers().getAll(HttpHeaderNames.HOST).size() != 1) {
            return Response.text(400, "The request must have exactly one Host header.");
        }
        return null;
    }
}
