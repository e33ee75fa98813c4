package io.chronik.tls;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.CertificateEncodingException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.Cipher;
import javax.crypto.EncryptedPrivateKeyInfo;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import org.jspecify.annotations.Nullable;

/// Reads and writes PEM (RFC 7468) for the node and the CLI: blocks between `-----BEGIN KIND-----` and
/// `-----END KIND-----`. Text around the blocks is skipped. Line breaks may be missing or written as `\n`, as happens
/// in properties files and environment variables; library parsers reject such text.
///
/// The parameter `what` names the source of the text in error messages.
public final class Pem {
    private static final Pattern BLOCK =
            Pattern.compile("-----BEGIN ([A-Z0-9 ]{1,40})-----(.*?)-----END \\1-----", Pattern.DOTALL);
    /// The headers of a key that OpenSSL encrypted in its traditional format: the cipher and its IV (RFC 1421).
    private static final Pattern ENCRYPTION =
            Pattern.compile("\\s*Proc-Type:\\s*4,ENCRYPTED\\s*DEK-Info:\\s*([\\w-]+,\\p{XDigit}+)\\s");

    private static final Set<String> CERTIFICATES =
            Set.of("CERTIFICATE", "TRUSTED CERTIFICATE", "X509 CERTIFICATE", "PKCS7");
    /// A PKCS8 block names its algorithm only inside.
    private static final List<String> ALGORITHMS = List.of("EC", "RSA", "RSASSA-PSS", "EdDSA", "DSA");
    private static final String PBES2 = "1.2.840.113549.1.5.13";
    private static final int LINE_LENGTH = 64;

    /// `dekInfo` is null unless the block has the headers of [#ENCRYPTION].
    private record Block(String kind, @Nullable String dekInfo, String base64) {
        byte[] bytes(String what) throws InvalidKeysException {
            try {
                return Base64.getDecoder().decode(base64);
            } catch (IllegalArgumentException notBase64) {
                throw new InvalidKeysException(what + " has a damaged " + kind);
            }
        }
    }

    private Pem() {}

    static boolean isPem(String text) {
        return text.contains("-----BEGIN ");
    }

    static boolean hasKey(String text) {
        return text.contains("PRIVATE KEY-----");
    }

    /// Returns at least one certificate.
    public static List<X509Certificate> certificates(String text, String what) throws InvalidKeysException {
        List<X509Certificate> certificates = certificatesIfAny(text, what);
        if (certificates.isEmpty()) throw new InvalidKeysException(what + " has no certificate");
        return certificates;
    }

    public static List<X509Certificate> certificatesIfAny(String text, String what) throws InvalidKeysException {
        List<X509Certificate> certificates = new ArrayList<>();
        for (Block block : blocks(text)) {
            if (!CERTIFICATES.contains(block.kind)) continue;
            try {
                CertificateFactory factory = CertificateFactory.getInstance("X.509");
                var in = new ByteArrayInputStream(block.bytes(what));
                if (block.kind.equals("PKCS7"))
                    factory.generateCertificates(in).forEach(one -> certificates.add((X509Certificate) one));
                else certificates.add((X509Certificate) factory.generateCertificate(in));
            } catch (GeneralSecurityException e) {
                throw new InvalidKeysException(what + " has a certificate that cannot be read: " + e.getMessage(), e);
            }
        }
        return certificates;
    }

    /// The first private key. `password` is used only where the key is encrypted.
    public static PrivateKey key(String text, @Nullable String password, String what) throws InvalidKeysException {
        for (Block block : blocks(text))
            if (block.kind.endsWith("PRIVATE KEY")) return key(pkcs8(block, password, what), what);
        throw new InvalidKeysException(what + " has no private key in PEM format");
    }

    /// The first public key, which must be an EC key.
    public static PublicKey publicKey(String text, String what) throws InvalidKeysException {
        for (Block block : blocks(text)) {
            if (!block.kind.equals("PUBLIC KEY")) continue;
            try {
                return KeyFactory.getInstance("EC").generatePublic(new X509EncodedKeySpec(block.bytes(what)));
            } catch (GeneralSecurityException e) {
                throw new InvalidKeysException(what + " has a damaged public key", e);
            }
        }
        throw new InvalidKeysException(what + " has no public key");
    }

