package io.chronik.cli.security.tls;

import io.chronik.admin.Failure;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.GeneralName;

/// Signs the certificates of one cluster.
///
/// @param certificate its own, which clients and nodes trust
/// @param above the same name and key, signed by the authorities before this one: who trusts only those finds the way,
///     so that clients can learn of a new authority whenever they like
/// @param former the authorities before this one, which are still trusted
record CertificateAuthority(
        PrivateKey key, X509Certificate certificate, List<X509Certificate> above, List<X509Certificate> former) {
    private static final Duration LIFE = Duration.ofDays(3_650);
    private static final int FINGERPRINT_IN_NAME = 8;

    /// A certificate with its key, and those above it.
    record Identity(PrivateKey key, List<X509Certificate> chain) {
        String pem() {
            return Pems.text(key, chain);
        }

        X509Certificate certificate() {
            return chain.getFirst();
        }
    }

    CertificateAuthority {
        above = List.copyOf(above);
        former = List.copyOf(former);
    }

    static CertificateAuthority make(String clusterId, Instant now) {
        KeyPair keys = CertificateSigner.newKeys();
        // Two authorities of a cluster need two names: some libraries look for one by its name alone.
        String number = fingerprint(keys.getPublic()).substring(0, FINGERPRINT_IN_NAME);
        X500Name name = CertificateSigner.name("Chronik authority " + number, clusterId);
        CertificateSigner.Issuer itself = new CertificateSigner.Issuer(name, keys.getPublic(), keys.getPrivate());
        X509Certificate certificate = CertificateSigner.authority(name, keys.getPublic(), itself, now, now.plus(LIFE));
        return new CertificateAuthority(keys.getPrivate(), certificate, List.of(), List.of());
    }

    /// The next one; whoever trusts this one trusts that.
    CertificateAuthority successor(Instant now) {
        CertificateAuthority next = make(clusterId(), now);
        CertificateSigner.Issuer successor = CertificateSigner.Issuer.of(next.certificate, next.key);
        List<X509Certificate> way = new ArrayList<>();
        way.add(CertificateSigner.authority(
                successor.name(),
                successor.publicKey(),
                issuer(),
                now,
                certificate.getNotAfter().toInstant()));
        way.addAll(above);
        List<X509Certificate> before = new ArrayList<>();
        before.add(certificate);
        before.addAll(former);
        return new CertificateAuthority(next.key, next.certificate, way, before);
    }

    /// Without those before it.
    CertificateAuthority alone() {
        return new CertificateAuthority(key, certificate, List.of(), List.of());
    }

    /// This one first.
    List<X509Certificate> trusted() {
        List<X509Certificate> all = new ArrayList<>();
        all.add(certificate);
        all.addAll(former);
        return all;
    }

    String clusterId() {
        return CertificateSigner.clusterId(certificate);
    }

    /// The chain that the node shows.
    List<X509Certificate> sign(
            NodeCertificateRequest request, int node, Collection<String> hosts, Instant now, Duration life) {
        List<GeneralName> names = new ArrayList<>();
        names.add(
                new GeneralName(GeneralName.uniformResourceIdentifier, NodeCertificateRequest.uri(clusterId(), node)));
        hosts.forEach(host -> names.add(CertificateHosts.name(host)));
        X500Name subject = CertificateSigner.name("node-" + node, clusterId());
        return chain(CertificateSigner.node(subject, request.key(), names, issuer(), now, end(now, life)));
    }

    /// A client's key and certificate, for whoever it names.
    Identity client(String name, Instant now, Duration life) {
        KeyPair keys = CertificateSigner.newKeys();
        X500Name subject = CertificateSigner.name(name, clusterId());
        return new Identity(
                keys.getPrivate(),
                chain(CertificateSigner.client(subject, keys.getPublic(), issuer(), now, end(now, life))));
    }

    /// Whether this authority, and none before it, has signed `signed`.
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
        chain.addAll(above);
        return chain;
    }

    private CertificateSigner.Issuer issuer() {
        return CertificateSigner.Issuer.of(certificate, key);
    }

    /// Nothing that it signs counts for longer than itself.
    private Instant end(Instant now, Duration life) {
        Instant own = certificate.getNotAfter().toInstant();
        return now.plus(life).isBefore(own) ? now.plus(life) : own;
    }

    /// SHA-256 of a public key as certificates have it: nodes write theirs into their log.
    static String fingerprint(PublicKey key) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(key.getEncoded()));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }

    /// All of it, in one file: it is replaced as a whole or not at all.
    String pem() {
        List<X509Certificate> all = new ArrayList<>();
        all.add(certificate);
        all.addAll(above);
        all.addAll(former);
        return Pems.text(key, all);
    }

    static CertificateAuthority read(String text, String what) {
        List<X509Certificate> all = Pems.certificates(text, what);
        if (all.isEmpty()) throw new Failure(what + " has no certificate");
        // An authority's own certificate names itself as its issuer.
        List<X509Certificate> others = all.subList(1, all.size());
        return new CertificateAuthority(
                Pems.key(text, what),
                all.getFirst(),
                others.stream().filter(each -> !isOwn(each)).toList(),
                others.stream().filter(CertificateAuthority::isOwn).toList());
    }

    private static boolean isOwn(X509Certificate certificate) {
        return certificate.getIssuerX500Principal().equals(certificate.getSubjectX500Principal());
    }

    @Override
    public String toString() {
        return "CertificateAuthority " + certificate.getSubjectX500Principal();
    }
}
