package io.kubepods.plugin;

import static io.kubepods.agent.kubernetes.kube.FaultyApiServer.TLS;
import static io.kubepods.agent.kubernetes.kube.KubernetesJson.text;
import static io.kubepods.agent.kubernetes.kube.KubernetesJson.texts;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.Repository;
import io.kubepods.agent.kubernetes.kube.FaultyApiServer;
import io.kubepods.agent.kubernetes.kube.TestProxy;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** Gives the same files, flags and server faults to a real kubectl and to the plugin. kubectl-cases.yaml has the table. */
class KubectlLiveTest {
    private static final Pattern PLACEHOLDER = Pattern.compile("\\$([A-Z][A-Z0-9_]*)");
    private static final JsonNode TABLE =
            YAMLMapper.shared().readTree(Path.of("src/test/resources/kubectl-cases.yaml"));
    private static final String PADDING = "x".repeat(4 << 20);
    private static Path kubectl = Path.of("");

    @TempDir
    private Path home;

    private final Map<String, String> values = new HashMap<>();

    @BeforeAll
    static void install() throws Exception {
        Process check = new ProcessBuilder(
                        Repository.path("deploy/checks/chart").toString(), "--kubectl")
                .redirectError(Redirect.INHERIT)
                .start();
        kubectl = Path.of(new String(check.getInputStream().readAllBytes(), UTF_8).strip());
        assertEquals(0, check.waitFor());
    }

    static Stream<Named<JsonNode>> cases() {
        String only = System.getProperty("kubectl.only", ".*");
        return TABLE.path("cases")
                .propertyStream()
                .filter(row -> row.getKey().matches(only))
                .map(row -> Named.of(row.getKey(), row.getValue()));
    }

    private record Run(int code, String output) {}

    private interface Client {
        Run run(List<String> flags, Map<String, String> environment) throws IOException, InterruptedException;
    }

    /** @param seen what the server, the proxy and the login program have seen */
    private record Outcome(String seen, String output) {}

    @ParameterizedTest(name = "{0}")
    @MethodSource("cases")
    void bothAgree(JsonNode row) throws Exception {
        try (FaultyApiServer server = new FaultyApiServer();
                TestProxy proxy = new TestProxy(server.port(), text(row, "proxy-login"))) {
            TABLE.path("values")
                    .properties()
                    .forEach(each -> values.put(each.getKey(), each.getValue().asString()));
            values.put("PORT", Integer.toString(server.port()));
            values.put("PROXY", "127.0.0.1:" + proxy.port());
            values.put("HOME", home.toString());
            values.put("TLS", TLS.toString());
            values.put("CA_DATA", Base64.getEncoder().encodeToString(Files.readAllBytes(TLS.resolve("authority.crt"))));
            values.put("CA_PEM", Files.readString(TLS.resolve("authority.crt")));
            Outcome expected = outcome(row, server, proxy, KubectlLiveTest::kubectl);
            Outcome actual = outcome(row, server, proxy, KubectlLiveTest::plugin);
            String both = row + "\nkubectl: " + expected + "\nplugin: " + actual;
            assertTrue(has(expected.seen(), text(row, "expect")), both);
            if (row.has("exception")) {
                assertNotEquals(expected.seen(), actual.seen(), both);
                assertTrue(has(actual.seen(), text(row, "plugin")), both);
            } else {
                assertEquals(expected.seen(), actual.seen(), both);
            }
            assertTrue(has(actual.output(), text(row, "says")), both);
        }
    }

    private boolean has(String text, String pattern) {
        return Pattern.compile(expand(pattern)).matcher(text).find();
    }

    private String expand(String text) {
        return PLACEHOLDER
                .matcher(text)
                .replaceAll(found -> Matcher.quoteReplacement(
                        values.containsKey(found.group(1))
                                ? expand(values.getOrDefault(found.group(1), ""))
                                : found.group()));
    }

    private Outcome outcome(JsonNode row, FaultyApiServer server, TestProxy proxy, Client client)
            throws IOException, InterruptedException {
        write(row);
        server.reset(texts(row, "faults").stream()
                .flatMap(fault -> Collections.nCopies(row.path("times").asInt(1), expand(fault)).stream())
                .toList());
        proxy.requests().clear();
        // Without a server, kubectl would try localhost:8080, which is not this test's.
        Map<String, String> environment = new HashMap<>(Map.of(
                "HOME", home.toString(),
                "PATH", home + "/bin:" + kubectl.getParent(),
                "KUBERNETES_MASTER", "http://127.0.0.1:" + server.port() + "/default"));
        row.path("env")
                .properties()
                .forEach(each ->
                        environment.put(each.getKey(), expand(each.getValue().asString())));
        Run run = client.run(
                row.has("flags") ? List.of(expand(text(row, "flags")).split(" ", -1)) : List.of(), environment);
        String seen = run.code() == 0 ? "lists " + server.listed() : "fails";
        if (run.code() == 0 && !proxy.requests().isEmpty()) {
            seen += " through " + proxy.requests().getFirst();
        }
        return new Outcome(
                seen + (Files.deleteIfExists(home.resolve("ran")) ? ", ran the program" : ", ran nothing"),
                run.output());
    }

    private void write(JsonNode row) throws IOException {
        for (String part : List.of("cluster", "user", "context")) {
            values.put(
                    "ROW_" + part.toUpperCase(Locale.ROOT),
                    row.path(part).asString(text(TABLE.path("defaults"), part)));
        }
        Map<String, String> files = new HashMap<>();
        Stream.of(TABLE.at("/defaults/files"), row.path("files"))
                .flatMap(JsonNode::propertyStream)
                .forEach(file -> files.put(file.getKey(), expand(file.getValue().asString(""))));
        for (Map.Entry<String, String> file : files.entrySet()) {
            Path path = home.resolve(file.getKey());
            Files.createDirectories(path.getParent());
            String content = file.getValue();
            Charset charset = UTF_8;
            if (file.getKey().startsWith(".kube/")) {
                content = content.replace("$PADDING", PADDING)
                        .replace("\n", row.path("line-end").asString("\n"));
                charset = Charset.forName(row.path("charset").asString("UTF-8"));
            }
            if (!content.equals("MISSING")) {
                Files.writeString(path, content, charset);
                assertTrue(path.toFile().setExecutable(true));
            }
        }
    }

    private static Run kubectl(List<String> flags, Map<String, String> environment)
            throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(kubectl.toString(), "get", "pods");
        builder.command().addAll(flags);
        builder.environment().clear();
        builder.environment().putAll(environment);
        Process process = builder.redirectInput(new File("/dev/null"))
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        return new Run(process.waitFor(), output);
    }

    private static Run plugin(List<String> flags, Map<String, String> environment) {
        List<String> arguments = new ArrayList<>(List.of("top"));
        arguments.addAll(flags);
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(output, true, UTF_8);
        return new Run(Plugin.run(arguments, environment, out, out, false), output.toString(UTF_8));
    }
}
