package io.chronik.cli.security.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.tls.ClusterTls;
import io.chronik.tls.InterNodeTls;
import io.chronik.tls.Pem;
import io.chronik.tls.renewal.CertificateExpiry;
import io.chronik.tls.renewal.ExpiryWarnings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertPathValidator;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateFactory;
import java.security.cert.PKIXParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Date;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// One node's certificate through the years, on a clock that the test sets.
@Tag("slow")
class SelfRenewalTest {
    private static final String CLUSTER = "MkU3OEVBNTcwNTJENDM2_-";
    private static final Instant START = Instant.parse("2030-01-01T00:00:00Z");
    private static final Duration YEAR = Duration.ofDays(365);
    private static final Set<String> HOSTS = CertificateHosts.all(List.of("a_1.example", "*.b.example", "10.0.0.7"));

    private final CertificateAuthority authority = CertificateAuthority.make(CLUSTER, START);
    private Instant now = START;
    private InterNodeTls nodes = new InterNodeTls();

    @TempDir
    private Path dataDir;

    private ClusterTls tls;

    @BeforeEach
    void start() throws Exception {
        nodes = new InterNodeTls();
        tls = new ClusterTls(dataDir, 1, nodes, () -> now);
        tls.restore();
    }

    @Test
    void theCertificateIsValidUntilTheCaExpiresAndHealthWarnsOnlyOfThat() throws Exception {
        // Given
        give(true);
        Set<X509Certificate> used = new HashSet<>();

        // When
        for (int day = 0; day < 3_620; day += 20) {
            onDay(day);
            verifyAt(now.plus(Duration.ofDays(20)));
            assertThat(findings()).isEmpty();
            used.add(chain().getFirst());
        }

        // Then
        assertThat(used).hasSizeBetween(17, 21);
        assertThat(CertificateHosts.of(chain().getFirst())).isEqualTo(HOSTS);
        onDay(3_621);
        assertThat(findings()).singleElement().asString().contains("CA certificate", "expires on 2039-12-30", "--ca");
    }

    @Test
    void aNodeThatWasAwayForYearsStartsWithAValidCertificate() throws Exception {
        give(true);
        now = START.plus(YEAR.multipliedBy(3));

        start();

        verifyAt(now);
    }

    @Test
    void aWrongClockDoesNoLastingHarm() throws Exception {
        give(true);
        onDay(1_100);
        verifyAt(START.plus(Duration.ofDays(1_000)));

        for (int wrongDay : List.of(3_000, 50_000, -20_000, 10)) {
            onDay(wrongDay);
            X509Certificate meanwhile = chain().getFirst();
            tls.renew();
            assertThat(chain().getFirst()).isSameAs(meanwhile);
            onDay(1_000);
            verifyAt(now);
        }
    }

    @Test
    void aWithdrawalDeletesTheKeyAndHealthWarnsAMonthAhead() throws Exception {
        // Given
        give(true);
        var former = tls.issuerKey();

        // When
        give(false);

        // Then
        assertThat(tls.issuerKey()).isNotEqualTo(former);
        for (String file : List.of("node.key", "copy"))
            assertThat(Files.readString(dataDir.resolve("tls").resolve(file))).containsOnlyOnce("BEGIN PRIVATE KEY");
        onDay(334);
        assertThat(findings()).isEmpty();
        onDay(336);
        assertThat(findings())
                .containsExactly("The certificate of node 1 expires on 2031-01-01. Run `chronik security renew`.");
    }

    @Test
    void anIssuerCannotCertifyAnotherHost() {
        var keys = CertificateSigner.newKeys();
        X509Certificate issuer = authority.nodeIssuer(keys.getPublic(), 1, HOSTS, now);
        var asNode = new CertificateAuthority(keys.getPrivate(), issuer, List.of(issuer), List.of());

        for (String host : List.of("other.example", "10.0.0.8", "::2")) {
            var chain = asNode.sign(new SigningRequest(keys.getPublic(), List.of()), 1, List.of(host), now, YEAR);
            assertThatThrownBy(() -> verify(chain, now))
                    .isInstanceOf(CertPathValidatorException.class)
                    .hasMessageContaining("name constraints");
        }
    }

    @Test
    void healthWarnsOfTheCertificatesAndCasInFiles() {
        // Given a CA of clients that expires before the listener's own
        X509Certificate ofClients = CertificateAuthority.make("clients", START.minus(Duration.ofDays(3_640)))
                .certificate();
        X509Certificate own = authority.client("own", START, YEAR).certificate();
        ExpiryWarnings warnings = new ExpiryWarnings(2, Duration.ofDays(30));

        // When
        warnings.onCertificate(
                "SSL",
                CertificateExpiry.of(START.plus(YEAR), List.of(own), List.of(authority.certificate(), ofClients)));

        // Then
        assertThat(warnings.findings(START, false)).singleElement().asString().contains("O=clients", "expires on");
        assertThat(warnings.findings(START.plus(YEAR).plusSeconds(1), false))
                .first()
                .asString()
                .startsWith("The certificate of listener SSL on node 2 expired on 2031-01-01.");
    }

    private void give(boolean renewsItself) {
        var own = new io.chronik.tls.NodeCertificateRequest(dataDir, CLUSTER, 1, List::of, tls::issuerKey);
        SigningRequest request = SigningRequest.read(own.text(true).orElseThrow(), CLUSTER, 1);
        List<X509Certificate> all = new ArrayList<>(authority.sign(request, 1, HOSTS, now, YEAR));
        if (renewsItself) all.add(authority.nodeIssuer(Objects.requireNonNull(request.issuerKey()), 1, HOSTS, now));
        tls.apply(() -> ClusterImage.EMPTY
                .apply(set("", "chronik.tls.authorities", authority.trusted()))
                .apply(set("1", "chronik.tls.certificate", all)));
    }

    private static Command set(String node, String name, List<X509Certificate> certificates) {
        return new Command.SetConfig(
                new ConfigResource(ConfigResource.Type.BROKER, node),
                new TreeMap<>(Map.of(name, Pem.text(certificates))),
                List.of());
    }

    private void onDay(int day) {
        now = START.plus(Duration.ofDays(day));
        tls.renew();
    }

    private List<X509Certificate> chain() {
        return nodes.keys().chain();
    }

    private List<String> findings() {
        ExpiryWarnings warnings = new ExpiryWarnings(1, Duration.ofDays(30));
        warnings.onCertificate(
                ExpiryWarnings.NODE, CertificateExpiry.of(nodes.keys().expiry(), chain(), authority.trusted()));
        return warnings.findings(now, true);
    }

    private void verifyAt(Instant time) throws Exception {
        verify(chain(), time);
    }

    private void verify(List<X509Certificate> chain, Instant time) throws Exception {
        PKIXParameters rules = new PKIXParameters(Set.of(new TrustAnchor(authority.certificate(), null)));
        rules.setRevocationEnabled(false);
        rules.setDate(Date.from(time));
        CertPathValidator.getInstance("PKIX")
                .validate(CertificateFactory.getInstance("X.509").generateCertPath(chain), rules);
    }
}
