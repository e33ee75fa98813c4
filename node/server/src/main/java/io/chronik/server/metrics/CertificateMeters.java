package io.chronik.server.metrics;

import io.chronik.api.metrics.MetricFamilies;
import io.chronik.api.metrics.MetricFamilies.Family;
import io.chronik.tls.CertificateMeter;
import io.chronik.tls.renewal.CertificateExpiry;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;

/// The remaining validity of the certificates that this node presents.
final class CertificateMeters implements CertificateMeter {
    private static final double SECONDS_PER_DAY = 86_400;

    private final ConcurrentMap<String, CertificateExpiry> expiries = new ConcurrentHashMap<>();

    @Override
    public void onCertificate(String shownBy, CertificateExpiry expiry) {
        expiries.put(shownBy, expiry);
    }

    void collect(MetricFamilies families, Instant now) {
        Family daysLeft = families.localGauge(
                "chronik_certificate_days_left",
                "Days until the certificate of a listener or of the node expires. Negative once it has expired.",
                "shown_by");
        expiries.forEach((shownBy, expiry) -> daysLeft.add(days(now, expiry.ends()), shownBy));
        Family ofAuthority = families.localGauge(
                "chronik_ca_certificate_days_left",
                "Days until the first CA certificate in the chain or the truststore of a listener or of the node expires.",
                "shown_by");
        expiries.forEach((shownBy, expiry) ->
                expiry.firstAuthorityEnds().ifPresent(ends -> ofAuthority.add(days(now, ends), shownBy)));
    }

    private static double days(Instant now, Instant ends) {
        return Duration.between(now, ends).toSeconds() / SECONDS_PER_DAY;
    }
}
