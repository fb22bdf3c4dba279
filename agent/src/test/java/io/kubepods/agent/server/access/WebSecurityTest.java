package io.kubepods.agent.server.access;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.kubepods.agent.server.http.Authenticator;
import io.kubepods.agent.support.CapturedLog;
import io.kubepods.agent.text.PrivateKeysTest;
import io.netty.handler.ssl.SslContext;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Valid and invalid web config files, and when a file is read again. */
class WebSecurityTest {
    private static final String HASH = "$2y$10$X0h1gDsPszWURQaxFh.zoubFi6DXncSjhoQNJgRrnGs7EsimhC7zG";
    private static final String TLS = "tls_server_config:\n  cert_file: server.crt\n  key_file: server.key\n";

    @TempDir
    private Path directory;

    private Path file;
    private long nanos;

    @BeforeEach
    void copyKeys() throws IOException {
        for (String name : new String[] {"server", "server-rsa"}) {
            for (String kind : new String[] {".crt", ".key"}) {
                Files.copy(PrivateKeysTest.TLS.resolve(name + kind), directory.resolve(name + kind));
            }
        }
        Files.copy(PrivateKeysTest.TLS.resolve("authority.crt"), directory.resolve("authority.crt"));
        file = directory.resolve("web.yml");
    }

    private WebSecurity open(String yaml) throws IOException {
        Files.writeString(file, yaml);
        return new WebSecurity(null, file, Runnable::run, () -> nanos);
    }

