package io.kubepods.agent.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.kubepods.Repository;
import java.io.ByteArrayInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PublicKey;
import java.security.cert.CertificateFactory;
import java.util.Arrays;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Reads keys in the formats that openssl writes. */
public class PrivateKeysTest {
    public static final Path TLS = Repository.path("agent/src/test/resources/tls");

    @ParameterizedTest
    @CsvSource({
        "server, EC PRIVATE KEY",
        "server-rsa, RSA PRIVATE KEY",
        "server-ed25519, PRIVATE KEY",
        "client, PRIVATE KEY"
    })
    void readsEveryFormThatIsAround(String name, String label) throws Exception {
        Pem key = pem(name + ".key");

        assertEquals(label, key.label());
        assertEquals("PKCS#8", key.privateKey(publicKey(name)).getFormat());
    }

    @ParameterizedTest
    @CsvSource({
        "server, client, it belongs to another certificate",
        "server, server-rsa, it is damaged or belongs to another certificate",
        "server-rsa, server, it is damaged or belongs to another certificate",
        "server-ed25519, server, it is damaged or belongs to another certificate"
    })
    void seesThatAKeyIsAnothers(String name, String other, String message) throws Exception {
        assertEquals(message, why(pem(name + ".key"), publicKey(other)));
    }

    @Test
    void saysWhatIsNoKey() throws Exception {
        PublicKey certified = publicKey("server");
        assertEquals("encrypted keys are not supported", why(pem("encrypted.key"), certified));
        assertEquals("a CERTIFICATE is not a private key", why(pem("server.crt"), certified));
        assertEquals(
                "it is damaged or belongs to another certificate",
                why(new Pem("PRIVATE KEY", new byte[] {1, 2, 3}), certified));
    }

    @Test
    void refusesAKeyThatIsCutAnywhere() throws Exception {
        for (String name : new String[] {"server", "server-rsa", "client"}) {
            Pem whole = pem(name + ".key");
            PublicKey certified = publicKey(name);
            for (int length = 0; length < whole.der().length; length++) {
                Pem cut = new Pem(whole.label(), Arrays.copyOf(whole.der(), length));
                assertThrows(
                        GeneralSecurityException.class, () -> cut.privateKey(certified), name + " after " + length);
            }
        }
    }

    @Test
    @Tag("stress")
    void aByteThatIsWrongIsAnotherKeyOrNone() throws Exception {
        Pem whole = pem("server.key");
        PublicKey certified = publicKey("server");
        for (int i = 0; i < whole.der().length; i++) {
            for (int wrong = 1; wrong < 256; wrong += 25) {
                byte[] der = whole.der().clone();
                der[i] ^= (byte) wrong;
                try {
                    new Pem(whole.label(), der).privateKey(certified);
                } catch (GeneralSecurityException _) {
                    // Any other exception fails the test, and so does an endless loop.
                }
            }
        }
    }

    private static String why(Pem pem, PublicKey certified) {
        return String.valueOf(assertThrows(GeneralSecurityException.class, () -> pem.privateKey(certified))
                .getMessage());
    }

    private static Pem pem(String file) throws Exception {
        return Pem.blocks(Files.readString(TLS.resolve(file))).getFirst();
    }

    private static PublicKey publicKey(String name) throws Exception {
        return CertificateFactory.getInstance("X.509")
                .generateCertificate(new ByteArrayInputStream(pem(name + ".crt").der()))
                .getPublicKey();
    }
}
