package io.kubepods.agent.kubernetes.kube;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each invalid kubeconfig file causes a message of one line that names the file. */
class KubeconfigTest {
    private static final String USER = "{name: u, user: {token: t}}";

    @TempDir
    private Path directory;

    private Path write(String text) throws IOException {
        return Files.writeString(directory.resolve("config"), text);
    }

    private Path config(String cluster, String user) throws IOException {
        return KubeconfigFile.write(directory, "\"https://127.0.0.1:1\"" + cluster, user);
    }

    private void assertInvalid(String why, Path path) {
        assertInvalid(why, path, path);
    }

    private void assertInvalid(String why, Path named, Path path) {
        IOException e = assertThrows(IOException.class, () -> new ApiClient(ApiServer.of(path), System::nanoTime));
        String message = String.valueOf(e.getMessage());
        assertEquals(1, message.lines().count(), message);
        assertTrue(message.contains(why), message);
        assertTrue(message.contains(named.toString()), message);
        assertTrue(message.endsWith(".") && !message.endsWith(".."), message);
    }

    @Test
    void invalidFile() throws IOException {
        assertInvalid("Is a directory", directory);
        assertInvalid("no such file", directory.resolve("none"));
        assertInvalid("is empty", write(""));
        assertInvalid("is empty", write("# nothing\n"));
        assertInvalid(
                "it is not UTF-8 text",
                Files.write(directory.resolve("binary"), new byte[] {(byte) 0xff, (byte) 0xff, 0}));
        assertInvalid("Cannot use the kubeconfig", write("contexts: 1\n"));
        assertInvalid("Document nesting depth", write("contexts: " + "[".repeat(100_000) + "\n"));
        assertInvalid("it is larger than 8 MiB. Check that it is the right file.", write("#".repeat((8 << 20) + 1)));
    }

    @Test
    void missingEntries() throws IOException {
        assertInvalid("it does not name the current context", write("kind: Config\n"));
        assertInvalid("it has no context c.", write("kind: Config\ncurrent-context: c\n"));
        String context = "kind: Config\ncurrent-context: c\ncontexts: [{name: c, context: {cluster: a, user: u}}]\n";
        assertInvalid("it has no cluster a.", write(context));
        assertInvalid(
                "it has no user u.",
                write(context + "clusters: [{name: a, cluster: {server: \"https://127.0.0.1:1\"}}]\n"));
    }

    @Test
    void invalidAddress() throws IOException {
        for (String server : new String[] {"not a url", "127.0.0.1:6443", "https://", "ftp://a", "https://[::1"}) {
            String text = Files.readString(config("", USER)).replace("https://127.0.0.1:1", server);
            assertInvalid("the server of cluster a is " + server + ",", write(text));
        }
        String text = Files.readString(config("", USER)).replace("https://127.0.0.1:1", "");
        assertInvalid("the server of cluster a is missing, not an address such as https://", write(text));
    }

    @Test
    void invalidCertificatesAndKeys() throws IOException {
        String garbage = Base64.getEncoder().encodeToString("garbage".getBytes(UTF_8));
        assertInvalid("/nope.crt", config(", certificate-authority: /nope.crt", USER));
        assertInvalid("contains no certificate", config(", certificate-authority-data: " + garbage, USER));
        assertInvalid("no certificate", config(", certificate-authority-data: \"%\"", USER));
        assertInvalid(
                "/nope.crt", config("", "{name: u, user: {client-certificate: /nope.crt, client-key: /nope.key}}"));
        assertInvalid(
                "the client certificate has no client key. Add the key, or remove the certificate.",
                config("", "{name: u, user: {client-certificate-data: %s}}".formatted(garbage)));
        assertInvalid(
                "the client key has no client certificate. Add the certificate, or remove the key.",
                config("", "{name: u, user: {client-key-data: %s}}".formatted(garbage)));
        assertInvalid(
                "the client certificate contains no certificate",
                config(
                        "",
                        "{name: u, user: {client-certificate-data: %s, client-key-data: %s}}"
                                .formatted(garbage, garbage)));
    }

    @Test
    void tokens() throws Exception {
        Path none = directory.resolve("none");
        assertInvalid("cannot read the token file", none, config("", "{name: u, user: {tokenFile: none}}"));
        Path empty = Files.writeString(directory.resolve("token"), "\n");
        assertInvalid("it is empty", empty, config("", "{name: u, user: {tokenFile: token}}"));
        ApiServer server;
        Files.writeString(empty, "one");
        server = ApiServer.of(config("", "{name: u, user: {tokenFile: token}}"));
        assertEquals("Bearer one", server.user().credentials().get().authorization());
        Files.writeString(empty, "two");
        assertEquals("Bearer two", server.user().credentials().get().authorization(), "the file is read again");
        assertEquals(
                "Bearer t",
                ApiServer.of(config("", USER)).user().credentials().get().authorization());
    }

