package io.kubepods.agent.server.access;

import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;

/** Accepts a client certificate if it is trusted and has one of the allowed names. */
final class ClientTrust extends X509ExtendedTrustManager {
    private static final Set<Integer> KINDS = Set.of(1, 2, 6, 7); // rfc822Name, dNSName, URI, iPAddress (RFC 5280)

    private final X509ExtendedTrustManager authority;
    private final Set<String> allowed;

    /** @param allowed subject alternative names; empty allows all */
    ClientTrust(X509ExtendedTrustManager authority, Set<String> allowed) {
        this.authority = authority;
        this.allowed = allowed.stream().map(ClientTrust::plain).collect(Collectors.toSet());
    }

    private void checkName(X509Certificate[] chain) throws CertificateException {
        if (allowed.isEmpty()) {
            return;
        }
        Collection<List<?>> names = chain[0].getSubjectAlternativeNames();
        for (List<?> name : names == null ? List.<List<?>>of() : names) {
            if (KINDS.contains(name.get(0)) && allowed.contains(plain((String) name.get(1)))) {
                return;
            }
        }
        throw new CertificateException("the certificate has none of the allowed names");
    }

    /** Normalizes IPv6 addresses. */
    private static String plain(String name) {
        InetAddress address = NetUtil.createInetAddressFromIpAddressString(name);
        return address == null ? name : address.getHostAddress();
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
        authority.checkClientTrusted(chain, type);
        checkName(chain);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        authority.checkClientTrusted(chain, type, socket);
        checkName(chain);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        authority.checkClientTrusted(chain, type, engine);
        checkName(chain);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
        throw new CertificateException("this is a server");
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        throw new CertificateException("this is a server");
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        throw new CertificateException("this is a server");
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return authority.getAcceptedIssuers();
    }
}
