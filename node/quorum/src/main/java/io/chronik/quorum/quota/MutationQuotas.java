package io.chronik.quorum.quota;

import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.chronik.metadata.controller.topics.PartitionMutationQuota;
import io.chronik.metadata.security.QuotaKind;
import io.chronik.metadata.security.SecurityImage;
import io.chronik.quorum.quota.QuotaTable.Quota;
import java.util.Map;
import java.util.function.LongSupplier;
import org.apache.kafka.common.errors.ThrottlingQuotaExceededException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.jspecify.annotations.Nullable;

/// Enforces `controller_mutation_rate`, the quota on created and deleted partitions (KIP-599). The controller
/// counts for the whole cluster. Confined to the controller's lane.
public final class MutationQuotas {
    private static final long NO_BOUND_NS = SECONDS.toNanos(86_400);
    private static final String WINDOWS = "controller.quota.window.num";
    private static final String WINDOW = "controller.quota.window.size.seconds";

    private final TokenBuckets<QuotaTable.Holder> buckets = new TokenBuckets<>();
    private final LongSupplier clockNs;
    private final long burstNs;
    private SecurityImage known = SecurityImage.EMPTY;
    private QuotaTable table = QuotaTable.EMPTY;

    /// `settings` are this node's static settings.
    public MutationQuotas(Map<String, String> settings, LongSupplier clockNs) {
        this.clockNs = clockNs;
        this.burstNs = SECONDS.toNanos(number(settings, WINDOWS, 11) * number(settings, WINDOW, 1));
    }

    private static long number(Map<String, String> settings, String name, long otherwise) {
        String set = settings.get(name);
        return set == null ? otherwise : Long.parseLong(set.trim());
    }

    /// The quota of one request. If `strict`, a client that is over its quota is rejected. Older request versions
    /// cannot carry that error, so they are executed and throttled afterwards.
    public RequestQuota of(SecurityImage security, KafkaPrincipal user, String client, boolean strict) {
        if (!security.quotas().equals(known.quotas()) || !security.accounts().equals(known.accounts()))
            table = QuotaTable.of(security);
        known = security;
        return new RequestQuota(table.find(QuotaKind.MUTATION, user, client), strict);
    }

    public final class RequestQuota implements PartitionMutationQuota {
        private final @Nullable Quota quota;
        private final boolean strict;
        private int waitMs;

        private RequestQuota(@Nullable Quota quota, boolean strict) {
            this.quota = quota;
            this.strict = strict;
        }

        @Override
        public void take(int partitions) {
            if (quota == null) return;
            long nowNs = clockNs.getAsLong();
            if (strict) {
                delay(buckets.waitNs(quota.holder(), burstNs, nowNs));
                if (waitMs > 0) {
                    throw new ThrottlingQuotaExceededException(waitMs, Errors.THROTTLING_QUOTA_EXCEEDED.message());
                }
            }
            long costNs = (long) (partitions / quota.perSecond() * 1e9);
            long waitNs = buckets.take(quota.holder(), costNs, burstNs, NO_BOUND_NS, nowNs);
            if (!strict) delay(waitNs);
        }

        private void delay(long ns) {
            if (ns > 0) waitMs = (int) Math.min(Integer.MAX_VALUE, NANOSECONDS.toMillis(ns) + 1);
        }

        /// The throttle time to report to the client.
        public int waitMs() {
            return waitMs;
        }
    }
}
