package io.kubepods.agent.kubernetes.kube;

import io.fabric8.kubernetes.api.model.Status;
import io.fabric8.kubernetes.api.model.StatusDetails;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.RequestConfig;
import io.fabric8.kubernetes.client.RequestConfigBuilder;
import io.fabric8.kubernetes.client.ResourceNotFoundException;
import io.kubepods.agent.kubernetes.kube.ApiException.Reason;
import io.kubepods.agent.kubernetes.kube.Credentials.Login;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import tools.jackson.core.JacksonException;

/**
 * One call of fabric8's typed API. It turns fabric8's exceptions into an {@link ApiException}.
 *
 * @param rule the ClusterRole's rule that allows the call, for the message of a 403
 * @param timeout for the start of the response, and again for its body
 */
record TypedCall(Connection connection, String rule, Duration timeout) {
    <T> T send(Login login, Function<KubernetesClient, @Nullable T> call) throws ApiException, InterruptedException {
        KubernetesClient client = connection.clientFor(login);
        RequestConfig settings = new RequestConfigBuilder(
                        client.getConfiguration().getRequestConfig())
                .withRequestTimeout((int) timeout.toMillis())
                .build();
        try {
            T result = call.apply(client.newClient(settings).adapt(KubernetesClient.class));
            if (result == null) {
                throw new ApiException(Reason.MALFORMED, "the response is empty", null);
            }
            return result;
        } catch (KubernetesClientException | ResourceNotFoundException | UncheckedIOException e) {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            throw toApiException(e);
        }
    }

    private ApiException toApiException(RuntimeException e) {
        Throwable cause = e instanceof ResourceNotFoundException ? e.getCause() : e; // require() wraps every failure
        while (cause instanceof KubernetesClientException wrapper) {
            if (wrapper.getStatus() != null) {
                return refused(wrapper.getCode(), wrapper.getStatus());
            }
            cause = cause.getCause();
        }
        // The parsers' messages would quote the response.
        if (cause instanceof JacksonException
                || cause instanceof YamlEngineException
                || cause instanceof IllegalArgumentException) {
            return new ApiException(
                    Reason.MALFORMED,
                    "the response is not the expected JSON object (is this the API server, or a proxy or login page?)",
                    e);
        }
        return connection.failed(cause == null ? e : cause, timeout);
    }

    private ApiException refused(int code, Status status) {
        StatusDetails details = status.getDetails();
        String retryAfter = details == null ? "" : Objects.toString(details.getRetryAfterSeconds(), "");
        return ErrorResponses.toException(code, Objects.toString(status.getMessage(), ""), rule, retryAfter);
    }
}
