package io.kubepods.agent.kubernetes.kube;

import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Turns a response with an error status into an {@link ApiException}. */
final class ErrorResponses {
    /** The header Retry-After, in the form that the API server sends. */
    static final Pattern SECONDS = Pattern.compile("\\d{1,4}");

    private static final int MAX_BODY_BYTES = 10_000;

    private ErrorResponses() {}

    /**
     * Returns the exception for a status. The message of a 403 names the rule that the agent needs.
     *
     * @param rule the ClusterRole's rule that allows the request; "" for none
     * @param retryAfter the header's value; "" if there is none
     */
    static ApiException toException(int status, String message, String rule, String retryAfter) {
        String hint = status == 403 && !rule.isEmpty() ? " (the agent's ClusterRole needs the rule " + rule + ")" : "";
        boolean hasRetryAfter = SECONDS.matcher(retryAfter).matches();
        Duration delay = Duration.ofSeconds(hasRetryAfter ? Long.parseLong(retryAfter) : 0);
        return new ApiException(status, message + hint, delay, hasRetryAfter);
    }

    /** The message of the Status object in the body; "" if the body is incomplete or something else. */
    static String message(InputStream body) {
        try {
            JsonNode json = JsonMapper.shared().readTree(body.readNBytes(MAX_BODY_BYTES));
            // Prometheus, behind the proxy of its Service, has the field error.
            return KubernetesJson.text(json, json.has("message") ? "message" : "error");
        } catch (IOException | JacksonException _) {
            return ""; // the status is known, and matters more
        }
    }
}
