package io.chronik.queues.partition.stored;

/// Unfinished records, whatever the start offset and Kafka's ranges say about them. Both offsets are inclusive.
///
/// @param notBeforeMs the end of their back-off, or 0
/// @param keyHash of a record that holds back its key, or 0. It serves while the record cannot be read.
public record ListedRange(
        long firstOffset, long lastOffset, int deliveryCount, long notBeforeMs, boolean archiving, long keyHash) {

    ListedRange slice(long first, long last) {
        return new ListedRange(first, last, deliveryCount, notBeforeMs, archiving, keyHash);
    }
}
