package io.chronik.security;

import io.chronik.api.metrics.MetricFamilies;
import io.chronik.api.metrics.MetricFamilies.Family;
import io.chronik.metadata.security.QuotaKind;
import io.chronik.security.quota.ThrottleMeter;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/// Counts authentication attempts and throttled requests. Thread-safe.
final class SecurityMetrics implements ThrottleMeter {
    private record Outcome(String listener, String mechanism, boolean accepted) {}

    private final Map<Outcome, LongAdder> authentications = new ConcurrentHashMap<>();
    private final Map<QuotaKind, LongAdder> throttles = new ConcurrentHashMap<>();

    void onAuthentication(String listener, String mechanism, boolean accepted) {
        authentications
                .computeIfAbsent(new Outcome(listener, mechanism, accepted), _ -> new LongAdder())
                .increment();
    }

    @Override
    public void onThrottled(QuotaKind kind) {
        throttles.computeIfAbsent(kind, _ -> new LongAdder()).increment();
    }

    void collect(MetricFamilies families) {
        Family attempts = families.counter(
                "chronik_logins",
                "SASL authentication attempts. The result is accepted or refused.",
                "listener",
                "mechanism",
                "result");
        authentications.forEach((outcome, count) -> attempts.add(
                count.sum(), outcome.listener(), outcome.mechanism(), outcome.accepted() ? "accepted" : "refused"));
        Family throttled =
                families.counter("chronik_throttles", "Requests that were throttled by a client quota.", "quota");
        throttles.forEach((kind, count) -> throttled.add(count.sum(), kind.key()));
    }
}
