package io.kubepods.agent.support;

import io.kubepods.agent.Agent;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;

/** Asks an agent that the test has started. Headers are names and values in turn. */
public final class LocalHttp {
    private static final HttpClient CLIENT = HttpClient.newHttpClient();

    private LocalHttp() {}

    public static HttpResponse<String> get(Agent agent, String path, String... headers)
            throws IOException, InterruptedException {
        return CLIENT.send(request(agent.address().getPort(), path, headers), BodyHandlers.ofString());
    }

    public static String body(Agent agent, String path, String... headers) throws IOException, InterruptedException {
        return get(agent, path, headers).body();
    }

    public static HttpResponse<byte[]> bytes(int port, String path, String... headers)
            throws IOException, InterruptedException {
        return CLIENT.send(request(port, path, headers), BodyHandlers.ofByteArray());
    }

    private static HttpRequest request(int port, String path, String... headers) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path));
        return (headers.length == 0 ? request : request.headers(headers)).build();
    }
}