    @Test
    void namesTheLineOfAMistakeInYaml() throws IOException {
        Path path = Files.writeString(directory.resolve("config"), "clusters:\n\t- name: c\n");
        assertInvalid("line 2: found character '\\t(TAB)'", path);
    }

    @Test
    void tokenOfAnAuthProvider() throws Exception {
        String user = "{name: u, user: {auth-provider: {name: oidc, config: {id-token: stored}}}}";
        assertEquals(
                "Bearer stored",
                ApiServer.of(config("", user)).user().credentials().get().authorization());
    }

    @Test
    void unusableProgram() throws IOException {
        String exec = "{name: u, user: {exec: {apiVersion: client.authentication.k8s.io/%s, command: %s}}}";
        assertInvalid("the program no-such-plugin, which", config("", exec.formatted("v1", "no-such-plugin")));
        assertInvalid("the program ./plugin, which", config("", exec.formatted("v1", "./plugin")));
        assertInvalid(
                "PATH. Install it by running make",
                config("", exec.formatted("v1", "no-such-plugin, installHint: \"Install it\\nby running make.\"")));
        assertInvalid(
                "is client.authentication.k8s.io/v1alpha1, not one of", config("", exec.formatted("v1alpha1", "sh")));
        assertInvalid("the apiVersion of exec is missing, not one of", config("", "{name: u, user: {exec: {}}}"));
        assertInvalid("the exec of user u has no command", config("", exec.formatted("v1", "''")));
        assertInvalid("no terminal", config("", exec.formatted("v1", "sh, interactiveMode: Always")));
    }

    @Test
    void unsupportedSettings() throws IOException {
        assertInvalid("the auth-provider of user u", config("", "{name: u, user: {auth-provider: {name: oidc}}}"));
        assertInvalid("need as", config("", "{name: u, user: {token: t, as-groups: [g]}}"));
        assertInvalid("proxy-url", config(", proxy-url: \"socks4://127.0.0.1:1\"", USER));
        assertInvalid("its tls-server-name a b is", config(", tls-server-name: a b", USER));
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void byteOrderMark(String encoding) throws Exception {
        String text = Files.readString(config("", USER)).replace("\n", "\r\n");
        Path path = Files.write(directory.resolve("config"), ("\uFEFF" + text).getBytes(Charset.forName(encoding)));
        assertEquals("https://127.0.0.1:1", ApiServer.of(path).url());
    }

    @ParameterizedTest
    @ValueSource(strings = {"""
        {current-context: c, preferences: {}, extensions: null, contexts: [{name: c, context: {cluster: a, user: u}}],
         clusters: [{name: a, cluster: {server: 'https://127.0.0.1:1'}}], users: [{name: u, user: {token: t, as-groups: null, as-user-extra: null}}]}
        """, """
            {\t"current-context": "c",
            \t"contexts": [{"name": "c", "context": {"cluster": "a", "user": ""}}],
            \t"clusters": [{"name": "a", "cluster": {"server": "https:\\/\\/127.0.0.1:1"}}]}
            """})
    void flowStyleAndJson(String text) throws Exception {
        assertEquals("https://127.0.0.1:1", ApiServer.of(write(text)).url());
    }

    @ParameterizedTest
    @ValueSource(strings = {"12e4567", "-1.5E999", "1e309"})
    void aTextThatLooksLikeAHugeNumberStaysText(String text) throws Exception {
        Path path = config("", "{name: u, user: {token: " + text + "}}");
        write(Files.readString(path).replace("user: u}", "user: u, namespace: " + text + "}"));
        Kubeconfig config = new Kubeconfig(new KubeconfigFiles(List.of(path), ""), KubectlSettings.none());
        assertEquals(text, config.namespace());
        assertEquals(
                "Bearer " + text,
                config.server(Kuberc.NONE).user().credentials().get().authorization());
    }

    @Test
    void serviceAccountWithoutACertificate() throws IOException {
        Files.writeString(directory.resolve("token"), "t");
        IOException e = assertThrows(
                IOException.class,
                () -> new ApiClient(ApiServer.inCluster("127.0.0.1", "1", directory), System::nanoTime));
        assertTrue(String.valueOf(e.getMessage()).contains(directory + "/ca.crt"), e::getMessage);
    }
}
