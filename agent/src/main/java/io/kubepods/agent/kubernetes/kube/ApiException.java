package io.kubepods.agent.kubernetes.kube;

import java.io.IOException;
import java.io.Serial;
import java.time.Duration;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** A failed request to the API server or the kubelet. The message is one line without a final period. */
public final class ApiException extends IOException {
    /** Kinds of problems with the API server. The name in lower case is the value of the metric's label {@code reason}. */
    public enum Reason {
        /** The connection failed or broke. */
        CONNECTION,
        /** A response did not end in time, or a watch sent nothing for too long. */
        SILENCE,
        /** A watch ended without an error, but much too soon. */
        SHORT_WATCH,
        /** The agent has no token or certificate to send, because a file or program does not provide it. No request was sent. */
        TOKEN,
        UNAUTHORIZED,
        FORBIDDEN,
        /** 410: the server no longer has the changes since the last watch. Normal after a long interruption. */
        EXPIRED,
        THROTTLED,
        SERVER,
        OTHER,
        /** A response that is incomplete or not the expected JSON. */
        MALFORMED,
        /** A pod without uid, namespace or name. */
        NAMELESS_POD,
        /** The Node object could not be read. */
        NODE,
        /** The kubelet's configuration could not be read. */
        KUBELET_CONFIG,
        /** The kubelet's summary, which has the disk space, could not be read. */
        KUBELET_STATS;

        /** Returns the reason for the status of an HTTP response, or for the code of a Status object. */
        static Reason ofStatus(int status) {
            return switch (status) {
                case 401 -> UNAUTHORIZED;
                case 403 -> FORBIDDEN;
                case 410 -> EXPIRED;
                case 429 -> THROTTLED;
                default -> status >= 500 ? SERVER : OTHER;
            };
        }

        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    @Serial
    private static final long serialVersionUID = 1;

    private static final int MAX_MESSAGE_LENGTH = 500;

    private final Reason reason;
    private final int status;
    private final Duration retryAfter;
    private final boolean hasRetryAfter;

    public ApiException(Reason reason, String message, @Nullable Throwable cause) {
        this(reason, message, cause, Duration.ZERO);
    }

    ApiException(Reason reason, String message, @Nullable Throwable cause, Duration retryAfter) {
        super(message, cause);
        this.reason = reason;
        status = 0;
        hasRetryAfter = false;
        this.retryAfter = retryAfter;
    }

    /** Creates an exception for an error response. {@code message} is what the server says, and may be "". */
    public ApiException(int status, String message, Duration retryAfter) {
        this(status, message, retryAfter, !retryAfter.isZero());
    }

    ApiException(int status, String message, Duration retryAfter, boolean hasRetryAfter) {
        super((status + " " + ErrorMessages.oneLine(message, MAX_MESSAGE_LENGTH)).strip());
        this.reason = Reason.ofStatus(status);
        this.status = status;
        this.hasRetryAfter = hasRetryAfter;
        this.retryAfter = retryAfter;
    }

    public Reason reason() {
        return reason;
    }

    /** The HTTP status; 0 if there was no error response. */
    public int status() {
        return status;
    }

    /** True if the response has the header Retry-After, which may be 0. */
    boolean hasRetryAfter() {
        return hasRetryAfter;
    }

    /** How long to wait, such as the Retry-After header of the response; zero if it is not known. */
    public Duration retryAfter() {
        return retryAfter;
    }
}