    /// The DER bytes of the first certificate signing request.
    public static byte[] certificateRequest(String text, String what) throws InvalidKeysException {
        for (Block block : blocks(text)) if (block.kind.endsWith("CERTIFICATE REQUEST")) return block.bytes(what);
        throw new InvalidKeysException(what + " is not a certificate signing request in PEM format");
    }

    public static String block(String kind, byte[] bytes) {
        String base64 = Base64.getMimeEncoder(LINE_LENGTH, new byte[] {'\n'}).encodeToString(bytes);
        return "-----BEGIN " + kind + "-----\n" + base64 + "\n-----END " + kind + "-----\n";
    }

    public static String text(Collection<X509Certificate> certificates) {
        try {
            StringBuilder text = new StringBuilder();
            for (X509Certificate certificate : certificates)
                text.append(block("CERTIFICATE", certificate.getEncoded()));
            return text.toString();
        } catch (CertificateEncodingException e) {
            throw new IllegalStateException("cannot encode a certificate", e);
        }
    }

    private static List<Block> blocks(String text) {
        List<Block> blocks = new ArrayList<>();
        for (Matcher block = BLOCK.matcher(text); block.find(); ) {
            String body = block.group(2).replaceAll("\\\\[nr]", "\n");
            Matcher headers = ENCRYPTION.matcher(body);
            boolean encrypted = headers.lookingAt();
            String base64 = body.substring(encrypted ? headers.end() : 0).replaceAll("\\s", "");
            blocks.add(new Block(block.group(1), encrypted ? headers.group(1) : null, base64));
        }
        return blocks;
    }

    private static byte[] pkcs8(Block block, @Nullable String password, String what) throws InvalidKeysException {
        byte[] bytes = block.bytes(what);
        return switch (block.kind) {
            case "PRIVATE KEY" -> bytes;
            case "ENCRYPTED PRIVATE KEY" -> decrypted(bytes, required(password, what), what);
            case "RSA PRIVATE KEY", "EC PRIVATE KEY", "DSA PRIVATE KEY" ->
                block.dekInfo == null
                        ? OpenSslKeys.ofTraditional(block.kind, bytes, what)
                        : OpenSslKeys.ofEncryptedTraditional(
                                block.kind, block.dekInfo, bytes, required(password, what), what);
            default ->
                throw new InvalidKeysException(what + " has a key in the format " + block.kind
                        + ", which TLS does not use; convert it to PKCS8");
        };
    }

    private static String required(@Nullable String password, String what) throws InvalidKeysException {
        if (password == null)
            throw new InvalidKeysException(what + " is encrypted, and no password was given; set ssl.key.password, or"
                    + " chronik.ssl.password.file to a file that has it");
        return password;
    }

    private static PrivateKey key(byte[] pkcs8, String what) throws InvalidKeysException {
        for (String algorithm : ALGORITHMS) {
            try {
                return KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(pkcs8));
            } catch (InvalidKeySpecException ofAnotherAlgorithm) {
                // The next one is tried.
            } catch (GeneralSecurityException e) {
                throw new InvalidKeysException(what + ": " + e.getMessage(), e);
            }
        }
        throw new InvalidKeysException(
                what + " has a private key that is damaged or of an unsupported type; use RSA, Ed25519,"
                        + " Ed448, or EC with the named curve P-256, P-384 or P-521");
    }

    private static byte[] decrypted(byte[] bytes, String password, String what) throws InvalidKeysException {
        PBEKeySpec secret = new PBEKeySpec(password.toCharArray());
        try {
            EncryptedPrivateKeyInfo info = new EncryptedPrivateKeyInfo(bytes);
            String named = info.getAlgName();
            String algorithm =
                    named.equals("PBES2") || named.equals(PBES2) ? String.valueOf(info.getAlgParameters()) : named;
            Cipher cipher = Cipher.getInstance(algorithm);
            cipher.init(
                    Cipher.DECRYPT_MODE,
                    SecretKeyFactory.getInstance(algorithm).generateSecret(secret),
                    info.getAlgParameters());
            return info.getKeySpec(cipher).getEncoded();
        } catch (GeneralSecurityException | IOException notForTheJdk) {
            return OpenSslKeys.ofEncryptedPkcs8(bytes, password, what);
        } finally {
            secret.clearPassword();
        }
    }
}
