package io.chronik.cli.security.tls;

import io.chronik.base.Digests;
import io.chronik.protocol.Failure;
import io.chronik.tls.renewal.NodeIssuer;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.GeneralName;

/// The certificate authority (CA) of one cluster.
///
/// @param certificate the CA's self-signed certificate, which clients and nodes trust
/// @param crossSigned certificates that chain this CA to the previous ones, so that clients that trust only an
///     earlier CA keep working and can be updated at any time
/// @param former the previous CAs, which are still trusted
record CertificateAuthority(
        PrivateKey key, X509Certificate certificate, List<X509Certificate> crossSigned, List<X509Certificate> former) {
    private static final Duration LIFE = Duration.ofDays(3_650);
    /// For at least this long, a CA vouches for its successor, even if it has expired. Nodes ignore the expiry of a
    /// CA that they trust, and learn the successor only through certificates that they accept.
    private static final Duration HANDOVER = Duration.ofDays(30);

    private static final int FINGERPRINT_IN_NAME = 8;

    /// A private key and its certificate chain.
    record Identity(PrivateKey key, List<X509Certificate> chain) {
        String pem() {
            return Pems.text(key, chain);
        }

        X509Certificate certificate() {
            return chain.getFirst();
        }
    }

    CertificateAuthority {
        crossSigned = List.copyOf(crossSigned);
        former = List.copyOf(former);
    }

    static CertificateAuthority make(String clusterId, Instant now) {
        KeyPair keys = CertificateSigner.newKeys();
        // Each CA of a cluster needs a distinct name, because some TLS libraries look up a CA by name alone.
        String number = fingerprint(keys.getPublic()).substring(0, FINGERPRINT_IN_NAME);
        X500Name name = CertificateSigner.name("Chronik authority " + number, clusterId);
        CertificateSigner.Issuer itself = new CertificateSigner.Issuer(name, keys.getPublic(), keys.getPrivate());
        X509Certificate certificate = CertificateSigner.authority(name, keys.getPublic(), itself, now, now.plus(LIFE));
        return new CertificateAuthority(keys.getPrivate(), certificate, List.of(), List.of());
    }

    /// Creates the next CA and cross-signs it, so that clients that trust this CA trust the new one too.
    CertificateAuthority successor(Instant now) {
        CertificateAuthority next = make(clusterId(), now);
        CertificateSigner.Issuer successor = CertificateSigner.Issuer.of(next.certificate, next.key);
        List<X509Certificate> crossSignedChain = new ArrayList<>();
        crossSignedChain.add(CertificateSigner.authority(
                successor.name(),
                successor.publicKey(),
                issuer(),
                now,
                Collections.max(List.of(end(), now.plus(HANDOVER)))));
        crossSignedChain.addAll(crossSigned);
        List<X509Certificate> before = new ArrayList<>();
        before.add(certificate);
        before.addAll(former);
        return new CertificateAuthority(next.key, next.certificate, crossSignedChain, before);
    }

    /// This CA without its predecessors.
    CertificateAuthority alone() {
        return new CertificateAuthority(key, certificate, List.of(), List.of());
    }

    /// The CA certificates to trust, this one first.
    List<X509Certificate> trusted() {
        List<X509Certificate> all = new ArrayList<>();
        all.add(certificate);
        all.addAll(former);
        return all;
    }

    String clusterId() {
        return CertificateSigner.clusterId(certificate);
    }

    /// Signs a node's request, and returns the chain that the node presents.
    List<X509Certificate> sign(SigningRequest request, int node, Collection<String> hosts, Instant now, Duration life) {
        List<GeneralName> names = new ArrayList<>();
        names.add(new GeneralName(GeneralName.uniformResourceIdentifier, SigningRequest.uri(clusterId(), node)));
        hosts.forEach(host -> names.add(CertificateHosts.name(host)));
        X500Name subject = CertificateSigner.name("node-" + node, clusterId());
        return chain(CertificateSigner.node(subject, request.key(), names, issuer(), now, end(now, life)));
    }

    /// Certifies the [NodeIssuer] with which a node renews its certificate for as long as this CA is valid.
    X509Certificate nodeIssuer(PublicKey issuerKey, int node, Collection<String> hosts, Instant now) {
        String number = fingerprint(issuerKey).substring(0, FINGERPRINT_IN_NAME);
        X500Name subject = CertificateSigner.name(NodeIssuer.NAME + node + " " + number, clusterId());
        return CertificateSigner.nodeIssuer(subject, issuerKey, hosts, issuer(), now, end());
    }

    boolean hasExpired(Instant now) {
        return end().isBefore(now);
    }

    /// Creates a key and a client certificate for the user `name`.
    Identity client(String name, Instant now, Duration life) {
        KeyPair keys = CertificateSigner.newKeys();
        X500Name subject = CertificateSigner.name(name, clusterId());
        return new Identity(
                keys.getPrivate(),
                chain(CertificateSigner.client(subject, keys.getPublic(), issuer(), now, end(now, life))));
    }

    /// Whether this CA, rather than a previous one, signed the certificate.
    boolean hasSigned(X509Certificate signed) {
        try {
            signed.verify(certificate.getPublicKey());
            return true;
        } catch (GeneralSecurityException e) {
            return false;
        }
    }

    private List<X509Certificate> chain(X509Certificate signed) {
        List<X509Certificate> chain = new ArrayList<>();
        chain.add(signed);
        chain.addAll(crossSigned);
        return chain;
    }

    private CertificateSigner.Issuer issuer() {
        return CertificateSigner.Issuer.of(certificate, key);
    }

    private Instant end() {
        return certificate.getNotAfter().toInstant();
    }

    /// A certificate never outlives the CA that signs it.
    private Instant end(Instant now, Duration life) {
        return Collections.min(List.of(now.plus(life), end()));
    }

    /// The SHA-256 of the encoded public key. Nodes log the fingerprint of theirs.
    static String fingerprint(PublicKey key) {
        return Digests.sha256Hex(key.getEncoded());
    }

    /// The key and all certificates as one text, so that their file can be replaced atomically.
    String pem() {
        List<X509Certificate> all = new ArrayList<>();
        all.add(certificate);
        all.addAll(crossSigned);
        all.addAll(former);
        return Pems.text(key, all);
    }

    static CertificateAuthority read(String text, String what) {
        List<X509Certificate> all = Pems.certificates(text, what);
        if (all.isEmpty()) throw new Failure(what + " has no certificate");
        // A CA's own certificate is self-signed, and a cross-signed one is not.
        List<X509Certificate> others = all.subList(1, all.size());
        return new CertificateAuthority(
                Pems.key(text, what),
                all.getFirst(),
                others.stream().filter(each -> !isSelfSigned(each)).toList(),
                others.stream().filter(CertificateAuthority::isSelfSigned).toList());
    }

    private static boolean isSelfSigned(X509Certificate certificate) {
        return certificate.getIssuerX500Principal().equals(certificate.getSubjectX500Principal());
    }

    @Override
    public String toString() {
        return "CertificateAuthority " + certificate.getSubjectX500Principal();
    }
}
