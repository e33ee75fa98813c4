package io.chronik.server.metrics;

import io.chronik.server.tls.CertificateMeter;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;

/// How long the certificates last that this node shows.
final class CertificateMeters implements CertificateMeter {
    private static final double SECONDS_OF_A_DAY = 86_400;

    private final ConcurrentMap<String, Instant> ends = new ConcurrentHashMap<>();

    @Override
    public void onCertificate(String shownBy, Instant end) {
        ends.put(shownBy, end);
    }

    void collect(MetricFamilies families, Instant now) {
        ends.forEach((shownBy, end) -> families.gauge(
                "chronik_certificate_days_left",
                "Days until the certificate ends that a listener, or the node, shows; negative when it has.",
                Duration.between(now, end).toSeconds() / SECONDS_OF_A_DAY,
                "shown_by",
                shownBy));
    }
}
