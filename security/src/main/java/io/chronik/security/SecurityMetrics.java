package io.chronik.security;

import io.chronik.metadata.security.QuotaKind;
import io.chronik.security.quota.ThrottleMeter;
import io.chronik.security.sasl.AuthenticationMeter;
import io.chronik.server.metrics.MetricFamilies;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/// Counts authentication attempts and throttled requests. Thread-safe.
final class SecurityMetrics implements AuthenticationMeter, ThrottleMeter {
    private record Outcome(String listener, String mechanism, boolean accepted) {}

    private final Map<Outcome, LongAdder> authentications = new ConcurrentHashMap<>();
    private final Map<QuotaKind, LongAdder> throttles = new ConcurrentHashMap<>();

    @Override
    public void onAuthentication(String listener, String mechanism, boolean accepted) {
        authentications
                .computeIfAbsent(new Outcome(listener, mechanism, accepted), _ -> new LongAdder())
                .increment();
    }

    @Override
    public void onThrottled(QuotaKind kind) {
        throttles.computeIfAbsent(kind, _ -> new LongAdder()).increment();
    }

    void collect(MetricFamilies families) {
        authentications.forEach((outcome, count) -> families.counter(
                "chronik_logins",
                "SASL authentication attempts, by result.",
                count.sum(),
                "listener",
                outcome.listener(),
                "mechanism",
                outcome.mechanism(),
                "result",
                outcome.accepted() ? "accepted" : "refused"));
        throttles.forEach((kind, count) -> families.counter(
                "chronik_throttles",
                "Requests that were throttled by a client quota.",
                count.sum(),
                "quota",
                kind.key()));
    }
}
