package io.kubepods.agent.text;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A block of a PEM text (RFC 7468): its label, such as {@code CERTIFICATE}, and its content in DER encoding. */
@SuppressWarnings("ArrayRecordComponent") // blocks are not compared
public record Pem(String label, byte[] der) {
    private static final Pattern BLOCK =
            Pattern.compile("-----BEGIN ([A-Z0-9 ]+)-----([A-Za-z0-9+/=\\s]*)-----END \\1-----");

    private static final int SEQUENCE = 0x30; // this and the next are DER tags
    private static final int OCTET_STRING = 0x04;
    private static final byte[] VERSION_0 = {0x02, 0x01, 0x00}; // the DER integer 0
    private static final int LONG_FORM = 0x80; // plus n: the length follows in n bytes

    /** Returns a text's blocks, and ignores the rest. Throws {@link IllegalArgumentException} for invalid base64. */
    public static List<Pem> blocks(String text) {
        List<Pem> blocks = new ArrayList<>();
        Matcher matcher = BLOCK.matcher(text);
        while (matcher.find()) {
            blocks.add(new Pem(matcher.group(1), Base64.getMimeDecoder().decode(matcher.group(2))));
        }
        return blocks;
    }

    /** Reads all certificates of a text that may also contain keys, as the kubelet's files do. */
    public static List<X509Certificate> certificates(List<Pem> blocks) throws CertificateException {
        List<X509Certificate> certificates = new ArrayList<>();
        for (Pem block : blocks) {
            if (block.label.equals("CERTIFICATE")) {
                certificates.add((X509Certificate) CertificateFactory.getInstance("X.509")
                        .generateCertificate(new ByteArrayInputStream(block.der)));
            }
        }
        return certificates;
    }

    /** Returns the first private key. */
    public static Optional<Pem> key(List<Pem> blocks) {
        return blocks.stream()
                .filter(block -> block.label.endsWith("PRIVATE KEY"))
                .findFirst();
    }

    /**
     * Reads a certificate's private key in all common formats: PKCS#8, which the JDK supports, and PKCS#1 (RFC 8017) and SEC 1
     * (RFC 5915), which cert-manager and openssl write by default. It wraps the latter two as PKCS#8 (RFC 5208).
     */
    public PrivateKey privateKey(PublicKey certified) throws GeneralSecurityException {
        byte[] pkcs8 = switch (label) {
            case "PRIVATE KEY" -> der;
            case "RSA PRIVATE KEY", "EC PRIVATE KEY" ->
                encodeDer(SEQUENCE, VERSION_0, algorithm(certified), encodeDer(OCTET_STRING, der));
            case "ENCRYPTED PRIVATE KEY" -> throw new InvalidKeyException("encrypted keys are not supported");
            default -> throw new InvalidKeyException("a " + label + " is not a private key");
        };
        String signatureAlgorithm = switch (certified.getAlgorithm()) {
            case "RSA" -> "SHA256withRSA";
            case "EC" -> "SHA256withECDSA";
            case "EdDSA" -> "EdDSA";
            default -> throw new InvalidKeyException("it is not an RSA, EC or Ed25519 key");
        };
        try {
            PrivateKey key =
                    KeyFactory.getInstance(certified.getAlgorithm()).generatePrivate(new PKCS8EncodedKeySpec(pkcs8));
            if (isKeyPair(key, certified, signatureAlgorithm)) {
                return key;
            }
        } catch (GeneralSecurityException e) {
            throw new InvalidKeyException("it is damaged or belongs to another certificate", e);
        }
        throw new InvalidKeyException("it belongs to another certificate");
    }

    /** Returns true if the public key verifies what the private key has signed. */
    private static boolean isKeyPair(PrivateKey key, PublicKey certified, String algorithm)
            throws GeneralSecurityException {
        Signature signature = Signature.getInstance(algorithm);
        signature.initSign(key);
        signature.update(VERSION_0);
        byte[] signatureBytes = signature.sign();
        signature.initVerify(certified);
        signature.update(VERSION_0);
        return signature.verify(signatureBytes);
    }

    /** Returns the AlgorithmIdentifier, with which an encoded public key begins (RFC 5280 §4.1). PKCS#8 has the same one. */
    private static byte[] algorithm(PublicKey key) {
        byte[] der = key.getEncoded();
        int from = 2 + Math.max(0, (der[1] & 0xff) - LONG_FORM);
        return Arrays.copyOfRange(der, from, from + 2 + der[from + 1]);
    }

    /** Returns a DER value: the tag, the total length of the parts, and the parts. */
    private static byte[] encodeDer(int tag, byte[]... parts) {
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        for (byte[] part : parts) {
            content.writeBytes(part);
        }
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        all.write(tag);
        int length = content.size();
        if (length >= 1 << 8) { // two bytes are enough for every key
            all.write(LONG_FORM + 2);
            all.write(length >> 8);
        } else if (length >= LONG_FORM) {
            all.write(LONG_FORM + 1);
        }
        all.write(length);
        all.writeBytes(content.toByteArray());
        return all.toByteArray();
    }
}
