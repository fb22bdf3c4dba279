package io.kubepods.agent.server.access;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.agent.server.http.HttpServer;
import io.kubepods.agent.server.http.PatientServer;
import io.kubepods.agent.server.http.Response;
import io.kubepods.agent.text.PrivateKeysTest;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import javax.net.SocketFactory;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The rules that the sample files of Prometheus' exporter-toolkit test, with samples of our own. Differences: cipher suites are not checked
 * for HTTP/2, a {@code tls_server_config} without a certificate is an error instead of no TLS, and so are settings that let strangers' certificates pass.
 */
class ExporterToolkitRulesTest {
    private static final String USERS =
            "basic_auth_users: {alice: $2y$04$abcdefghijklmnopqrstuu2r9OfJnfCsdneAXAGHnS4UpFFP8WIrW}";

    @TempDir
    private Path directory;

    /** SERVER stands for a certificate and its key. */
    private WebSecurity open(String yaml) throws IOException {
        String tls = PrivateKeysTest.TLS.toAbsolutePath() + "/";
        Path file = directory.resolve("web.yml");
        Files.writeString(
                file,
                yaml.replace("SERVER", "cert_file: DIR/server-rsa.crt, key_file: DIR/server-rsa.key")
                        .replace("DIR/", tls)
                        .replace("USERS", USERS));
        return new WebSecurity(null, file, Runnable::run, () -> 0);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            some words                                                        | expected keys with values
            tls_server_config: {cert_filse: a}                                | unknown key
            tls_server_config: {cert_file: '', key_file: DIR/server.key}      | set cert_file or cert
            tls_server_config: {cert: '', key_file: DIR/server.key}           | set cert_file or cert
            tls_server_config: {cert_file: DIR/server.crt, key_file: ''}      | set key_file or key
            tls_server_config: {cert_file: DIR/server.crt, key: ''}           | set key_file or key
            tls_server_config: {cert_file: '', key_file: '', client_auth_type: x} | set cert_file or cert
            tls_server_config: {cert_file: DIR/none, key_file: DIR/server.key} | does not exist
            tls_server_config: {cert_file: DIR/server.crt, key_file: DIR/none} | does not exist
            tls_server_config: {cert_file: DIR/none, key_file: DIR/none}      | does not exist
            tls_server_config: {SERVER, client_ca_file: /dev/null}               | no effect with client_auth_type NoClientCert
            tls_server_config: {SERVER, client_auth_type: RequireClientCert, client_ca_file: DIR/self-signed.crt} | so set RequireAndVerifyClientCert
            tls_server_config: {SERVER, client_auth_type: RequireAnyClientCert, client_ca_file: DIR/self-signed.crt} | so set RequireAndVerifyClientCert
            tls_server_config: {SERVER, client_auth_type: RequestClientCert, client_ca_file: DIR/self-signed.crt} | so set RequireAndVerifyClientCert
            tls_server_config: {SERVER, client_auth_type: RequireAndVerifyClientCert} | so set client_ca_file, or client_allowed_sans if a public authority signs your clients
            tls_server_config: {SERVER, client_auth_type: VerifyClientCertIfGiven} | so set client_ca_file, or client_allowed_sans if a public authority signs your clients
            tls_server_config: {SERVER, client_auth_type: VerifyClientCertIfGiven, client_ca_file: DIR/none} | does not exist
            tls_server_config: {SERVER, cipher_suites: [TLS_AES_128_GCM_SHA2048]} | no cipher suite
            tls_server_config: {SERVER, curve_preferences: [CurveP257]}          | but found CurveP257
            tls_server_config: {SERVER, min_version: TLS111}                     | but found TLS111
            basic_auth_users: {john: doe}                                     | not a bcrypt hash
            http_server_config: {headers: {X-Content-Type-Options: sniff}}    | invalid value
            http_server_config: {headers: {X-Frame-Options: foo}}             | invalid value
            http_server_config: {headers: {Content-Type: foo}}                | unknown key
            rate_limit: {interval: soon}                                      | but found soon
            """)
    void refuses(String yaml, String why) {
        IOException e = assertThrows(IOException.class, () -> open(yaml));

        assertTrue(String.valueOf(e.getMessage()).contains(why), e::getMessage);
    }

    /**
     * The client is http or https, then its certificate, TLS version, cipher suites and password, in any order. The answer is a status, with
     * a cipher suite if it matters, or "none".
     */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''                                                                    | http                   | 200
            ''                                                                    | https                  | none
            tls_server_config: {SERVER}                                              | http                   | none
            tls_server_config: {SERVER, client_auth_type: VerifyClientCertIfGiven, client_allowed_sans: [a]} | https                  | 200
            tls_server_config: {SERVER, client_auth_type: RequireAndVerifyClientCert, client_allowed_sans: [prometheus.monitoring]} | https                 | none
            tls_server_config: {SERVER, client_auth_type: RequireAndVerifyClientCert, client_allowed_sans: [prometheus.monitoring]} | https client          | none
            tls_server_config: {SERVER}                                              | https TLSv1.1          | none
            tls_server_config: {SERVER, cipher_suites: [TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256, TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384, TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256, TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384, TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256, TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305_SHA256, TLS_AES_128_GCM_SHA256, TLS_AES_256_GCM_SHA384, TLS_CHACHA20_POLY1305_SHA256, TLS_ECDHE_ECDSA_WITH_AES_128_CBC_SHA, TLS_ECDHE_ECDSA_WITH_AES_256_CBC_SHA, TLS_ECDHE_RSA_WITH_AES_128_CBC_SHA, TLS_ECDHE_RSA_WITH_AES_256_CBC_SHA]} | https | 200
            tls_server_config: {SERVER, max_version: TLS12, cipher_suites: [TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256, TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384]} | https TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256 | 200
            tls_server_config: {SERVER, max_version: TLS12, cipher_suites: [TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256, TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384]} | https TLS_ECDHE_RSA_WITH_AES_256_CBC_SHA | none
            tls_server_config: {SERVER, max_version: TLS12, cipher_suites: [TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256, TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384]} | https TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384 TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256 | 200 TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256
            tls_server_config: {SERVER, max_version: TLS12, prefer_server_cipher_suites: false, cipher_suites: [TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384, TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256]} | https TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256 TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384 | 200 TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256
            tls_server_config: {SERVER, client_auth_type: RequireAnyClientCert}      | https                  | none
            tls_server_config: {SERVER, client_auth_type: RequireAnyClientCert}      | https stranger         | 200
            tls_server_config: {SERVER, client_auth_type: RequireClientCert}         | https                  | none
            tls_server_config: {SERVER, client_auth_type: RequireClientCert}         | https stranger         | 200
            tls_server_config: {SERVER, client_auth_type: RequireAndVerifyClientCert, client_ca_file: DIR/self-signed.crt} | https self-signed | 200
            tls_server_config: {SERVER, client_auth_type: RequireAndVerifyClientCert, client_ca_file: DIR/self-signed.crt, client_allowed_sans: [one, prometheus.monitoring]} | https self-signed | 200
            tls_server_config: {SERVER, client_auth_type: RequireAndVerifyClientCert, client_ca_file: DIR/self-signed.crt, client_allowed_sans: [bad]} | https self-signed | none
            {http_server_config: {http2: false}, tls_server_config: {SERVER, max_version: TLS12, cipher_suites: [TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384]}} | https | 200
            http_server_config: {headers: {X-Frame-Options: deny, X-XSS-Protection: 1, Content-Security-Policy: "default-src 'self'"}} | http | 200
            rate_limit: {interval: 0, burst: 0}                                   | http                   | 200
            rate_limit: {interval: 1s, burst: 0}                                  | http                   | 429
            rate_limit: {interval: 1s, burst: 1}                                  | http                   | 200
            USERS                                                                 | http                   | 401
            USERS                                                                 | http alice:secret      | 200
            {USERS, tls_server_config: {SERVER}}                                     | https                  | 401
            {USERS, tls_server_config: {SERVER}}                                     | https alice:secret     | 200
            {USERS, tls_server_config: {SERVER}}                                     | https alice:bad        | 401
            {USERS, tls_server_config: {SERVER}}                                     | https nobody:secret    | 401
            """)
    void answers(String yaml, String client, String answer) throws Exception {
        check(yaml, client, answer);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            tls_server_config: {SERVER, curve_preferences: [CurveP256, CurveP384, CurveP521, X25519]} | https           | 200
            tls_server_config: {SERVER, min_version: TLS13, curve_preferences: [CurveP521]}           | https secp521r1 | 200
            tls_server_config: {SERVER, min_version: TLS13, curve_preferences: [CurveP521]}           | https secp384r1 | none
            """)
    void choosesCurves(String yaml, String client, String answer) throws Exception {
        check(yaml, client, answer);
    }

    private void check(String yaml, String client, String answer) throws Exception {
        WebSecurity security = open(yaml);
        HttpServer server = PatientServer.start(Map.of("/", _ -> Response.text(200, "ok")), security);
        String got = get(server.address().getPort(), client.split(" ", -1));
        assertEquals(answer, answer.contains(" ") ? got : got.split(" ", 2)[0]);
    }

    private static String get(int port, String... client) throws Exception {
        String certificate = "";
        String authorization = "";
        SSLParameters parameters = new SSLParameters();
        List<String> suites = new ArrayList<>();
        for (String word : client) {
            if (word.startsWith("TLSv")) {
                parameters.setProtocols(new String[] {word});
            } else if (word.startsWith("TLS_")) {
                suites.add(word);
                parameters.setProtocols(new String[] {"TLSv1.2"});
                parameters.setCipherSuites(suites.toArray(String[]::new));
            } else if (word.startsWith("secp")) {
                parameters.setNamedGroups(new String[] {word});
            } else if (word.contains(":")) {
                authorization =
                        "Authorization: Basic " + Base64.getEncoder().encodeToString(word.getBytes(UTF_8)) + "\r\n";
            } else if (!word.startsWith("http")) {
                certificate = word;
            }
        }
        SocketFactory sockets = client[0].equals("http")
                ? SocketFactory.getDefault()
                : TlsClient.context(certificate).getSocketFactory();
        try (Socket socket = sockets.createSocket(InetAddress.getLoopbackAddress(), port)) {
            String suite = "";
            if (socket instanceof SSLSocket tls) {
                tls.setSSLParameters(parameters);
                tls.startHandshake();
                suite = " " + tls.getSession().getCipherSuite();
            }
            socket.getOutputStream()
                    .write(("GET / HTTP/1.1\r\nHost: h\r\nConnection: close\r\n" + authorization + "\r\n")
                            .getBytes(UTF_8));
            String status = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8)).readLine();
            return status == null || !status.startsWith("HTTP/") ? "none" : status.split(" ", 3)[1] + suite;
        } catch (IOException _) {
            return "none";
        }
    }
}
