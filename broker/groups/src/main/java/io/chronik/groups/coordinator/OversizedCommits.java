package io.chronik.groups.coordinator;

import io.chronik.coordinators.CoordinatorLog;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InvalidCommitOffsetSizeException;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/// The offsets of one commit are one batch of `__consumer_offsets`. Kafka's coordinator reports a batch that is too
/// large as UNKNOWN_SERVER_ERROR, which this replaces with the protocol's error for that case.
record OversizedCommits(CoordinatorLog log) {
    /// An upper bound on a record without its texts.
    private static final int RECORD_BYTES = 80;

    /// Kafka's coordinator builds a batch before it checks its size, and each record repeats the group id. A batch that
    /// is not far too large may still fit once it is compressed.
    private static final int MAX_BUILT_BYTES = 16 << 20;

    /// @throws InvalidCommitOffsetSizeException if the batch is too large even to be built
    void check(long sizeBytes) {
        if (sizeBytes > MAX_BUILT_BYTES && exceedsBatch(sizeBytes / 2))
            throw new InvalidCommitOffsetSizeException(
                    "The offsets do not fit into one batch. Commit fewer at a time.");
    }

    OffsetCommitResponseData explain(long sizeBytes, OffsetCommitResponseData response) {
        for (var topic : response.topics())
            for (var offset : topic.partitions()) offset.setErrorCode(explain(sizeBytes, offset.errorCode()));
        return response;
    }

    TxnOffsetCommitResponseData explain(long sizeBytes, TxnOffsetCommitResponseData response) {
        for (var topic : response.topics())
            for (var offset : topic.partitions()) offset.setErrorCode(explain(sizeBytes, offset.errorCode()));
        return response;
    }

    private short explain(long sizeBytes, short errorCode) {
        return errorCode == Errors.UNKNOWN_SERVER_ERROR.code() && exceedsBatch(sizeBytes)
                ? Errors.INVALID_COMMIT_OFFSET_SIZE.code()
                : errorCode;
    }

    static long sizeBytes(OffsetCommitRequestData request) {
        long sizeBytes = 0;
        for (var topic : request.topics()) {
            sizeBytes += topic.partitions().size() * keyBytes(request.groupId(), topic.name());
            for (var offset : topic.partitions()) sizeBytes += textBytes(offset.committedMetadata());
        }
        return sizeBytes;
    }

    static long sizeBytes(TxnOffsetCommitRequestData request) {
        long sizeBytes = 0;
        for (var topic : request.topics()) {
            sizeBytes += topic.partitions().size() * keyBytes(request.groupId(), topic.name());
            for (var offset : topic.partitions()) sizeBytes += textBytes(offset.committedMetadata());
        }
        return sizeBytes;
    }

    private static long keyBytes(String groupId, String topic) {
        return RECORD_BYTES + textBytes(groupId) + textBytes(topic);
    }

    private static long textBytes(@Nullable String text) {
        return text == null ? 0 : Utils.utf8Length(text);
    }

    private boolean exceedsBatch(long sizeBytes) {
        return DefaultRecordBatch.RECORD_BATCH_OVERHEAD + sizeBytes
                > log.maxMessageSizeBytes(new TopicPartition(Topic.GROUP_METADATA_TOPIC_NAME, 0));
    }
}
