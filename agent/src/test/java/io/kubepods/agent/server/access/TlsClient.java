package io.kubepods.agent.server.access;

import io.kubepods.agent.text.Pem;
import io.kubepods.agent.text.PrivateKeysTest;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** A client that trusts the tests' certificate authority. It has one of the tests' certificates, or none. */
final class TlsClient {
    private static final char[] PASSWORD = {};

    private TlsClient() {}

    /** @param name name of the client's certificate and key; "" for none */
    static SSLContext context(String name) throws IOException, GeneralSecurityException {
        KeyStore trusted = KeyStore.getInstance("PKCS12");
        trusted.load(null, null);
        trusted.setCertificateEntry("authority", certificate("authority"));
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(trusted);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(name.isEmpty() ? null : keys(name), trust.getTrustManagers(), null);
        return context;
    }

    private static KeyManager[] keys(String name) throws IOException, GeneralSecurityException {
        KeyStore own = KeyStore.getInstance("PKCS12");
        own.load(null, null);
        Certificate certificate = certificate(name);
        Pem key = Pem.blocks(Files.readString(PrivateKeysTest.TLS.resolve(name + ".key")))
                .getFirst();
        own.setKeyEntry("own", key.privateKey(certificate.getPublicKey()), PASSWORD, new Certificate[] {certificate});
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(own, PASSWORD);
        return keys.getKeyManagers();
    }

    private static Certificate certificate(String name) throws IOException, GeneralSecurityException {
        byte[] bytes = Files.readAllBytes(PrivateKeysTest.TLS.resolve(name + ".crt"));
        return CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(bytes));
    }
}
