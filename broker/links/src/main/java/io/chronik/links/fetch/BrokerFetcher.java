package io.chronik.links.fetch;

import io.chronik.host.config.HostPort;
import io.chronik.links.mirror.SourceFetch;
import io.chronik.links.source.SourceClient;
import io.chronik.links.source.SourceClient.Purpose;
import io.chronik.links.source.SourceResponse;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.FetchSessionHandler;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.FetchResponse;
import org.jspecify.annotations.Nullable;

/// Fetches the partitions that one broker of the source leads, as a `read_uncommitted` consumer with a fetch session
/// (KIP-227). One request is in flight. The next is sent as soon as the records are in the page cache, while they are
/// synced and replicated. A partition that is not ready is left out.
final class BrokerFetcher {
    /// The last version that identifies topics by name.
    private static final short VERSION_WITH_NAMES = 12;

    private static final int MAX_WAIT_MS = 500;
    private static final int MIN_WAIT_MS = 10;
    private static final int SMALL_RESPONSE_BYTES = 64 << 10;
    /// Building a request visits every partition, so a trickle of records into many partitions is fetched less often.
    private static final int PARTITIONS_PER_PAUSE_MS = 100;

    private record Requested(MirrorTask task, long ticket, long offset) {}

    /// A session's response leaves out a partition whose offsets have not changed.
    private record Offsets(long highWatermark, long lastStableOffset, long logStartOffset) {}

    private final HostPort broker;
    private final SourceClient client;
    private final LinkThrottle throttle;
    private final FetchBudget budget;
    private final Runnable refreshLeaders;
    private final FetchSessionHandler session = new FetchSessionHandler(SourceClient.silentLog(), 0);
    /// A partition that got records moves to the end, so that a backlog does not starve the others.
    private final Set<MirrorTask> tasks = new LinkedHashSet<>();

    private final Map<TopicPartition, Offsets> lastOffsets = new HashMap<>();
    private int failureCount;
    private long notBeforeMs = Long.MIN_VALUE;

    BrokerFetcher(
            HostPort broker, SourceClient client, LinkThrottle throttle, FetchBudget budget, Runnable refreshLeaders) {
        this.broker = broker;
        this.client = client;
        this.throttle = throttle;
        this.budget = budget;
        this.refreshLeaders = refreshLeaders;
    }

    void add(MirrorTask task) {
        tasks.add(task);
    }

    void remove(MirrorTask task) {
        tasks.remove(task);
    }

    boolean isEmpty() {
        return tasks.isEmpty();
    }

    /// Sends a fetch of at most `maxBytes` if one is due. Returns the time until one may be due without any event.
    long fetchIfDue(int maxBytes, long nowMs) {
        if (!client.isIdle(broker, Purpose.FETCH)) return Long.MAX_VALUE;
        if (budget.isExhausted()) return MIN_WAIT_MS;
        if (nowMs < notBeforeMs) return notBeforeMs - nowMs;
        long throttledMs = throttle.delayMs(nowMs);
        if (throttledMs > 0) return throttledMs;
        List<Requested> requested = new ArrayList<>();
        long waitMs = MAX_WAIT_MS;
        for (MirrorTask task : tasks) {
            long offset = task.fetchOffset();
            if (offset >= 0) requested.add(new Requested(task, task.ticket(), offset));
            else waitMs = Math.min(waitMs, Math.max(MIN_WAIT_MS, task.readyInMs(nowMs)));
        }
        if (requested.isEmpty()) return Long.MAX_VALUE;
        client.send(
                broker,
                Purpose.FETCH,
                request(requested, throttle.fetchBytes(maxBytes), (int) waitMs),
                waitMs + client.requestTimeoutMs(),
                response -> onResponse(requested, nowMs, response));
        return Long.MAX_VALUE;
    }

    private FetchRequest.Builder request(List<Requested> requested, int maxBytes, int waitMs) {
        FetchSessionHandler.Builder next = session.newBuilder(requested.size(), false);
        for (Requested each : requested) {
            SourceLeader leader = each.task().requireLeader();
            next.add(
                    each.task().name(),
                    new FetchRequest.PartitionData(
                            leader.topicId(),
                            each.offset(),
                            FetchRequest.INVALID_LOG_START_OFFSET,
                            SourceClient.FETCH_BYTES,
                            leader.leaderEpoch()));
        }
        FetchSessionHandler.FetchRequestData data = next.build();
        lastOffsets.keySet().retainAll(data.sessionPartitions().keySet());
        short version = data.canUseTopicIds() ? ApiKeys.FETCH.latestVersion() : VERSION_WITH_NAMES;
        return FetchRequest.Builder.forConsumer(version, waitMs, 1, data.toSend())
                .isolationLevel(IsolationLevel.READ_UNCOMMITTED)
                .setMaxBytes(maxBytes)
                .metadata(data.metadata())
                .removed(data.toForget())
                .replaced(data.toReplace());
    }