    @Test
    void readsAllThatTheExporterToolkitHas() throws Exception {
        WebSecurity read = open("""
                tls_server_config:
                  cert_file: server.crt
                  key_file: server.key
                  client_auth_type: RequireAndVerifyClientCert
                  client_ca_file: authority.crt
                  client_allowed_sans: [prometheus.monitoring, "2001:db8::1"]
                  min_version: TLS12
                  max_version: TLS13
                  cipher_suites:
                  - TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256
                  prefer_server_cipher_suites: false
                http_server_config:
                  http2: false
                  headers:
                    X-Frame-Options: deny
                    X-Content-Type-Options: ""
                basic_auth_users:
                  alice: %s
                auth_excluded_paths: [/]
                """.formatted(HASH));

        assertNotNull(read.tls());
        assertEquals(Map.of("X-Frame-Options", "deny"), read.headers());
        Authenticator authenticator = read.authenticator();
        assertNotNull(authenticator);
        assertEquals(Authenticator.Decision.GRANTED, authenticator.cached(new Authenticator.Credentials("/", "")));
        assertNotEquals(
                Authenticator.Decision.GRANTED, authenticator.cached(new Authenticator.Credentials("/metrics", "")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "# nothing", "tls_server_config:", "{}", "basic_auth_users: {}"})
    void asksForNothingWhenItSaysNothing(String yaml) throws Exception {
        WebSecurity read = open(yaml);

        assertNull(read.tls());
        assertNull(read.authenticator());
        assertEquals(Map.of(), read.headers());
    }

    @Test
    void takesCertificatesAndKeysInline() throws Exception {
        String indented = "  cert: |\n"
                + Files.readString(directory.resolve("server.crt")).indent(4) + "  key: |\n"
                + Files.readString(directory.resolve("server.key")).indent(4);

        assertNotNull(open("tls_server_config:\n" + indented).tls());
    }

    @Test
    void replacesAliasesByTheirValues() throws Exception {
        WebSecurity read = open("""
                http_server_config:
                  headers:
                    Content-Security-Policy: &policy default-src 'self'
                    X-XSS-Protection: *policy
                """);

        assertEquals(
                Map.of("Content-Security-Policy", "default-src 'self'", "X-XSS-Protection", "default-src 'self'"),
                read.headers());
    }

    @ParameterizedTest
    @ValueSource(strings = {"true", "True", "yes", "Yes", "on", "ON", "y", "false", "False", "no", "Off", "n"})
    void readsBooleansAsGoDoes(String value) throws Exception {
        assertNotNull(open(TLS + "  prefer_server_cipher_suites: " + value).tls());
    }

    /** Files as PowerShell and old editors save them. openssl writes names in any encoding above a certificate. */
    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16BE", "UTF-16LE"})
    void readsEncodings(String encoding) throws Exception {
        Path certificate = directory.resolve("server.crt");
        String named =
                "subject=O = M\u00fcller\r\n" + Files.readString(certificate).replace("\n", "\r\n");
        Files.writeString(certificate, named, ISO_8859_1);
        Files.writeString(file, "\ufeff# M\u00fcller\r\n" + TLS.replace("\n", "\r\n"), Charset.forName(encoding));

        assertNotNull(new WebSecurity(null, file, Runnable::run, () -> nanos).tls());
    }

    @Test
    void namesAnEncodingThatItCannotRead() throws Exception {
        Path certificate = directory.resolve("server.crt");
        Files.writeString(certificate, Files.readString(certificate), UTF_16);
        String message =
                String.valueOf(assertThrows(IOException.class, () -> open(TLS)).getMessage());
        assertTrue(
                message.endsWith(
                        "it has no certificate, which is ASCII text that begins with -----BEGIN CERTIFICATE-----."),
                message);

        Files.writeString(file, "# M\u00fcller", ISO_8859_1);
        IOException e = assertThrows(IOException.class, () -> new WebSecurity(null, file, Runnable::run, () -> nanos));
        assertTrue(String.valueOf(e.getMessage()).endsWith("it is not UTF-8 text."), e::getMessage);
    }

    @Test
    void keepsItsConfigIfTheFileBecomesTooLarge() throws Exception {
        WebSecurity read = open(TLS);
        SslContext first = read.tls();
        try (CapturedLog log = new CapturedLog(WebSecurity.class)) {
            Files.writeString(file, TLS + "#".repeat(8 << 20));
            oneSecondLater(read);

            assertSame(first, read.tls());
            assertTrue(log.lines().getFirst().contains("it is larger than 8 MiB"), log.lines()::toString);
        }
    }

    static Stream<Arguments> complaints() {
        return Stream.of(
                arguments(
                        "tls_server_config: {}\nnonsense: 1",
                        "line 2, nonsense: unknown key; allowed are auth_excluded_paths, basic_auth_users, http_server_config, rate_limit, tls_server_config"),
                arguments(
                        "\"http_\\n\\e[2J\": 1",
                        "line 1, http_??[2J: unknown key; allowed are auth_excluded_paths, basic_auth_users, http_server_config, rate_limit, tls_server_config"),
                arguments(
                        "a: [",
                        "line 1: invalid YAML: while parsing a flow node, expected the node content, but found '<stream end>'"),
                arguments("a: 1\na: 2", "line 2, a: this key is there twice"),
                arguments(
                        "a: 1\n---\nb: 1",
                        "line 2: invalid YAML: expected a single document in the stream, but found another document"),
                arguments(
                        "a: &a [b]\nc: *a",
                        "line 1: invalid YAML: Number of aliases for non-scalar nodes exceeds the specified max=0"),
                arguments("- a", "line 1: expected keys with values"),
                arguments("basic_auth_users:\n  alice: *x", "line 2: invalid YAML: found undefined alias x"),
                arguments(
                        "rate_limit:\n  burst: 1s", "line 2, rate_limit.burst: expected a whole number, but found 1s"),
                arguments(
                        "rate_limit:\n  interval: 1 s",
                        "line 2, rate_limit.interval: expected a duration such as 1s, but found 1 s"),
                arguments("tls_server_config: yes", "line 1, tls_server_config: expected keys with values"),
                arguments(
                        "tls_server_config:\n  key_file: server.key",
                        "line 1, tls_server_config.cert_file: set cert_file or cert"),
                arguments(
                        "tls_server_config:\n  cert_file: server.crt",
                        "line 1, tls_server_config.key_file: set key_file or key"),
                arguments(
                        "tls_server_config:\n  cert_file: server.crt\n  key_file: none.key",
                        "line 3, tls_server_config.key_file: file DIR/none.key does not exist"),
                arguments(
                        "tls_server_config:\n  cert_file: server.crt\n  key_file: server-rsa.key",
                        "line 3, tls_server_config.key_file: cannot use the private key: it is damaged or belongs to another certificate"),
                arguments(
                        "tls_server_config:\n  cert_file: server.crt\n  key_file: server.crt",
                        "line 3, tls_server_config.key_file: it has no private key, which is ASCII text that begins with -----BEGIN … PRIVATE KEY-----"),
                arguments(
                        "tls_server_config:\n  cert_file: server.key\n  key_file: server.key",
                        "line 2, tls_server_config.cert_file: it has no certificate, which is ASCII text that begins with -----BEGIN CERTIFICATE-----"),
                arguments(
                        "tls_server_config:\n  cert: x\n  cert_file: server.crt\n  key_file: server.key",
                        "line 3, tls_server_config.cert_file: remove either this or cert"),
                arguments(
                        TLS + "  min_version: SSL3",
                        "line 4, tls_server_config.min_version: expected TLS12 or TLS13, but found SSL3"),
                arguments(
                        TLS + "  min_version: TLS13\n  max_version: TLS12",
                        "line 5, tls_server_config.max_version: no version is allowed; supported are TLS12 and TLS13, because older versions are insecure"),
                arguments(
                        TLS + "  max_version: TLS11",
                        "line 4, tls_server_config.max_version: no version is allowed; supported are TLS12 and TLS13, because older versions are insecure"),
                arguments(
                        TLS + "  cipher_suites: [TLS_NONE]",
                        "line 4, tls_server_config.cipher_suites[0]: the JDK has no cipher suite TLS_NONE"),
                arguments(
                        TLS + "  cipher_suites: TLS_NONE", "line 4, tls_server_config.cipher_suites: expected a list"),
                arguments(
                        TLS + "  curve_preferences: [P-256]",
                        "line 4, tls_server_config.curve_preferences[0]: expected CurveP256, CurveP384, CurveP521 or X25519, but found P-256"),
                arguments(
                        TLS + "  prefer_server_cipher_suites: maybe",
                        "line 4, tls_server_config.prefer_server_cipher_suites: expected true or false, but found maybe"),
                arguments(
                        TLS + "  client_auth_type: Always",
                        "line 4, tls_server_config.client_auth_type: expected NoClientCert, RequestClientCert, RequireAnyClientCert, VerifyClientCertIfGiven or RequireAndVerifyClientCert, but found Always"),
                arguments(
                        TLS + "  client_ca_file: authority.crt",
                        "line 4, tls_server_config.client_ca_file: it has no effect with client_auth_type NoClientCert, so set RequireAndVerifyClientCert"),
                arguments(
                        TLS + "  client_allowed_sans: [a]",
                        "line 4, tls_server_config.client_allowed_sans: it needs client_auth_type RequireAndVerifyClientCert"),
                arguments(
                        "http_server_config:\n  http2: 2",
                        "line 2, http_server_config.http2: expected true or false, but found 2"),
                arguments(
                        "http_server_config:\n  headers:\n    Server: me",
                        "line 3, http_server_config.headers.Server: unknown key; allowed are Content-Security-Policy, Strict-Transport-Security, X-Content-Type-Options, X-Frame-Options, X-XSS-Protection"),
                arguments(
                        "http_server_config:\n  headers:\n    X-Frame-Options: allow",
                        "line 3, http_server_config.headers.X-Frame-Options: invalid value for this header: allow"),
                arguments(
                        "basic_auth_users:\n  alice: secret",
                        "line 2, basic_auth_users.alice: it is not a bcrypt hash with a cost of 4 to 20; `htpasswd -nBC 10 \"\" | tr -d ':\\n'` creates one from a password"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"$2$10$", "$2y$03$", "$2y$21$", "$2y$31$", "$2z$10$"})
    void takesNoHashThatIsOfNoUse(String prefix) {
        String hash = prefix + "X0h1gDsPszWURQaxFh.zoubFi6DXncSjhoQNJgRrnGs7EsimhC7zG";
        IOException e = assertThrows(IOException.class, () -> open("basic_auth_users: {alice: " + hash + "}"));

        assertTrue(
                String.valueOf(e.getMessage()).contains("it is not a bcrypt hash with a cost of 4 to 20"),
                e::getMessage);
    }

    @Test
    void whoWasFoundOutNeedNotBeAgainWhenOnlyACertificateChanges() throws Exception {
        String users = "\nbasic_auth_users: {alice: $2y$04$abcdefghijklmnopqrstuu2r9OfJnfCsdneAXAGHnS4UpFFP8WIrW}\n";
        String authorization = "Basic " + Base64.getEncoder().encodeToString("alice:secret".getBytes(UTF_8));
        Authenticator.Credentials credentials = new Authenticator.Credentials("/", authorization);
        WebSecurity read = open(TLS + users);
        SslContext first = read.tls();
        requireNonNull(read.authenticator()).decide(credentials);

        Files.writeString(file, TLS + "  min_version: TLS13" + users);
        oneSecondLater(read);
        assertNotSame(first, read.tls());
        assertNotNull(requireNonNull(read.authenticator()).cached(credentials));

        Files.writeString(file, TLS + users + "auth_excluded_paths: [/open]");
        oneSecondLater(read);
        assertNull(requireNonNull(read.authenticator()).cached(credentials));
    }

    @ParameterizedTest
    @MethodSource("complaints")
    void saysWhatIsWrongAndWhere(String yaml, String complaint) {
        IOException e = assertThrows(IOException.class, () -> open(yaml));

        assertEquals(
                "The web config file FILE, " + complaint + ".",
                String.valueOf(e.getMessage()).replace(file.toString(), "FILE").replace(directory.toString(), "DIR"));
    }

    @Test
    void saysThatThereIsNoFile() {
        IOException e = assertThrows(IOException.class, () -> new WebSecurity(null, file, Runnable::run, () -> nanos));

        assertEquals(
                "Cannot use the web config file of --web.config.file: file " + file + " does not exist.",
                e.getMessage());
    }

    @Test
    void wantsOneWayOfKnowingWhoAsks() throws IOException {
        Files.writeString(file, "basic_auth_users:\n  alice: " + HASH);

        IOException e = assertThrows(IOException.class, () -> WebConfig.read(file, new WatchedFiles(), null, true));

        assertEquals(
                "The web config file " + file
                        + ", line 1, basic_auth_users: users cannot be combined with --web.kubernetes-auth; remove one of them.",
                e.getMessage());
    }

    private void replace(String name, String by) throws IOException {
        Files.copy(directory.resolve(by), directory.resolve("new"));
        Files.move(directory.resolve("new"), directory.resolve(name), StandardCopyOption.REPLACE_EXISTING);
    }

    private void oneSecondLater(WebSecurity read) {
        nanos += TimeUnit.SECONDS.toNanos(1);
        read.refresh();
    }

    @Test
    void readsAgainWhatHasChanged() throws Exception {
        WebSecurity read = open(TLS);
        SslContext first = read.tls();
        oneSecondLater(read);
        assertSame(first, read.tls(), "nothing has changed");

        replace("server.crt", "server-rsa.crt");
        oneSecondLater(read);
        assertSame(first, read.tls(), "half of a change: the key is still the old one");
        assertEquals(1, read.configErrors());
        oneSecondLater(read);
        assertEquals(1, read.configErrors(), "counted once");

        replace("server.key", "server-rsa.key");
        read.refresh();
        assertSame(first, read.tls(), "not looked at more often than once a second");
        oneSecondLater(read);
        assertNotSame(first, read.tls());
        assertEquals(1, read.configErrors());
    }

    private static final String PROTECTED = "basic_auth_users:\n  alice: " + HASH + "\n" + TLS
            + "  client_auth_type: RequireAndVerifyClientCert\n  client_ca_file: authority.crt\n"
            + "  client_allowed_sans:\n  - prometheus.monitoring\n";

    /** The first characters of a file are what a slow writer or a full disk leaves. */
    @Test
    void aFileThatIsCutOffRemovesNoProtection() throws Exception {
        WebSecurity read = open(PROTECTED);
        SslContext first = read.tls();
        Authenticator users = read.authenticator();

        for (int length = PROTECTED.indexOf("  - prometheus"); length >= 0; length--) {
            Files.writeString(file, PROTECTED.substring(0, length));
            oneSecondLater(read);
            assertSame(first, read.tls());
            assertSame(users, read.authenticator());
            assertTrue(read.isConfigRejected());
        }
        Files.writeString(file, PROTECTED);
        oneSecondLater(read);
        assertNotSame(first, read.tls());
        assertFalse(read.isConfigRejected());
    }

    @Test
    void saysHowToRemoveProtection() throws Exception {
        WebSecurity read = open(TLS + "basic_auth_users:\n  alice: " + HASH);
        try (CapturedLog log = new CapturedLog(WebSecurity.class)) {
            Files.writeString(file, "");
            oneSecondLater(read);

            assertEquals(
                    List.of("The web config file " + file + " no longer has basic_auth_users, tls_server_config."
                            + " If you removed them on purpose, restart the agent."
                            + " The previous configuration stays active."),
                    log.lines());
        }
    }

    @Test
    void aChainThatIsCutOffIsNotServed() throws Exception {
        WebSecurity read = open(TLS);
        SslContext first = read.tls();
        String chain = Files.readString(directory.resolve("server.crt"))
                + Files.readString(directory.resolve("authority.crt"));

        Files.writeString(directory.resolve("server.crt"), chain.substring(0, chain.length() - 30));
        oneSecondLater(read);
        assertSame(first, read.tls());

        Files.writeString(directory.resolve("server.crt"), chain);
        oneSecondLater(read);
        assertNotSame(first, read.tls());
    }

    @Test
    void leavesInForceWhatWasReadBefore() throws Exception {
        WebSecurity read = open(TLS);
        SslContext first = read.tls();

        Files.writeString(file, "tls: nonsense");
        oneSecondLater(read);
        Files.delete(file);
        oneSecondLater(read);
        assertSame(first, read.tls());
        assertEquals(2, read.configErrors());

        Files.writeString(file, TLS);
        oneSecondLater(read);
        assertNotSame(first, read.tls());
        assertEquals(2, read.configErrors());
    }

    /** Updates the file like the kubelet updates a Secret's volume: by a symbolic link to another directory. */
    @Test
    void seesThatALinkLeadsElsewhere() throws Exception {
        Path old = Files.createDirectory(directory.resolve("old"));
        Path young = Files.createDirectory(directory.resolve("young"));
        for (String kind : new String[] {".crt", ".key"}) {
            Files.move(directory.resolve("server" + kind), old.resolve("tls" + kind));
            Files.move(directory.resolve("server-rsa" + kind), young.resolve("tls" + kind));
        }
        Path data = Files.createSymbolicLink(directory.resolve("..data"), old);
        WebSecurity read = open("tls_server_config: {cert_file: ..data/tls.crt, key_file: ..data/tls.key}");
        SslContext first = read.tls();

        Files.createSymbolicLink(directory.resolve("new"), young);
        Files.move(directory.resolve("new"), data, StandardCopyOption.REPLACE_EXISTING);
        oneSecondLater(read);

        assertNotSame(first, read.tls());
        assertEquals(0, read.configErrors());
    }
}
