package io.chronik.server.fetch;

import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.record.internal.RecordBatch;

/// One partition in a consumer's fetch, identified by topic name (`topicId` is ZERO_UUID) or by id (`topic` is
/// empty). `currentLeaderEpoch` is -1 if the client sent none.
record FetchTarget(
        String topic,
        Uuid topicId,
        int partition,
        long fetchOffset,
        int maxBytes,
        int currentLeaderEpoch,
        int lastFetchedEpoch) {

    /// Identifies a target within a session.
    record Key(String topic, Uuid topicId, int partition) {}

    /// In a Fetch, any negative epoch means none. In ListOffsets and OffsetForLeaderEpoch only -1 does.
    static FetchTarget of(FetchTopic topic, FetchPartition partition) {
        return new FetchTarget(
                topic.topic(),
                topic.topicId(),
                partition.partition(),
                partition.fetchOffset(),
                partition.partitionMaxBytes(),
                Math.max(RecordBatch.NO_PARTITION_LEADER_EPOCH, partition.currentLeaderEpoch()),
                partition.lastFetchedEpoch());
    }

    Key key() {
        return new Key(topic, topicId, partition);
    }
}
