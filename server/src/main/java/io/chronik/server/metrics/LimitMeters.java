package io.chronik.server.metrics;

import io.chronik.metadata.security.QuotaKind;
import io.chronik.security.quota.ThrottleMeter;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/// How often quotas have made clients wait.
final class LimitMeters implements ThrottleMeter {
    private final Map<QuotaKind, LongAdder> waits = new ConcurrentHashMap<>();

    @Override
    public void onThrottled(QuotaKind kind) {
        waits.computeIfAbsent(kind, _ -> new LongAdder()).increment();
    }

    void collect(MetricFamilies families) {
        waits.forEach((kind, count) -> families.counter(
                "chronik_throttles",
                "Requests whose clients had to wait because of a quota.",
                count.sum(),
                "quota",
                kind.key()));
    }
}
