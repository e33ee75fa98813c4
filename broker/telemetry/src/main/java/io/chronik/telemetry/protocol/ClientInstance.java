package io.chronik.telemetry.protocol;

import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.message.PushTelemetryRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.CompressionType;

/// Decides whether the requests of one client instance are in order, for as long as the subscriptions do not change.
/// Thread-safe.
final class ClientInstance {
    /// Clients count the interval on another clock, in whole milliseconds.
    private static final long TOLERANCE_NS = TimeUnit.MILLISECONDS.toNanos(5);

    private final Subscriptions subscriptions;
    private final int subscriptionId;
    private final int intervalMs;

    /// When the interval since the last accepted request ends.
    private long nextDueNs;

    /// The first push after a subscription may come early, because clients add jitter to it.
    private boolean awaitsFirstPush;

    private boolean isTerminating;
    private Errors lastError = Errors.NONE;

    ClientInstance(Subscriptions subscriptions, int subscriptionId, int intervalMs, long nowNs) {
        this.subscriptions = subscriptions;
        this.subscriptionId = subscriptionId;
        this.intervalMs = intervalMs;
        this.nextDueNs = nowNs;
    }

    @SuppressWarnings("ReferenceEquality") // There is one object for each state of the subscriptions.
    boolean isOf(Subscriptions current) {
        return subscriptions == current;
    }

    int intervalMs() {
        return intervalMs;
    }

    /// The error for a GetTelemetrySubscriptions request. Two errors tell a client to send one at once.
    synchronized Errors onSubscribe(long nowNs) {
        if (isDue(nowNs)) {
            beginInterval(nowNs);
            awaitsFirstPush = true;
        } else if (lastError != Errors.UNKNOWN_SUBSCRIPTION_ID && lastError != Errors.UNSUPPORTED_COMPRESSION_TYPE) {
            return Errors.THROTTLING_QUOTA_EXCEEDED;
        }
        lastError = Errors.NONE;
        return Errors.NONE;
    }

    /// The error for a PushTelemetry request, before its payload is read.
    synchronized Errors onPush(PushTelemetryRequestData push, int maxBytes, long nowNs) {
        lastError = isTerminating ? Errors.INVALID_REQUEST : admit(push, maxBytes, nowNs);
        isTerminating = push.terminating();
        return lastError;
    }

    private Errors admit(PushTelemetryRequestData push, int maxBytes, long nowNs) {
        if (awaitsFirstPush || isDue(nowNs)) {
            beginInterval(nowNs);
            awaitsFirstPush = false;
        } else if (!push.terminating()) {
            return Errors.THROTTLING_QUOTA_EXCEEDED;
        }
        if (push.subscriptionId() != subscriptionId) return Errors.UNKNOWN_SUBSCRIPTION_ID;
        if (push.compressionType() < 0 || push.compressionType() > CompressionType.ZSTD.id)
            return Errors.UNSUPPORTED_COMPRESSION_TYPE;
        return push.metrics().remaining() > maxBytes ? Errors.TELEMETRY_TOO_LARGE : Errors.NONE;
    }

    private boolean isDue(long nowNs) {
        return nowNs - nextDueNs >= -TOLERANCE_NS;
    }

    private void beginInterval(long nowNs) {
        nextDueNs = nowNs + TimeUnit.MILLISECONDS.toNanos(intervalMs);
    }
}
