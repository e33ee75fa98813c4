package io.chronik.quorum.quota;

import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.Predicate;

/// A token bucket for each key, stored as the time at which the key's usage so far will be paid off. Thread-safe.
///
/// After an idle period, a key can use `burstNs` worth of its rate at once. Beyond that, it must wait until it is
/// within the burst again. So the long-term rate holds for requests of any size.
public final class TokenBuckets<K> {
    private static final int MIN_SWEPT = 1_000;

    private final ConcurrentMap<K, Long> paidAtNs = new ConcurrentHashMap<>();
    private volatile int sweepAt = MIN_SWEPT;

    /// Charges `costNs`, and returns how many nanoseconds the holder must wait, or at most 0 if it need not. Debt
    /// beyond the burst is capped at `maxDebtNs`.
    public long take(K holder, long costNs, long burstNs, long maxDebtNs, long nowNs) {
        long mostNs = burstNs + maxDebtNs;
        long takenNs = Math.min(costNs, mostNs);
        long paidNs = paidAtNs.merge(holder, nowNs + takenNs, (before, _) -> {
            long owedNs = Math.max(0, before - nowNs);
            return nowNs + Math.min(owedNs + takenNs, mostNs);
        });
        if (paidAtNs.size() >= sweepAt) sweep(nowNs);
        return paidNs - nowNs - burstNs;
    }

    /// How long the holder must wait, without charging anything.
    public long waitNs(K holder, long burstNs, long nowNs) {
        Long paidNs = paidAtNs.get(holder);
        return paidNs == null ? 0 : paidNs - nowNs - burstNs;
    }

    public void forget(Predicate<K> holders) {
        paidAtNs.keySet().removeIf(holders);
    }

    /// Forgets keys without debt, which behave like new ones.
    private void sweep(long nowNs) {
        paidAtNs.values().removeIf(paidNs -> paidNs - nowNs <= 0);
        sweepAt = Math.max(MIN_SWEPT, 2 * paidAtNs.size());
    }

    int size() {
        return paidAtNs.size();
    }
}
