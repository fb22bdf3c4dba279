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
    private static final Set<Integer> NAME_TYPES = Set.of(1, 2, 6, 7); // rfc822Name, dNSName, URI, iPAddress (RFC 5280)

    private final X509ExtendedTrustManager authority;
    private final Set<String> allowedNames;

    /** Trusts what the authority trusts, if it has one of these subject alternative names. An empty set allows all. */
    ClientTrust(X509ExtendedTrustManager authority, Set<String> allowedNames) {
        this.authority = authority;
        this.allowedNames = allowedNames.stream().map(ClientTrust::normalize).collect(Collectors.toSet());
    }

    private void checkName(X509Certificate[] chain) throws CertificateException {
        if (allowedNames.isEmpty()) {
            return;
        }
        Collection<List<?>> names = chain[0].getSubjectAlternativeNames();
        for (List<?> name : names == null ? List.<List<?>>of() : names) {
            if (NAME_TYPES.contains(name.get(0)) && allowedNames.contains(normalize((String) name.get(1)))) {
                return;
            }
        }
        throw new CertificateException("the certificate has none of the allowed names");
    }

    /** Returns an IP address in one standard form, because IPv6 has several. Other names stay unchanged. */
    private static String normalize(String name) {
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
