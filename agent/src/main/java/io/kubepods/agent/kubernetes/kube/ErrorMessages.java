package io.kubepods.agent.kubernetes.kube;

import io.kubepods.agent.text.SafeText;
import java.io.EOFException;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.net.http.HttpConnectTimeoutException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.UnresolvedAddressException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Describes an exception in one short line without a final period. Libraries wrap exceptions in each other, and the most
 * common ones have no message.
 */
public final class ErrorMessages {
    private static final int MAX_LENGTH = 300;

    /** Exceptions whose own messages are missing or unclear. */
    private static final Map<Class<? extends Throwable>, String> KNOWN = Map.of(
            UnresolvedAddressException.class, "the host name cannot be resolved",
            UnknownHostException.class, "the host name cannot be resolved",
            HttpConnectTimeoutException.class, "connection timed out",
            ConnectException.class, "connection refused",
            ClosedChannelException.class, "the connection was closed",
            EOFException.class, "the connection was closed",
            NoSuchFileException.class, "no such file",
            AccessDeniedException.class, "permission denied",
            CharacterCodingException.class, "it is not UTF-8 text",
            StackOverflowError.class, "it is nested too deeply");

    private ErrorMessages() {}

    public static String of(Throwable e) {
        String known = e instanceof ApiException ? e.getMessage() : knownMessage(e);
        return known == null ? firstMessage(e) : known;
    }

    /** Returns a text as one line, cut to this length, so that a message can quote it. */
    public static String oneLine(String text, int maxLength) {
        return SafeText.joined(text, maxLength);
    }

    /** Returns the message for the innermost known exception, which is the most precise; null if none is known. */
    private static @Nullable String knownMessage(Throwable e) {
        Throwable cause = e.getCause();
        String inner = cause == null ? null : knownMessage(cause);
        // A refused connection is a ConnectException without a message, caused by a ClosedChannelException.
        boolean isRefused = e instanceof ConnectException && cause instanceof ClosedChannelException;
        return inner == null || isRefused || e instanceof HttpConnectTimeoutException ? messageForType(e) : inner;
    }

    private static @Nullable String messageForType(Throwable e) {
        if (e instanceof ConnectException && e.getMessage() != null) {
            return e.getMessage();
        }
        return KNOWN.entrySet().stream()
                .filter(known -> known.getKey().isInstance(e))
                .map(Map.Entry::getValue)
                .findFirst()
                .orElse(null);
    }

    /** The first line of the outermost message that is more than the cause's name. */
    private static String firstMessage(Throwable e) {
        for (Throwable at = e; at != null; at = at.getCause()) {
            String message = at.getMessage();
            Throwable cause = at.getCause();
            if (message != null && !message.isBlank() && (cause == null || !message.contains(cause.toString()))) {
                String line = oneLine(message.strip().lines().findFirst().orElse(""), MAX_LENGTH);
                return line.endsWith(".") ? line.substring(0, line.length() - 1) : line;
            }
        }
        return e.getClass().getSimpleName();
    }
}
