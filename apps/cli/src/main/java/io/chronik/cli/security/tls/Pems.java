package io.chronik.cli.security.tls;

import io.chronik.protocol.Failure;
import io.chronik.tls.InvalidKeysException;
import io.chronik.tls.Pem;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;

/// The PEM files of the `security` commands. [Pem] does the work; this class reports its errors as a [Failure], in
/// which `what` names the source of the text.
final class Pems {
    private Pems() {}

    /// The key (unencrypted PKCS8), followed by the certificates.
    static String text(PrivateKey key, Collection<X509Certificate> certificates) {
        return Pem.block("PRIVATE KEY", key.getEncoded()) + Pem.text(certificates);
    }

    /// The format of a node's own key file.
    static String text(KeyPair pair) {
        return text(pair.getPrivate(), List.of())
                + Pem.block("PUBLIC KEY", pair.getPublic().getEncoded());
    }

    /// All certificates in `text`, in order. The list may be empty.
    static List<X509Certificate> certificates(String text, String what) {
        return orFail(() -> Pem.certificatesIfAny(text, what));
    }

    static PrivateKey key(String text, String what) {
        return orFail(() -> Pem.key(text, null, what));
    }

    static KeyPair pair(String text, String what) {
        return new KeyPair(orFail(() -> Pem.publicKey(text, what)), key(text, what));
    }

    static byte[] certificateRequest(String text, String what) {
        return orFail(() -> Pem.certificateRequest(text, what));
    }

    private interface Read<T> {
        T get() throws InvalidKeysException;
    }

    private static <T> T orFail(Read<T> read) {
        try {
            return read.get();
        } catch (InvalidKeysException e) {
            throw new Failure(String.valueOf(e.getMessage()), e);
        }
    }
}
