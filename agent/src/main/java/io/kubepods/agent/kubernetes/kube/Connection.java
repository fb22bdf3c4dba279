package io.kubepods.agent.kubernetes.kube;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.kubepods.agent.kubernetes.kube.ApiException.Reason;
import io.kubepods.agent.kubernetes.kube.Credentials.Login;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import org.jspecify.annotations.Nullable;

/** Keeps fabric8's client for the current certificates and route to a server, and describes failed connections. Thread-safe. */
final class Connection implements AutoCloseable {
    private static final Pattern HEADER_VALUE = Pattern.compile("[\\t\\x20-\\x7e\\x80-\\xff]*");

    private final ApiServer server;
    private ClientTls tls;
    private volatile SSLContext context;
    private KubernetesClient client;
    private volatile @Nullable Tunnel tunnel;
    private volatile Login latest = Login.NONE;

    Connection(ApiServer server) throws IOException {
        this.server = server;
        tls = server.tls(Login.NONE);
        context = server.context(tls);
        URI proxy = server.transport().proxy();
        if (proxy != null && !ProxySetting.isPlain(proxy)) {
            tunnel = new Tunnel(URI.create(server.url()), proxy, () -> context);
        }
        client = create();
    }

    private KubernetesClient create() {
        return new ClientFactory(server, context, () -> latest.authorization(), tunnel).create();
    }

    /** Replaces the client after a certificate or key was renewed. The JDK closes the old one's connections when it is collected. */
    synchronized KubernetesClient clientFor(Login login) throws ApiException {
        if (!HEADER_VALUE.matcher(login.authorization()).matches()) { // the JDK's message would contain the token
            throw new ApiException(Reason.TOKEN, "the token has a line end or another invalid character", null);
        }
        ClientTls current = server.tls(login);
        if (!current.equals(tls)) {
            context = server.context(current);
            client = create();
            tls = current;
        }
        latest = login;
        return client;
    }

    boolean triesAllAddresses() {
        return tunnel != null;
    }

    /** Returns true if the server could not be reached, and later requests will try its other addresses. */
    synchronized boolean tryOtherAddresses(ApiException failure) {
        boolean isUnreachable = false;
        for (Throwable at = failure; at != null; at = at.getCause()) {
            isUnreachable |= at instanceof ConnectException || at instanceof HttpConnectTimeoutException;
        }
        if (tunnel != null) {
            return isUnreachable; // a parallel request has failed first
        }
        URI address = URI.create(server.url());
        URI proxy = server.transport().proxy();
        if (!isUnreachable || !Tunnel.hasOtherAddress((proxy == null ? address : proxy).getHost())) {
            return false;
        }
        try {
            tunnel = new Tunnel(address, proxy, () -> context);
        } catch (IOException _) {
            return false;
        }
        client = create();
        return true;
    }

    ApiException failed(Throwable e, Duration timeout) {
        URI proxy = server.transport().proxy();
        String through =
                proxy == null ? "" : " (through the proxy " + proxy.getHost() + ":" + ProxySetting.port(proxy) + ")";
        Tunnel used = tunnel;
        IOException ofTunnel = used == null ? null : used.failure();
        Throwable cause = ofTunnel == null ? e : ofTunnel;
        return new ApiException(Reason.CONNECTION, describe(cause, timeout) + through, cause);
    }

    private String describe(Throwable e, Duration timeout) {
        boolean isHandshake = false;
        for (Throwable at = e; at != null; at = at.getCause()) {
            isHandshake |= at instanceof SSLHandshakeException;
            if (at instanceof TimeoutException || at.getClass() == HttpTimeoutException.class) {
                return "no response within " + timeout.toSeconds() + " s";
            }
        }
        String message = ErrorMessages.of(e);
        return isHandshake
                ? "TLS: " + message + " (trusted certificates: "
                        + server.trust().name() + ")"
                : message;
    }

    /** Requests that have begun continue. */
    @Override
    public void close() {
        Tunnel used = tunnel;
        if (used != null) {
            used.close();
        }
    }
}
