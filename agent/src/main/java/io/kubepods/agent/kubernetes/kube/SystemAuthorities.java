package io.kubepods.agent.kubernetes.kube;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The certificate authorities for a cluster that names none: those that Go trusts (crypto/x509/root_linux.go, 1.26), and the JDK's.
 * SSL_CERT_FILE replaces the system's file, and SSL_CERT_DIR its directories. If both are set, nothing else is trusted.
 */
final class SystemAuthorities implements ApiServer.Source {
    private static final Logger log = LoggerFactory.getLogger(SystemAuthorities.class);
    private static final List<String> FILES = List.of(
            "/etc/ssl/certs/ca-certificates.crt",
            "/etc/pki/tls/certs/ca-bundle.crt",
            "/etc/ssl/ca-bundle.pem",
            "/etc/pki/tls/cacert.pem",
            "/etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem",
            "/etc/ssl/cert.pem");
    private static final List<String> DIRECTORIES = List.of("/etc/ssl/certs", "/etc/pki/tls/certs");

    private final UnaryOperator<String> environment;
    private @Nullable String cachedPem;

    SystemAuthorities(UnaryOperator<String> environment) {
        this.environment = environment;
    }

    /** Returns all certificates in PEM. Only the first call reads them. */
    @Override
    public synchronized String read() {
        if (cachedPem == null) {
            String file = environment.apply("SSL_CERT_FILE");
            String directories = environment.apply("SSL_CERT_DIR");
            StringBuilder pem = new StringBuilder();
            (file.isEmpty() ? FILES.stream() : Stream.of(file))
                    .map(File::new)
                    .filter(File::canRead)
                    .limit(1)
                    .forEach(bundle -> add(bundle, pem));
            (directories.isEmpty() ? DIRECTORIES.stream() : Programs.list(directories))
                    .forEach(directory -> addDirectory(new File(directory), pem));
            if (file.isEmpty() || directories.isEmpty()) {
                addKeyStores(pem);
            }
            cachedPem = ClientTls.distinct(pem.toString());
        }
        return cachedPem;
    }

    private static void addDirectory(File directory, StringBuilder pem) {
        File[] files = directory.listFiles(File::isFile);
        for (File file : files == null ? new File[0] : files) {
            add(file, pem);
        }
    }

    private static void add(File file, StringBuilder pem) {
        try {
            pem.append(Files.readString(file.toPath(), ISO_8859_1)).append('\n');
        } catch (IOException e) {
            log.debug("Cannot read the certificates in {}.", file, e);
        }
    }

    private static void addKeyStores(StringBuilder pem) {
        try {
            TrustManagerFactory jdk = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            jdk.init((KeyStore) null);
            for (Certificate each : ((X509TrustManager) jdk.getTrustManagers()[0]).getAcceptedIssuers()) {
                add(each, pem);
            }
            String system = System.getProperty("os.name", "");
            if (system.startsWith("Mac") || system.startsWith("Windows")) {
                KeyStore store = KeyStore.getInstance(system.startsWith("Mac") ? "KeychainStore" : "Windows-ROOT");
                store.load(null, null);
                for (String alias : Collections.list(store.aliases())) {
                    if (store.isCertificateEntry(alias)) {
                        add(store.getCertificate(alias), pem);
                    }
                }
            }
        } catch (GeneralSecurityException | IOException e) {
            log.debug("Cannot read a store of certificates.", e);
        }
    }

    private static void add(Certificate certificate, StringBuilder pem) throws GeneralSecurityException {
        pem.append("-----BEGIN CERTIFICATE-----\n")
                .append(Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(certificate.getEncoded()))
                .append("\n-----END CERTIFICATE-----\n");
    }
}
