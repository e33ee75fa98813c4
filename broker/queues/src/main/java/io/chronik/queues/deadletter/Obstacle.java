package io.chronik.queues.deadletter;

import static io.chronik.net.response.ErrorResponses.causeOf;

import io.chronik.api.request.ErrorMapping;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.protocol.Errors;

/// Why an attempt to write dead letters failed.
///
/// @param reason what is wrong, and how to fix it; never a record's contents
record Obstacle(Scope scope, String reason) {
    enum Scope {
        /// Usually over within seconds, such as a change of leader.
        PASSING,
        /// Like [#PASSING] at first, and like [#RECORD] if it lasts.
        STORE,
        /// Concerns all dead letters, until an operator acts.
        TOPIC,
        /// Like [#TOPIC], but a smaller batch may still fit on the disk.
        DISK,
        /// Concerns only some records, so the others can go on.
        RECORD
    }

    static Obstacle tooLarge(Destination.Ready to, long offset, int sizeBytes) {
        String topic = to.partition().topic();
        return new Obstacle(
                Scope.RECORD,
                "the dead letter of offset " + offset + " has " + sizeBytes + " bytes with its headers, more than "
                        + topic + " accepts. " + Destination.alter(topic, "max.message.bytes=" + 2L * sizeBytes));
    }

    static Obstacle lacksKey(Destination.Ready to, long offset) {
        String topic = to.partition().topic();
        return new Obstacle(
                Scope.RECORD,
                "the dead letter of offset " + offset + " has no key, and " + topic + " is compacted. "
                        + Destination.alter(topic, "cleanup.policy=delete"));
    }

    static Obstacle ofCreation(String topic, Throwable failure) {
        return new Obstacle(
                Scope.TOPIC,
                "the dead-letter topic " + topic + " cannot be created ("
                        + causeOf(failure).getMessage() + "). Fix that, or create it with " + Destination.ENABLE
                        + "=true");
    }

    static Obstacle ofRead(TopicIdPartition from, long offset, Throwable failure) {
        Errors error = ErrorMapping.of(failure);
        String record = "offset " + offset + " of " + from.topicPartition() + " cannot be read";
        if (causeOf(failure) instanceof NotDownloaded)
            return new Obstacle(Scope.STORE, record + " from the object store. Check the store");
        return switch (error) {
            case MESSAGE_TOO_LARGE ->
                new Obstacle(Scope.RECORD, record + ": " + causeOf(failure).getMessage());
            case CORRUPT_MESSAGE ->
                new Obstacle(Scope.RECORD, record + " because it is corrupt. See chronik health for damaged logs");
            case UNKNOWN_TOPIC_ID ->
                new Obstacle(
                        Scope.PASSING,
                        record + " because its topic is in the trash. Restore that, if need be under another name, or"
                                + " purge it and lose the record");
            default -> new Obstacle(Scope.PASSING, record + " (" + error + "). See chronik health");
        };
    }

    static Obstacle ofWrite(TopicIdPartition to, long offset, Throwable failure) {
        Errors error = ErrorMapping.of(failure);
        String topic = to.topic();
        String partition = "the dead-letter partition " + to.topicPartition();
        String rejects = topic + " rejects the dead letter of offset " + offset;
        return switch (error) {
            case MESSAGE_TOO_LARGE, RECORD_LIST_TOO_LARGE ->
                new Obstacle(
                        Scope.RECORD,
                        rejects + " as too large. Raise the topic's max.message.bytes,"
                                + " max.decompressed.message.bytes or segment.bytes");
            case INVALID_TIMESTAMP ->
                new Obstacle(
                        Scope.RECORD,
                        rejects + " because of the original's timestamp. "
                                + Destination.alter(topic, "message.timestamp.type=LogAppendTime"));
            case INVALID_RECORD, CORRUPT_MESSAGE ->
                new Obstacle(
                        Scope.RECORD,
                        rejects + " as invalid. Set the topic's chronik.key.schema.validation and"
                                + " chronik.value.schema.validation to off");
            case NOT_ENOUGH_REPLICAS, NOT_ENOUGH_REPLICAS_AFTER_APPEND ->
                new Obstacle(
                        Scope.TOPIC,
                        partition + " has fewer in-sync replicas than min.insync.replicas. Start the nodes that"
                                + " chronik health reports as missing");
            case KAFKA_STORAGE_ERROR ->
                new Obstacle(
                        Scope.DISK, partition + " is on a disk that is full or has failed. Free space on its leader");
            default ->
                new Obstacle(Scope.PASSING, partition + " cannot be written (" + error + "). See chronik health");
        };
    }
}