    private void onResponse(List<Requested> requested, long sentMs, SourceResponse response) {
        switch (response) {
            case SourceResponse.Failed(String cause, boolean _) -> {
                session.handleError(new IllegalStateException(cause));
                retryAll(requested, cause);
            }
            case SourceResponse.Received(var body, short version, Runnable release) -> {
                FetchResponse fetched = (FetchResponse) body;
                if (session.handleResponse(fetched, version)) {
                    failureCount = 0;
                    deliver(requested, sentMs, fetched, version, release);
                } else {
                    release.run();
                    onSessionReset(requested, fetched.error());
                }
            }
        }
    }

    /// The source has evicted the session, or has throttled a request that would have begun one.
    private void onSessionReset(List<Requested> requested, Errors error) {
        notBeforeMs = FetcherEvents.nowMs() + FetcherEvents.BACKOFF.afterFailures(failureCount++);
        switch (error) {
            case NONE, FETCH_SESSION_ID_NOT_FOUND, INVALID_FETCH_SESSION_EPOCH -> {}
            default -> retryAll(requested, "the source broker " + broker + " rejected a fetch with " + error.name());
        }
    }

    private void retryAll(List<Requested> requested, String cause) {
        for (Requested each : requested) {
            if (each.task().holds(each.ticket())) each.task().retry(cause);
        }
        refreshLeaders.run();
    }

    private void deliver(List<Requested> requested, long sentMs, FetchResponse response, short version, Runnable free) {
        Map<TopicPartition, PartitionData> partitions = response.responseData(session.sessionTopicNames(), version);
        long bytes = 0;
        for (Map.Entry<TopicPartition, PartitionData> entry : partitions.entrySet()) {
            PartitionData data = entry.getValue();
            bytes += FetchResponse.recordsSize(data);
            if (data.errorCode() != Errors.NONE.code()) lastOffsets.remove(entry.getKey());
            else
                lastOffsets.put(
                        entry.getKey(),
                        new Offsets(data.highWatermark(), data.lastStableOffset(), data.logStartOffset()));
        }
        long nowMs = FetcherEvents.nowMs();
        throttle.onReceived(bytes, nowMs);
        if (bytes < SMALL_RESPONSE_BYTES) notBeforeMs = nowMs + requested.size() / PARTITIONS_PER_PAUSE_MS;
        // A throttled response is empty whatever the partitions contain.
        boolean throttled = response.throttleTimeMs() > 0;
        FetchBudget.Lease lease = budget.lease(bytes, free);
        for (Requested each : requested) {
            PartitionData data = partitions.get(each.task().name());
            if (each.task().holds(each.ticket()) && (data != null || !throttled))
                deliver(each, data, bytes == 0 && !throttled, sentMs, lease);
        }
        lease.release();
    }

    private void deliver(
            Requested requested,
            @Nullable PartitionData data,
            boolean exhaustive,
            long sentMs,
            FetchBudget.Lease lease) {
        MirrorTask task = requested.task();
        Errors error = data == null ? Errors.NONE : Errors.forCode(data.errorCode());
        Offsets offsets = lastOffsets.get(task.name());
        if (error == Errors.OFFSET_OUT_OF_RANGE) {
            task.onOutOfRange();
        } else if (error != Errors.NONE) {
            task.retry(PartitionErrors.describe(error, task.name().topic()));
            refreshLeaders.run();
        } else if (offsets != null) {
            MemoryRecords records =
                    data == null ? MemoryRecords.EMPTY : (MemoryRecords) FetchResponse.recordsOrFail(data);
            if (records.sizeInBytes() > 0 && tasks.remove(task)) tasks.add(task);
            task.onFetched(
                    new SourceFetch(
                            requested.offset(), records, offsets.highWatermark(), offsets.logStartOffset(), exhaustive),
                    offsets.lastStableOffset(),
                    sentMs,
                    lease);
        }
    }
}
