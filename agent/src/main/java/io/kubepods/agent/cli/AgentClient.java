package io.kubepods.agent.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kubepods.agent.http.ListenAddress;
import io.kubepods.agent.view.ReportJson;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;

/** Gets reports from the agent on this machine. */
final class AgentClient {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** A response of an agent has one of these fields. */
    record Envelope(@Nullable String error, @Nullable Object containers) {}

    private AgentClient() {}

    /**
     * Returns the report at this path. The agent's error message becomes that of the exception.
     *
     * @param instead what to do if the agent uses TLS or requires authentication
     */
    static <T extends Record> T ask(String listenAddress, String path, Class<T> type, String instead)
            throws IOException, InterruptedException {
        ListenAddress address = ListenAddress.parse(listenAddress);
        ListenAddress here = address.host().isEmpty() ? new ListenAddress("localhost", address.port()) : address;
        URI uri = URI.create("http://" + here + path);
        HttpClient client = HttpClient.newBuilder().connectTimeout(TIMEOUT).build();
        HttpResponse<String> response;
        try {
            response = client.send(HttpRequest.newBuilder(uri).timeout(TIMEOUT).build(), BodyHandlers.ofString(UTF_8));
        } catch (IOException e) {
            throw new IOException(
                    "No agent answers on " + here
                            + ". Check that it runs on this machine, and that --web.listen-address is the same as the"
                            + " agent's. Does the agent serve TLS? " + instead,
                    e);
        }
        if (response.statusCode() == 401 || response.statusCode() == 403) {
            throw new IOException("The agent on " + here + " requires authentication. " + instead);
        }
        try {
            Envelope envelope = ReportJson.read(response.body(), Envelope.class);
            if (envelope != null && envelope.error() != null) {
                throw new IOException(envelope.error());
            }
            if (envelope != null && envelope.containers() != null) {
                return ReportJson.read(response.body(), type);
            }
        } catch (JacksonException e) {
            // another server
        }
        throw new IOException("The server on " + here
                + " is not a kubepods-exporter of this version. Set --web.listen-address to the agent's"
                + " address.");
    }
}
