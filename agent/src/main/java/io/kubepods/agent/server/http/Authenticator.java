package io.kubepods.agent.server.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/** Decides whether a client may get a path. */
public interface Authenticator {
    /**
     * The path and the credentials of a request.
     *
     * @param path percent-decoded
     * @param authorization the header Authorization; "" without one
     */
    record Credentials(String path, String authorization) {
        /** Returns the header's text after a scheme such as {@code Basic}; "" if the header has another scheme. */
        public String after(String scheme) {
            return authorization.regionMatches(true, 0, scheme + " ", 0, scheme.length() + 1)
                    ? authorization.substring(scheme.length()).strip()
                    : "";
        }

        /** Returns a SHA-256 hash as a key for caches, so that no password or token stays in memory. */
        public String digest() {
            try {
                byte[] bytes = (path + '\n' + authorization).getBytes(UTF_8);
                return HexFormat.of()
                        .formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
            } catch (NoSuchAlgorithmException e) {
                throw new IllegalStateException("every JDK has SHA-256", e);
            }
        }
    }

    /** The result of a check. {@code refusal} is the error response, or null if the request is allowed. */
    record Decision(@Nullable Response refusal) {
        public static final Decision GRANTED = new Decision(null);
    }

    /** Returns the decision if it needs no slow check; otherwise null. Runs on the event loop and must not block. */
    @Nullable
    Decision cached(Credentials credentials);

    /** Checks the credentials. May block, because each queue has its own thread. */
    Decision decide(Credentials credentials);

    /** Returns the number of the queue for {@link #decide}. Credentials in one queue are checked one after the other. */
    default int queue(Credentials credentials) {
        return 0;
    }
}
