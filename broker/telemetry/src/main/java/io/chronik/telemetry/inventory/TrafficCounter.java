package io.chronik.telemetry.inventory;

import io.chronik.admin.client.ClientInfo.Role;
import java.util.EnumSet;
import java.util.Set;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.BaseRecords;
import org.apache.kafka.common.requests.AbstractResponse;
import org.jspecify.annotations.Nullable;

/// Adds the bytes, errors and latencies in requests and responses to their client. For records without errors it
/// allocates nothing, and looks up each topic once. Thread-safe.
record TrafficCounter(TrackedClient client) {
    /// Every healthy member of a group gets these.
    private static final Set<Errors> ROUTINE = EnumSet.of(
            Errors.NONE,
            Errors.MEMBER_ID_REQUIRED,
            Errors.REBALANCE_IN_PROGRESS,
            Errors.COORDINATOR_LOAD_IN_PROGRESS,
            Errors.COORDINATOR_NOT_AVAILABLE,
            Errors.NOT_COORDINATOR,
            Errors.UNKNOWN_SUBSCRIPTION_ID);

    void onProduce(ProduceRequestData request, long nowNs) {
        for (var topic : request.topicData()) {
            long sizeBytes = 0;
            for (var partition : topic.partitionData()) sizeBytes += sizeOf(partition.records());
            TopicActivity activity = topic(Role.produce, topic.name(), topic.topicId(), nowNs);
            if (activity != null) activity.add(sizeBytes, 0);
        }
    }

    void onResponse(AbstractResponse response, long receivedNs, long nowNs) {
        switch (response.data()) {
            case ProduceResponseData produced -> onProduced(produced, nowNs - receivedNs, nowNs);
            case FetchResponseData fetched -> onFetched(fetched, nowNs);
            case ShareFetchResponseData acquired -> onShareFetched(acquired, nowNs);
            default ->
                response.errorCounts().forEach((error, count) -> onErrors(response.apiKey(), error, count, nowNs));
        }
    }

    private void onProduced(ProduceResponseData response, long latencyNs, long nowNs) {
        for (var topic : response.responses()) {
            int errors = 0;
            for (var partition : topic.partitionResponses())
                errors += onCode(ApiKeys.PRODUCE, partition.errorCode(), nowNs);
            TopicActivity activity = topic(Role.produce, topic.name(), topic.topicId(), nowNs);
            if (activity != null) activity.onProduced(errors, latencyNs, nowNs);
        }
    }

    private void onFetched(FetchResponseData response, long nowNs) {
        onCode(ApiKeys.FETCH, response.errorCode(), nowNs);
        for (var topic : response.responses()) {
            long sizeBytes = 0;
            int errors = 0;
            for (var partition : topic.partitions()) {
                sizeBytes += sizeOf(partition.records());
                errors += onCode(ApiKeys.FETCH, partition.errorCode(), nowNs);
            }
            TopicActivity activity = topic(Role.consume, topic.topic(), topic.topicId(), nowNs);
            if (activity != null) activity.add(sizeBytes, errors);
        }
    }

    private void onShareFetched(ShareFetchResponseData response, long nowNs) {
        onCode(ApiKeys.SHARE_FETCH, response.errorCode(), nowNs);
        for (var topic : response.responses()) {
            long sizeBytes = 0;
            int errors = 0;
            for (var partition : topic.partitions()) {
                sizeBytes += sizeOf(partition.records());
                errors += onCode(ApiKeys.SHARE_FETCH, partition.errorCode(), nowNs)
                        + onCode(ApiKeys.SHARE_FETCH, partition.acknowledgeErrorCode(), nowNs);
            }
            TopicActivity activity = topic(Role.share, "", topic.topicId(), nowNs);
            if (activity != null) activity.add(sizeBytes, errors);
        }
    }

    /// Returns 1 for an error, and 0 otherwise.
    private int onCode(ApiKeys api, short errorCode, long nowNs) {
        if (errorCode == Errors.NONE.code()) return 0;
        onErrors(api, Errors.forCode(errorCode), 1, nowNs);
        return 1;
    }

    void onErrors(ApiKeys api, Errors error, int count, long nowNs) {
        if (count > 0 && !ROUTINE.contains(error)) client.onErrors(api, error, count, nowNs);
    }

    /// Null for a topic that does not exist, or that there is no room for.
    private @Nullable TopicActivity topic(Role role, @Nullable String name, Uuid id, long nowNs) {
        return client.topic(role, name != null && id.equals(Uuid.ZERO_UUID) ? name : id, nowNs);
    }

    private static long sizeOf(@Nullable BaseRecords records) {
        return records == null ? 0 : records.sizeInBytes();
    }
}
