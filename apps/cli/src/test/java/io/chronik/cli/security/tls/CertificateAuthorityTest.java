package io.chronik.cli.security.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.protocol.Failure;
import java.security.KeyPair;
import java.security.cert.CertPath;
import java.security.cert.CertPathValidator;
import java.security.cert.CertificateFactory;
import java.security.cert.PKIXParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.ExtensionsGenerator;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.pkcs.jcajce.JcaPKCS10CertificationRequestBuilder;
import org.junit.jupiter.api.Test;

class CertificateAuthorityTest {
    private static final Duration LIFE = Duration.ofDays(365);
    private static final String CLUSTER = "MkU3OEVBNTcwNTJENDM2_-";

    private final Instant now = Instant.now();

    /// A request as a node creates it. It is forged if `signer` does not hold the request's key.
    static String request(KeyPair asked, KeyPair signer, String uri, String... hosts) throws Exception {
        List<GeneralName> names =
                Arrays.stream(hosts).map(CertificateHosts::name).collect(Collectors.toList());
        names.add(new GeneralName(GeneralName.uniformResourceIdentifier, uri));
        ExtensionsGenerator extensions = new ExtensionsGenerator();
        extensions.addExtension(
                Extension.subjectAlternativeName, false, new GeneralNames(names.toArray(GeneralName[]::new)));
        var request = new JcaPKCS10CertificationRequestBuilder(CertificateSigner.name("x", "y"), asked.getPublic())
                .addAttribute(PKCSObjectIdentifiers.pkcs_9_at_extensionRequest, extensions.generate())
                .build(new JcaContentSignerBuilder("SHA256withECDSA").build(signer.getPrivate()));
        return "-----BEGIN CERTIFICATE REQUEST-----\n"
                + java.util.Base64.getMimeEncoder().encodeToString(request.getEncoded())
                + "\n-----END CERTIFICATE REQUEST-----\n";
    }

    private static SigningRequest request(int node) throws Exception {
        KeyPair keys = CertificateSigner.newKeys();
        return SigningRequest.read(
                request(keys, keys, SigningRequest.uri(CLUSTER, node), "a.example", "10.0.0.7"), CLUSTER, node);
    }

    /// PKIX validation for a client that trusts only `anchor`.
    private static void validate(List<X509Certificate> chain, X509Certificate anchor) throws Exception {
        CertPath path = CertificateFactory.getInstance("X.509").generateCertPath(chain);
        PKIXParameters parameters = new PKIXParameters(Set.of(new TrustAnchor(anchor, null)));
        parameters.setRevocationEnabled(false);
        CertPathValidator.getInstance("PKIX").validate(path, parameters);
    }

    @Test
    void aNodeGetsACertificateWithItsNamesForItsOwnKey() throws Exception {
        // Given
        CertificateAuthority authority = CertificateAuthority.make(CLUSTER, now);
        SigningRequest request = request(7);

        // When
        List<X509Certificate> chain =
                authority.sign(request, 7, CertificateHosts.all(request.hosts(), List.of("B.example")), now, LIFE);

        // Then
        X509Certificate own = chain.getFirst();
        assertThat(own.getPublicKey()).isEqualTo(request.key());
        assertThat(own.getSubjectAlternativeNames().stream().map(name -> String.valueOf(name.get(1))))
                .contains("chronik://" + CLUSTER + "/node/7", "a.example", "b.example", "10.0.0.7", "localhost");
        assertThat(CertificateHosts.of(own))
                .isEqualTo(CertificateHosts.all(List.of("a.example", "b.example", "10.0.0.7")));
        assertThat(CertificateSigner.clusterId(own)).isEqualTo(CLUSTER);
        assertThat(own.getNotAfter().toInstant()).isBetween(now.plus(LIFE).minusSeconds(2), now.plus(LIFE));
        validate(chain, authority.certificate());
        assertThatThrownBy(() ->
                        validate(chain, CertificateAuthority.make(CLUSTER, now).certificate()))
                .isInstanceOf(java.security.cert.CertPathValidatorException.class);
    }

    @Test
    void aClientThatTrustsAnEarlierCaTrustsItsSuccessors() throws Exception {
        // Given
        CertificateAuthority first = CertificateAuthority.make(CLUSTER, now);
        CertificateAuthority second = first.successor(now);
        CertificateAuthority third = second.successor(now);

        // When
        List<X509Certificate> chain = third.sign(request(1), 1, CertificateHosts.all(), now, LIFE);

        // Then
        validate(chain, first.certificate());
        validate(chain.subList(0, 2), second.certificate());
        validate(chain.subList(0, 1), third.certificate());
        assertThat(third.trusted()).containsExactly(third.certificate(), second.certificate(), first.certificate());
        assertThat(first.hasSigned(chain.getFirst())).isFalse();

        // When the old ones are left
        List<X509Certificate> alone = third.alone().sign(request(1), 1, CertificateHosts.all(), now, LIFE);

        // Then
        assertThat(alone).hasSize(1);
        assertThatThrownBy(() -> validate(alone, first.certificate()))
                .isInstanceOf(java.security.cert.CertPathValidatorException.class);
    }

    @Test
    void aCaSurvivesBeingWrittenAndRead() {
        CertificateAuthority authority =
                CertificateAuthority.make(CLUSTER, now).successor(now).successor(now);
        CertificateAuthority read = CertificateAuthority.read(authority.pem(), "it");
        assertThat(read).isEqualTo(authority);
        assertThat(read.toString()).doesNotContain("PRIVATE");
        assertThatThrownBy(() -> CertificateAuthority.read("nothing", "it")).hasMessage("it has no certificate");
    }

    @Test
    void aForgedOrForeignRequestIsRejected() throws Exception {
        KeyPair own = CertificateSigner.newKeys();
        KeyPair other = CertificateSigner.newKeys();
        String right = SigningRequest.uri(CLUSTER, 1);
        assertThatCode(() -> SigningRequest.read(request(own, own, right), CLUSTER, 1))
                .doesNotThrowAnyException();
        assertThatThrownBy(() -> SigningRequest.read(request(own, other, right), CLUSTER, 1))
                .isInstanceOf(Failure.class)
                .hasMessage("the certificate request of node 1 is not signed with its own key");
        assertThatThrownBy(() -> SigningRequest.read(request(own, own, right), CLUSTER, 2))
                .hasMessage("the certificate request of node 2 is not for chronik://" + CLUSTER + "/node/2");
        assertThatThrownBy(() -> SigningRequest.read("nothing", CLUSTER, 2))
                .hasMessage("the certificate request of node 2 is not a certificate signing request in PEM format");
        String damaged = request(own, own, right).replaceFirst("[A-Za-z]{20}", "!!!!");
        assertThatThrownBy(() -> SigningRequest.read(damaged, CLUSTER, 1)).isInstanceOf(Failure.class);
    }

    @Test
    void aSuccessorStartsLaterAlsoWithinASecondOrOnASlowClock() {
        Instant time = Instant.parse("2030-01-01T00:00:00Z");
        CertificateAuthority signer = CertificateAuthority.make("c", time);
        var old = signer.client("admin", time, Duration.ofDays(1)).certificate();

        for (Instant clock : List.of(time, time.minusSeconds(600))) {
            var next = signer.client("admin", CertificateSigner.timeOfSuccessor(old, clock), Duration.ofDays(1))
                    .certificate();
            assertThat(next.getNotBefore()).isAfter(old.getNotBefore()).isBefore(clock);
        }
    }
}
