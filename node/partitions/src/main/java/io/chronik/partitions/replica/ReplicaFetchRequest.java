package io.chronik.partitions.replica;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToIntFunction;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchRequestData.ForgottenTopic;
import org.apache.kafka.common.message.FetchRequestData.ReplicaState;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.FetchRequest;

/// Builds a follower's Fetch request. The builder in kafka-clients cannot set the follower's high watermark
/// (KIP-1166).
final class ReplicaFetchRequest extends AbstractRequest.Builder<FetchRequest> {
    /// The first version that has the follower's broker epoch (KIP-903).
    private static final short FIRST_VERSION = 15;

    private final FetchRequestData data;

    ReplicaFetchRequest(FetchRequestData data) {
        super(ApiKeys.FETCH, FIRST_VERSION, ApiKeys.FETCH.latestVersion(false));
        this.data = data;
    }

    static ReplicaFetchRequest of(
            PendingFetches.Sent sent,
            ReplicaState follower,
            int sessionId,
            int sessionEpoch,
            ReplicaFetchSettings settings,
            ToIntFunction<PendingFetches.Fetch> partitionBytes) {
        return new ReplicaFetchRequest(new FetchRequestData()
                .setReplicaState(follower)
                .setMaxWaitMs(settings.maxWaitMs())
                .setMinBytes(1)
                .setMaxBytes(settings.responseBytes())
                .setSessionId(sessionId)
                .setSessionEpoch(sessionEpoch)
                .setTopics(topics(sent.fetches(), partitionBytes))
                .setForgottenTopicsData(forgotten(sent.forgotten())));
    }

    private static List<FetchTopic> topics(
            List<PendingFetches.Fetch> fetches, ToIntFunction<PendingFetches.Fetch> partitionBytes) {
        Map<Uuid, FetchTopic> topics = new LinkedHashMap<>();
        for (PendingFetches.Fetch fetch : fetches) {
            ReplicaKey key = fetch.key();
            var point = fetch.point();
            topics.computeIfAbsent(key.topicId(), id -> new FetchTopic().setTopicId(id))
                    .partitions()
                    .add(CompactionFields.withSettledOffset(new FetchPartition(), point.settledOffset())
                            .setPartition(key.partition())
                            .setCurrentLeaderEpoch(point.leaderEpoch())
                            .setFetchOffset(point.fetchOffset())
                            .setLastFetchedEpoch(point.lastFetchedEpoch())
                            .setLogStartOffset(point.logStartOffset())
                            .setHighWatermark(point.highWatermark())
                            .setPartitionMaxBytes(partitionBytes.applyAsInt(fetch)));
        }
        return new ArrayList<>(topics.values());
    }

    private static List<ForgottenTopic> forgotten(List<ReplicaKey> keys) {
        Map<Uuid, ForgottenTopic> topics = new LinkedHashMap<>();
        for (ReplicaKey key : keys) {
            topics.computeIfAbsent(key.topicId(), id -> new ForgottenTopic().setTopicId(id))
                    .partitions()
                    .add(key.partition());
        }
        return new ArrayList<>(topics.values());
    }

    @Override
    public FetchRequest build(short version) {
        return new FetchRequest(data, version);
    }
}
