package io.chronik.cli.security.tls;

import io.chronik.admin.Failure;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.openssl.jcajce.JcaPEMKeyConverter;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.openssl.jcajce.JcaPKCS8Generator;

/// Keys and certificates as text that every TLS library reads.
final class Pems {
    private Pems() {}

    static String text(Collection<X509Certificate> certificates) {
        return written(certificates);
    }

    /// The key first (PKCS8, not encrypted).
    static String text(PrivateKey key, Collection<X509Certificate> certificates) {
        try {
            List<Object> all = new ArrayList<>();
            all.add(new JcaPKCS8Generator(key, null).generate());
            all.addAll(certificates);
            return written(all);
        } catch (IOException e) {
            throw new IllegalStateException("a key of ours can always be written", e);
        }
    }

    /// A node's own, as it makes them.
    static String text(KeyPair pair) {
        return text(pair.getPrivate(), List.of()) + written(List.of(pair.getPublic()));
    }

    private static String written(Collection<?> objects) {
        StringWriter text = new StringWriter();
        try (JcaPEMWriter writer = new JcaPEMWriter(text)) {
            for (Object object : objects) writer.writeObject(object);
        } catch (IOException e) {
            throw new IllegalStateException("what was read or made can be written", e);
        }
        return text.toString();
    }

    /// All certificates in `text`, in their order. `what` is where it comes from, for messages.
    static List<X509Certificate> certificates(String text, String what) {
        List<X509Certificate> certificates = new ArrayList<>();
        JcaX509CertificateConverter converter = new JcaX509CertificateConverter();
        for (Object object : objects(text, what)) {
            if (!(object instanceof X509CertificateHolder holder)) continue;
            try {
                certificates.add(converter.getCertificate(holder));
            } catch (CertificateException e) {
                throw new Failure(what + " has a certificate that cannot be read: " + e.getMessage(), e);
            }
        }
        return certificates;
    }

    static PrivateKey key(String text, String what) {
        for (Object object : objects(text, what)) {
            if (!(object instanceof PrivateKeyInfo info)) continue;
            try {
                return new JcaPEMKeyConverter().getPrivateKey(info);
            } catch (IOException e) {
                throw new Failure(what + " has a private key that cannot be read", e);
            }
        }
        throw new Failure(what + " has no private key");
    }

    static KeyPair pair(String text, String what) {
        for (Object object : objects(text, what)) {
            if (!(object instanceof SubjectPublicKeyInfo info)) continue;
            try {
                return new KeyPair(new JcaPEMKeyConverter().getPublicKey(info), key(text, what));
            } catch (IOException e) {
                throw new Failure(what + " has a public key that cannot be read", e);
            }
        }
        throw new Failure(what + " has no public key");
    }

    static List<Object> objects(String text, String what) {
        List<Object> objects = new ArrayList<>();
        try (PEMParser parser = new PEMParser(new StringReader(text))) {
            for (Object next = parser.readObject(); next != null; next = parser.readObject()) objects.add(next);
            return objects;
        } catch (IOException | RuntimeException e) {
            throw new Failure(what + " is not in PEM format, or damaged", e);
        }
    }
}
