package io.chronik.server.metrics;

import io.chronik.security.sasl.AuthenticationMeter;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.LongAdder;

/// Logins of clients by how they ended.
final class LoginMeters implements AuthenticationMeter {
    private record Kind(String listener, String mechanism, boolean accepted) {}

    private final ConcurrentMap<Kind, LongAdder> ended = new ConcurrentHashMap<>();

    @Override
    public void onAuthentication(String listener, String mechanism, boolean accepted) {
        ended.computeIfAbsent(new Kind(listener, mechanism, accepted), _ -> new LongAdder())
                .increment();
    }

    void collect(MetricFamilies families) {
        ended.forEach((kind, count) -> families.counter(
                "chronik_logins",
                "Logins by SASL that were accepted or refused.",
                count.sum(),
                "listener",
                kind.listener(),
                "mechanism",
                kind.mechanism(),
                "result",
                kind.accepted() ? "accepted" : "refused"));
    }
}
