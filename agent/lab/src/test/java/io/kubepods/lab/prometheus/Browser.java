package io.kubepods.lab.prometheus;

import io.kubepods.agent.kubernetes.kube.Wait;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.WebSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

/** A headless Chromium with one page, driven by its DevTools protocol. */
final class Browser implements AutoCloseable {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Pattern LISTENING = Pattern.compile("DevTools listening on ws://(127\\.0\\.0\\.1:\\d+)/.*");

    private final Process process;
    private final WebSocket socket;
    private final AtomicInteger number = new AtomicInteger();
    private final ConcurrentHashMap<Integer, CompletableFuture<JsonNode>> answers = new ConcurrentHashMap<>();
    private final List<String> complaints = new CopyOnWriteArrayList<>();

    /** @param profile the browser's own directory, which may be missing */
    Browser(Path profile) throws Exception {
        process = new ProcessBuilder(
                        "chromium",
                        "--headless",
                        "--no-sandbox",
                        "--disable-gpu",
                        "--disable-quic",
                        "--no-first-run",
                        "--disable-background-networking",
                        "--disable-component-update",
                        "--disable-sync",
                        "--no-proxy-server",
                        "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1",
                        "--disable-lcd-text",
                        "--remote-debugging-port=0",
                        "--user-data-dir=" + profile,
                        "about:blank")
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        String address = address();
        HttpClient client = HttpClient.newHttpClient();
        String pages = client.send(
                        HttpRequest.newBuilder(URI.create("http://" + address + "/json/list"))
                                .build(),
                        BodyHandlers.ofString())
                .body();
        String page = "";
        for (JsonNode each : JSON.readTree(pages)) {
            page = each.path("type").asString("").equals("page")
                    ? each.path("webSocketDebuggerUrl").asString("")
                    : page;
        }
        socket = client.newWebSocketBuilder()
                .buildAsync(URI.create(page), new Listener())
                .get();
        for (String domain : List.of("Page", "Runtime", "Log")) {
            call(domain + ".enable", JSON.createObjectNode());
        }
    }

    private String address() throws IOException {
        BufferedReader errors =
                new BufferedReader(new InputStreamReader(process.getErrorStream(), StandardCharsets.UTF_8));
        String line;
        while ((line = errors.readLine()) != null) {
            Matcher matcher = LISTENING.matcher(line);
            if (matcher.matches()) {
                Thread drain = new Thread(() -> errors.lines().forEach(_ -> {}), "chromium-log");
                drain.setDaemon(true);
                drain.start();
                return matcher.group(1);
            }
        }
        throw new IOException("Chromium ended without listening.");
    }

    private final class Listener implements WebSocket.Listener {
        private final StringBuilder text = new StringBuilder();

        @Override
        public CompletionStage<?> onText(WebSocket from, CharSequence data, boolean isLast) {
            text.append(data);
            if (isLast) {
                take(JSON.readTree(text.toString()));
                text.setLength(0);
            }
            from.request(1);
            return CompletableFuture.completedStage(null);
        }
    }

    private void take(JsonNode message) {
        CompletableFuture<JsonNode> waiting = answers.remove(message.path("id").asInt(-1));
        if (waiting != null) {
            waiting.complete(message);
        }
        String method = message.path("method").asString("");
        JsonNode parameters = message.path("params");
        boolean isComplaint = method.equals("Runtime.exceptionThrown")
                || (method.equals("Log.entryAdded")
                        && !parameters.path("entry").path("level").asString("").equals("info"))
                || (method.equals("Runtime.consoleAPICalled")
                        && List.of("error", "warning")
                                .contains(parameters.path("type").asString("")));
        if (isComplaint) {
            complaints.add(message.toString());
        }
    }

    private JsonNode call(String method, ObjectNode parameters) throws Exception {
        int id = number.incrementAndGet();
        CompletableFuture<JsonNode> answer = new CompletableFuture<>();
        answers.put(id, answer);
        ObjectNode message = JSON.createObjectNode().put("id", id).put("method", method);
        message.set("params", parameters);
        socket.sendText(message.toString(), true).get();
        JsonNode said = answer.get();
        if (said.has("error")) {
            throw new IOException(method + ": " + said);
        }
        return said.path("result");
    }

    void open(String url) throws Exception {
        call("Page.navigate", JSON.createObjectNode().put("url", url));
        until("document.readyState == 'complete' && location.href != 'about:blank'");
    }

    /** Evaluates a JavaScript expression and returns the result as text. */
    String evaluate(String expression) throws Exception {
        JsonNode result = call(
                "Runtime.evaluate",
                JSON.createObjectNode()
                        .put("expression", "String(" + expression + ")")
                        .put("returnByValue", true));
        if (result.has("exceptionDetails")) {
            throw new IOException(expression + ": " + result.path("exceptionDetails"));
        }
        return result.path("result").path("value").asString("");
    }

    /** Waits until a JavaScript expression is true. */
    void until(String expression) throws Exception {
        Wait.until(expression, () -> evaluate(expression).equals("true"));
    }

    /** Messages of the console: errors, warnings, and violations of the page's security policy. */
    List<String> complaints() {
        return complaints;
    }

    void show(int width, int height, boolean isDark) throws Exception {
        call(
                "Emulation.setDeviceMetricsOverride",
                JSON.createObjectNode()
                        .put("width", width)
                        .put("height", height)
                        .put("deviceScaleFactor", 1)
                        .put("mobile", width < 700));
        ObjectNode media = JSON.createObjectNode();
        media.putArray("features")
                .addObject()
                .put("name", "prefers-color-scheme")
                .put("value", isDark ? "dark" : "light");
        call("Emulation.setEmulatedMedia", media);
    }

    /** {@link #evaluate} works without the page's own scripts too. */
    void allowScripts(boolean areAllowed) throws Exception {
        call("Emulation.setScriptExecutionDisabled", JSON.createObjectNode().put("value", !areAllowed));
    }

    /** Only a real click lets a page write to the clipboard. */
    void clickWithMouse(String selector) throws Exception {
        String element = "document.querySelector('" + selector + "')";
        evaluate(element + ".scrollIntoView()");
        JsonNode box = JSON.readTree(evaluate("JSON.stringify(" + element + ".getBoundingClientRect())"));
        for (String type : List.of("mousePressed", "mouseReleased")) {
            call(
                    "Input.dispatchMouseEvent",
                    JSON.createObjectNode()
                            .put("type", type)
                            .put("button", "left")
                            .put("clickCount", 1)
                            .put("x", box.path("x").asDouble() + 2)
                            .put("y", box.path("y").asDouble() + 2));
        }
    }

    /** Pastes the clipboard into the element that has the focus. */
    void paste() throws Exception {
        ObjectNode key = JSON.createObjectNode().put("type", "keyDown");
        key.putArray("commands").add("paste");
        call("Input.dispatchKeyEvent", key);
    }

    void screenshot(Path to) throws Exception {
        JsonNode shot = call("Page.captureScreenshot", JSON.createObjectNode().put("format", "png"));
        Files.write(to, Base64.getDecoder().decode(shot.path("data").asString("")));
    }

    @Override
    public void close() {
        socket.abort();
        // Wait for all processes, because they write to the profile, which the test deletes next.
        List<ProcessHandle> all = Stream.concat(process.descendants(), Stream.of(process.toHandle()))
                .toList();
        all.forEach(ProcessHandle::destroyForcibly);
        all.forEach(each -> each.onExit().join());
    }
}
