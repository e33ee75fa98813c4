package io.chronik.security.quota;

import io.chronik.host.config.NodeSettings;
import io.chronik.metadata.ImageDelta;
import io.chronik.metadata.security.QuotaKind;
import io.chronik.metadata.source.ImageListener;
import io.chronik.net.ConnectionAuthenticator;
import io.chronik.quorum.quota.QuotaTable;
import io.chronik.quorum.quota.TokenBuckets;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/// Enforces the produce, fetch and request-time quotas on this node. As in Kafka, a client that exceeds a quota
/// gets a `throttle_time_ms` in its response, and the node reads no further request from that connection for that
/// long. Thread-safe.
public final class ClientQuotas implements ImageListener {
    private static final double NS = 1e9;
    private static final long NO_BOUND_NS = TimeUnit.DAYS.toNanos(1);

    /// A quota that is changed starts without the debt that its former rate has caused.
    private final TokenBuckets<QuotaTable.Quota> buckets = new TokenBuckets<>();
    private final LongSupplier clockNs;
    private final ThrottleMeter meter;
    private final long burstNs;
    private final long windowNs;
    private volatile QuotaTable table = QuotaTable.EMPTY;

    public ClientQuotas(NodeSettings settings, LongSupplier clockNs, ThrottleMeter meter) {
        this.clockNs = clockNs;
        this.meter = meter;
        this.windowNs = TimeUnit.SECONDS.toNanos(settings.number("quota.window.size.seconds"));
        this.burstNs = windowNs * Math.max(1, settings.number("quota.window.num") - 1);
    }

    @Override
    public void onImage(ImageDelta delta) {
        if (!delta.security()) return;
        table = QuotaTable.of(delta.after().security());
        buckets.forget(quota -> !table.hasRateOf(quota));
    }

    /// Applies quotas to the requests that pass authentication.
    public ConnectionAuthenticator after(ConnectionAuthenticator authentication) {
        return (connection, requests) ->
                authentication.wrap(connection, new ThrottlingHandler(this, connection, requests));
    }

    /// Returns the same instance until a quota changes.
    QuotaTable table() {
        return table;
    }

    long nowNs() {
        return clockNs.getAsLong();
    }

    /// Charges `amount` to the quota, and returns the throttle time in milliseconds.
    long take(QuotaTable.Quota quota, double amount) {
        boolean ofTime = quota.holder().kind() == QuotaKind.REQUEST;
        long costNs = (long) Math.min((double) NO_BOUND_NS, amount / quota.perSecond() * NS);
        // Request-time throttling is capped at one window, so that a consumer's heartbeats still get through.
        long boundNs = ofTime ? windowNs : NO_BOUND_NS;
        long waitNs = buckets.take(quota, costNs, burstNs, boundNs, nowNs());
        if (waitNs <= 0) return 0;
        meter.onThrottled(quota.holder().kind());
        return TimeUnit.NANOSECONDS.toMillis(waitNs) + 1;
    }

    /// The largest amount that the quota allows at once.
    long burst(QuotaTable.Quota quota) {
        return (long) (quota.perSecond() * burstNs / NS);
    }
}
