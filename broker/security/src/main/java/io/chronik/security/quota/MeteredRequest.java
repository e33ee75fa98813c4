package io.chronik.security.quota;

import io.chronik.net.ClientRequest;
import io.chronik.net.ConnectionControl;
import io.chronik.net.DelegatingRequest;
import io.chronik.security.quota.ThrottlingHandler.Quotas;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.requests.ProduceRequest;
import org.apache.kafka.common.requests.ShareAcknowledgeResponse;
import org.apache.kafka.common.requests.ShareFetchResponse;

/// A request whose cost is charged to its client's quotas when it completes. If a quota is exceeded, the response
/// carries the throttle time and the connection is paused. The response itself is not delayed.
///
/// A share consumer must be able to acknowledge before its locks expire. So its connection is paused only briefly,
/// and it waits the throttle time before it acquires again.
final class MeteredRequest extends DelegatingRequest {
    private static final long HANDLING = -1;
    private static final long SHARE_PAUSE_MS = 10;

    private final ConnectionControl connection;
    private final ClientQuotas clientQuotas;
    private final Quotas quotas;
    private final AtomicLong throttledUntilNs;
    /// The time spent on the event loop, or [#HANDLING] while the handler is still running there.
    private volatile long spentNs = HANDLING;
    /// The time of the completed work off the event loop.
    private final AtomicLong offLoopNs = new AtomicLong();
    /// When the current work off the event loop started; 0 if there is none.
    private volatile long offLoopSinceNs;

    MeteredRequest(
            ClientRequest request,
            ConnectionControl connection,
            ClientQuotas clientQuotas,
            Quotas quotas,
            AtomicLong throttledUntilNs) {
        super(request);
        this.throttledUntilNs = throttledUntilNs;
        this.connection = connection;
        this.clientQuotas = clientQuotas;
        this.quotas = quotas;
    }

    void onHandled() {
        if (quotas.time() != null) spentNs = clientQuotas.nowNs() - receivedNs();
    }

    @Override
    public void offLoop(Runnable work) {
        super.offLoop(() -> {
            if (quotas.time() == null || offLoopSinceNs != 0) {
                work.run();
                return;
            }
            long sinceNs = clientQuotas.nowNs();
            offLoopSinceNs = sinceNs;
            work.run();
            offLoopSinceNs = 0;
            offLoopNs.addAndGet(clientQuotas.nowNs() - sinceNs);
        });
    }

    @Override
    public void reply(AbstractResponse response) {
        // The response can already carry a throttle time from the controller's mutation quota.
        long waitMs = Math.max(response.throttleTimeMs(), Math.max(waitForBytes(response), waitForTime()));
        if (waitMs > 0 && (response instanceof ShareFetchResponse || response instanceof ShareAcknowledgeResponse)) {
            // The requests of a consumer that waits do not prolong its wait, or others with its quota could starve it.
            if (throttleMs() == 0) throttledUntilNs.set(clientQuotas.nowNs() + TimeUnit.MILLISECONDS.toNanos(waitMs));
            waitMs = Math.min(waitMs, SHARE_PAUSE_MS);
        }
        if (waitMs > 0) {
            response.maybeSetThrottleTimeMs((int) Math.min(Integer.MAX_VALUE, waitMs));
            connection.pause(waitMs);
        }
        super.reply(response);
    }

    @Override
    public long throttleMs() {
        return Math.max(0, Math.ceilDiv(throttledUntilNs.get() - clientQuotas.nowNs(), 1_000_000));
    }

    @Override
    public void replyNothing() {
        long waitMs = waitForProduced();
        if (waitMs > 0) connection.pause(waitMs);
        super.replyNothing();
    }

    private long waitForBytes(AbstractResponse response) {
        if (quotas.fetch() != null && response instanceof FetchResponse fetched) {
            long bytes = fetched.data().responses().stream()
                    .flatMap(topic -> topic.partitions().stream())
                    .mapToLong(FetchResponse::recordsSize)
                    .sum();
            return clientQuotas.take(quotas.fetch(), (double) bytes);
        }
        if (quotas.fetch() != null && response instanceof ShareFetchResponse fetched) {
            long bytes = fetched.data().responses().stream()
                    .flatMap(topic -> topic.partitions().stream())
                    .mapToLong(ShareFetchResponse::recordsSize)
                    .sum();
            return bytes == 0 ? 0 : clientQuotas.take(quotas.fetch(), (double) bytes);
        }
        return waitForProduced();
    }

    private long waitForProduced() {
        return quotas.produce() != null && body() instanceof ProduceRequest
                ? clientQuotas.take(quotas.produce(), bytes())
                : 0;
    }

    /// `request_percentage` is in percent of one thread's time, so 10 ms cost one unit.
    private long waitForTime() {
        if (quotas.time() == null) return 0;
        long ns = spentNs == HANDLING ? clientQuotas.nowNs() - receivedNs() : spentNs;
        long sinceNs = offLoopSinceNs;
        ns += offLoopNs.get() + (sinceNs == 0 ? 0 : clientQuotas.nowNs() - sinceNs);
        return clientQuotas.take(quotas.time(), ns / 1e7);
    }

    @Override
    public void fail(Throwable failure) {
        long waitMs = Math.max(waitForProduced(), waitForTime());
        if (waitMs > 0) connection.pause(waitMs);
        super.fail(failure);
    }
}
