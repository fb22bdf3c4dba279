package io.kubepods.agent.kubernetes.kube;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kubepods.agent.text.Pem;
import io.kubepods.agent.text.PrivateKeysTest;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.zip.GZIPOutputStream;
import javax.net.ssl.ExtendedSSLSession;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;

/**
 * An API server without pods, with and without TLS on one port. It accepts any credentials except the token "stale", and records how a
 * client has listed a namespace's pods. It is also an OpenID provider.
 */
public final class FaultyApiServer implements AutoCloseable {
    public static final Path TLS = PrivateKeysTest.TLS;

    /** A JWT that ends in 2100. */
    private static final String FRESH_TOKEN = "e30.eyJleHAiOjQxMDI0NDQ4MDB9.fresh";

    private static final int TLS_HANDSHAKE = 0x16;
    private static final SSLContext CONTEXT = context();

    private final ServerSocket listening = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final Queue<String> faults = new ConcurrentLinkedQueue<>();
    private volatile String listed = "";

    public FaultyApiServer() throws IOException {
        TestProxy.start(() -> {
            while (true) {
                Socket client = listening.accept();
                TestProxy.start(() -> serve(client));
            }
        });
    }

    /** Names an issuer that has signed none of the clients' certificates, and accepts them anyway. */
    private record AnyClient(List<X509Certificate> issuers) implements X509TrustManager {
        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type) {}

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return issuers.toArray(X509Certificate[]::new);
        }
    }

    private static SSLContext context() {
        try {
            List<X509Certificate> chain = Pem.certificates(Pem.blocks(Files.readString(TLS.resolve("server.crt"))));
            Pem key = Pem.blocks(Files.readString(TLS.resolve("server.key"))).getFirst();
            KeyStore store = KeyStore.getInstance("JKS");
            store.load(null, null);
            store.setKeyEntry(
                    "server",
                    key.privateKey(chain.getFirst().getPublicKey()),
                    new char[0],
                    chain.toArray(X509Certificate[]::new));
            KeyManagerFactory keys = KeyManagerFactory.getInstance("SunX509");
            keys.init(store, new char[0]);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(keys.getKeyManagers(), new TrustManager[] {new AnyClient(chain)}, null);
            return context;
        } catch (IOException | GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    /** @param first the byte that was already read */
    static Socket withTlsIfAsked(Socket socket, int first) throws IOException {
        if (first != TLS_HANDSHAKE) {
            return socket;
        }
        SSLSocket tls = (SSLSocket) CONTEXT.getSocketFactory()
                .createSocket(socket, new ByteArrayInputStream(new byte[] {TLS_HANDSHAKE}), true);
        tls.setWantClientAuth(true);
        return tls;
    }

    /** The lines of a request's head. */
    static List<String> head(InputStream in, String start) throws IOException {
        StringBuilder head = new StringBuilder(start);
        while (head.indexOf("\r\n\r\n", head.length() - 4) < 0) {
            int next = in.read();
            if (next < 0) {
                throw new EOFException();
            }
            head.append((char) next);
        }
        return head.toString().strip().lines().toList();
    }

    public int port() {
        return listening.getLocalPort();
    }

    /**
     * Forgets the last list, and sets the answers to the next ones.
     *
     * @param next each is "reset", "close", "cut" (in the body), or a status that may be followed by a header
     */
    public void reset(List<String> next) {
        listed = "";
        faults.clear();
        faults.addAll(next);
    }

    /** The path, headers and TLS settings of the last successful list; "" if there was none. */
    public String listed() {
        return listed;
    }

    private void serve(Socket accepted) throws IOException {
        try (accepted) {
            accepted.setTcpNoDelay(true);
            int first = accepted.getInputStream().read();
            if (first < 0) {
                return;
            }
            Socket client = withTlsIfAsked(accepted, first);
            // One request for each connection, because Go and the JDK silently repeat a request on a reused one.
            List<String> head = head(client.getInputStream(), first == TLS_HANDSHAKE ? "" : Character.toString(first));
            client.getInputStream().skipNBytes(Integer.parseInt("0" + header(head, "content-length")));
            String path = head.getFirst().split("[ ?]", -1)[1].replaceFirst("^http://[^/]+", "");
            boolean isList = path.matches(".*/namespaces/[^/]+/pods");
            String fault = isList ? faults.poll() : null;
            if (header(head, "authorization").endsWith("stale")) {
                answer(client, head, "401", "{}");
            } else if (fault == null) {
                if (isList) {
                    listed = describe(path, head, client);
                }
                answer(client, head, "200", body(path));
            } else if (fault.equals("reset")) {
                accepted.setSoLinger(true, 0);
            } else if (fault.equals("cut")) {
                client.getOutputStream().write("HTTP/1.1 200 OK\r\nContent-Length: 99\r\n\r\n{".getBytes(UTF_8));
            } else if (!fault.equals("close")) {
                answer(client, head, fault, "Please try again later.");
            }
        }
    }

    private static String header(List<String> head, String name) {
        return head.stream()
                .filter(line -> line.toLowerCase(Locale.ROOT).startsWith(name + ": "))
                .map(line -> line.substring(name.length() + 2).strip())
                .findFirst()
                .orElse("");
    }

    private static String describe(String path, List<String> head, Socket client) {
        List<String> parts = new ArrayList<>(List.of(path));
        head.stream()
                .map(line -> line.split(": ", 2))
                .filter(header -> header[0].matches("(?i)host|authorization|accept-encoding|impersonate-.*"))
                .map(header -> header[0].toLowerCase(Locale.ROOT) + "=" + header[1].strip())
                .sorted()
                .forEach(parts::add);
        if (client instanceof SSLSocket tls) {
            ((ExtendedSSLSession) tls.getSession())
                    .getRequestedServerNames()
                    .forEach(name -> parts.add("sni=" + ((SNIHostName) name).getAsciiName()));
            try {
                parts.add("certificate=" + tls.getSession().getPeerPrincipal().getName());
            } catch (SSLPeerUnverifiedException _) {
                parts.add("tls");
            }
        }
        return String.join(" ", parts);
    }

    private String body(String path) {
        return switch (path.substring(path.lastIndexOf('/') + 1)) {
            case "api" -> "{'kind': 'APIVersions', 'versions': ['v1']}";
            case "apis" -> "{'kind': 'APIGroupList', 'groups': []}";
            case "v1" ->
                "{'kind': 'APIResourceList', 'groupVersion': 'v1', 'resources': [{'name': 'pods', 'kind': 'Pod', 'namespaced': true, 'verbs': ['list']}]}";
            case "namespaces" -> "{'kind': 'NamespaceList', 'items': [{}]}";
            case "openid-configuration" -> "{'token_endpoint': 'http://127.0.0.1:" + port() + "/token'}";
            case "token" -> "{'access_token': 'a', 'id_token': '" + FRESH_TOKEN + "'}";
            default -> "{'kind': 'PodList', 'apiVersion': 'v1', 'items': []}";
        };
    }

    private static void answer(Socket client, List<String> request, String statusAndHeader, String body)
            throws IOException {
        boolean isZipped = header(request, "accept-encoding").equals("gzip");
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream out = isZipped ? new GZIPOutputStream(bytes) : bytes) {
            out.write(body.replace('\'', '"').getBytes(UTF_8));
        }
        String head = "HTTP/1.1 "
                + (statusAndHeader + " ").replaceFirst(" ", " Status\r\n").strip() + "\r\n"
                + (isZipped ? "Content-Encoding: gzip\r\n" : "")
                + "Content-Type: application/json\r\nConnection: close\r\nContent-Length: " + bytes.size() + "\r\n\r\n";
        client.getOutputStream().write(head.getBytes(UTF_8));
        bytes.writeTo(client.getOutputStream());
        client.close();
    }

    @Override
    public void close() throws IOException {
        listening.close();
    }
}
