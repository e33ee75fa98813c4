package io.chronik.cli.security.tls;

import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.Date;
import java.util.List;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.ASN1String;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.X500NameBuilder;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.GeneralSubtree;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.NameConstraints;
import org.bouncycastle.cert.CertIOException;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/// Creates X.509 certificates (RFC 5280) with P-256 keys, which every TLS library supports. Stateless.
final class CertificateSigner {
    /// Certificates are backdated by this much, to allow for clock skew.
    private static final Duration BACKDATING = Duration.ofHours(1);
    private static final int SERIAL_BITS = 127;
    private static final SecureRandom RANDOM = new SecureRandom();

    /// The name and keys of the signing CA.
    record Issuer(X500Name name, PublicKey publicKey, PrivateKey key) {
        static Issuer of(X509Certificate certificate, PrivateKey key) {
            return new Issuer(
                    X500Name.getInstance(certificate.getSubjectX500Principal().getEncoded()),
                    certificate.getPublicKey(),
                    key);
        }
    }

    private CertificateSigner() {}

    /// When to issue the successor of `old`, so that its validity starts later. Revocation tells the two apart by that.
    static Instant timeOfSuccessor(X509Certificate old, Instant now) {
        Instant start = old.getNotBefore().toInstant().plusSeconds(1);
        return start.isBefore(now) ? Collections.max(List.of(now, start.plus(BACKDATING))) : now;
    }

    static KeyPair newKeys() {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec("secp256r1"), RANDOM);
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has P-256", e);
        }
    }

    /// Uses the cluster ID as the organization, so that names from different clusters never match. In text form the
    /// last part comes first: `CN=admin,O=...`.
    static X500Name name(String commonName, String clusterId) {
        return new X500NameBuilder(BCStyle.INSTANCE)
                .addRDN(BCStyle.O, clusterId)
                .addRDN(BCStyle.CN, commonName)
                .build();
    }

    /// The ID of the cluster that `certificate` was issued for.
    static String clusterId(X509Certificate certificate) {
        return part(certificate, BCStyle.O);
    }

    static String commonName(X509Certificate certificate) {
        return part(certificate, BCStyle.CN);
    }

    private static String part(X509Certificate certificate, ASN1ObjectIdentifier type) {
        var parts = X500Name.getInstance(certificate.getSubjectX500Principal().getEncoded())
                .getRDNs(type);
        return parts.length == 0
                ? ""
                : ASN1String.class.cast(parts[0].getFirst().getValue()).getString();
    }

    /// A CA certificate.
    static X509Certificate authority(X500Name subject, PublicKey key, Issuer issuer, Instant now, Instant end) {
        return signed(
                subject,
                key,
                issuer,
                now,
                end,
                builder -> builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(true))
                        .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign)));
    }

    /// An intermediate CA that can sign for no other CA, and only for `hosts`.
    static X509Certificate nodeIssuer(
            X500Name subject, PublicKey key, Collection<String> hosts, Issuer issuer, Instant now, Instant end) {
        GeneralSubtree[] permitted =
                hosts.stream().map(CertificateHosts::constraint).toArray(GeneralSubtree[]::new);
        return signed(
                subject,
                key,
                issuer,
                now,
                end,
                builder -> builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(0))
                        .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign))
                        .addExtension(Extension.nameConstraints, true, new NameConstraints(permitted, null)));
    }

    /// A node's certificate, which is valid for both server and client authentication.
    static X509Certificate node(
            X500Name subject, PublicKey key, List<GeneralName> names, Issuer issuer, Instant now, Instant end) {
        return signed(
                subject,
                key,
                issuer,
                now,
                end,
                builder -> leaf(builder)
                        .addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(new KeyPurposeId[] {
                            KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth
                        }))
                        .addExtension(
                                Extension.subjectAlternativeName,
                                false,
                                new GeneralNames(names.toArray(GeneralName[]::new))));
    }

    static X509Certificate client(X500Name subject, PublicKey key, Issuer issuer, Instant now, Instant end) {
        return signed(
                subject,
                key,
                issuer,
                now,
                end,
                builder -> leaf(builder)
                        .addExtension(
                                Extension.extendedKeyUsage,
                                false,
                                new ExtendedKeyUsage(KeyPurposeId.id_kp_clientAuth)));
    }

    private static org.bouncycastle.cert.X509v3CertificateBuilder leaf(
            org.bouncycastle.cert.X509v3CertificateBuilder builder) throws CertIOException {
        return builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(false))
                .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature));
    }

    private interface Extensions {
        void add(org.bouncycastle.cert.X509v3CertificateBuilder builder) throws CertIOException;
    }

    private static X509Certificate signed(
            X500Name subject, PublicKey key, Issuer issuer, Instant now, Instant end, Extensions extensions) {
        try {
            var builder = new JcaX509v3CertificateBuilder(
                    issuer.name,
                    new BigInteger(SERIAL_BITS, RANDOM).add(BigInteger.ONE),
                    Date.from(now.minus(BACKDATING)),
                    Date.from(end),
                    subject,
                    key);
            JcaX509ExtensionUtils identifiers = new JcaX509ExtensionUtils();
            builder.addExtension(Extension.subjectKeyIdentifier, false, identifiers.createSubjectKeyIdentifier(key));
            builder.addExtension(
                    Extension.authorityKeyIdentifier,
                    false,
                    identifiers.createAuthorityKeyIdentifier(issuer.publicKey));
            extensions.add(builder);
            return new JcaX509CertificateConverter()
                    .getCertificate(builder.build(new JcaContentSignerBuilder("SHA256withECDSA").build(issuer.key)));
        } catch (GeneralSecurityException | CertIOException | OperatorCreationException e) {
            throw new IllegalStateException("every JDK can sign with P-256", e);
        }
    }
}
