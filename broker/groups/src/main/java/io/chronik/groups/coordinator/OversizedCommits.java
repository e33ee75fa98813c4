package io.chronik.groups.coordinator;

import io.chronik.coordinators.CoordinatorLog;
import java.util.Objects;
import org.apache.kafka.common.TopicPartition;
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

    OffsetCommitResponseData explain(OffsetCommitRequestData request, OffsetCommitResponseData response) {
        var failed = response.topics().stream()
                .flatMap(topic -> topic.partitions().stream())
                .filter(offset -> offset.errorCode() == Errors.UNKNOWN_SERVER_ERROR.code())
                .toList();
        if (failed.isEmpty()) return response;
        long sizeBytes = 0;
        for (var topic : request.topics()) {
            for (var offset : topic.partitions())
                sizeBytes += recordBytes(request.groupId(), topic.name(), offset.committedMetadata());
        }
        if (exceedsBatch(sizeBytes))
            failed.forEach(offset -> offset.setErrorCode(Errors.INVALID_COMMIT_OFFSET_SIZE.code()));
        return response;
    }

    TxnOffsetCommitResponseData explain(TxnOffsetCommitRequestData request, TxnOffsetCommitResponseData response) {
        var failed = response.topics().stream()
                .flatMap(topic -> topic.partitions().stream())
                .filter(offset -> offset.errorCode() == Errors.UNKNOWN_SERVER_ERROR.code())
                .toList();
        if (failed.isEmpty()) return response;
        long sizeBytes = 0;
        for (var topic : request.topics()) {
            for (var offset : topic.partitions())
                sizeBytes += recordBytes(request.groupId(), topic.name(), offset.committedMetadata());
        }
        if (exceedsBatch(sizeBytes))
            failed.forEach(offset -> offset.setErrorCode(Errors.INVALID_COMMIT_OFFSET_SIZE.code()));
        return response;
    }

    private static long recordBytes(String groupId, String topic, @Nullable String metadata) {
        return RECORD_BYTES + (long) Utils.utf8Length(groupId + topic + Objects.toString(metadata, ""));
    }

    private boolean exceedsBatch(long sizeBytes) {
        return DefaultRecordBatch.RECORD_BATCH_OVERHEAD + sizeBytes
                > log.maxMessageSizeBytes(new TopicPartition(Topic.GROUP_METADATA_TOPIC_NAME, 0));
    }
}
