package io.kubepods.agent.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kubepods.agent.http.ListenAddress;
import io.kubepods.agent.json.Json;
import io.kubepods.agent.view.ExplainApi;
import io.kubepods.agent.view.ExplainText;
import io.kubepods.node.NodeModel;
import io.kubepods.sampler.NodeSampler;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/** The {@code explain} command: shows one pod, from the running agent or directly from the files. */
final class Explain {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    /** What to do if the agent does not answer. */
    static final String READ_FILES_INSTEAD =
            "Pass the agent's own --web.config.file or --web.kubernetes-auth flag, or --pods.file, to read the files"
                    + " directly instead.";

    private static final long RECHECK_MILLIS = 1_100;

    enum Output {
        TEXT,
        JSON
    }

    private Explain() {}

    /**
     * Sends a request to the agent. The response is JSON with a member {@code containers} or {@code error}.
     *
     * @param instead what to do if the agent uses TLS or requires authentication
     */
    static JsonNode ask(String listenAddress, String path, String instead) throws IOException, InterruptedException {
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
            JsonNode json = Json.read(response.body());
            if (json.has("containers") || json.has("error")) {
                return json;
            }
        } catch (JacksonException e) {
            // another server
        }
        throw new IOException("The server on " + here
                + " is not a kubepods-exporter of this version. Set --web.listen-address to the agent's"
                + " address.");
    }

    /** Reads the node's files itself, twice if something differs from the spec. */
    static JsonNode byItself(Launcher launcher, Config config, String pod) throws IOException, InterruptedException {
        try (LocalNode node = launcher.open(config);
                NodeSampler sampler = node.sampler()) {
            node.awaitNames();
            settle(sampler);
            return sampler.sample(model -> ExplainApi.explain(model, sampler.ooms(), pod));
        }
    }

    /**
     * If something differs from the spec, waits so that the next read can confirm it: the kubelet does not write all
     * files at once.
     */
    static void settle(NodeSampler sampler) throws InterruptedException {
        if (sampler.sample(NodeModel::isUnsettled)) {
            Thread.sleep(RECHECK_MILLIS);
        }
    }

    /** @param pod the explanation, or an object with the member {@code error} */
    static void print(JsonNode pod, Output output, PrintStream out) throws IOException {
        String error = pod.path("error").asString("");
        if (!error.isEmpty()) {
            throw new IOException(error);
        }
        out.print(output == Output.TEXT ? ExplainText.of(pod) : pod.toPrettyString() + "\n");
        if (out.checkError()) {
            throw new IOException("Cannot write to standard output; the explanation is incomplete.");
        }
    }
}
