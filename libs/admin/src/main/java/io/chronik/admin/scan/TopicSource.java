package io.chronik.admin.scan;

import io.chronik.admin.schema.RecordDecoder;
import io.chronik.admin.schema.RegistryClient;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/// The committed records of the topics that one principal may read. Thread-safe.
///
/// Every method blocks, and retries while leaders change. If it cannot answer in time, it throws a `Failure` that names
/// the partition. If Kafka has an exception for the reason, such as `TopicAuthorizationException`, that is the cause.
/// An interrupt ends the wait with a `Failure` too.
public interface TopicSource extends AutoCloseable {
    /// The topics that the principal may describe, sorted by name. Internal topics are included.
    List<ScannedTopic> topics();

    /// Empty if there is no topic of exactly this name. Fails unless the principal may read the topic.
    Optional<ScannedTopic> find(String name);

    /// The ranges from the log start offset to the last stable offset, for each partition in order. The ends include
    /// every committed record that was acknowledged before the call.
    List<PartitionRange> ranges(ScannedTopic topic, Collection<Integer> partitions);

    /// Fixes the ends that [#ranges] returns for these topics from now on. They are high watermarks, and a transaction
    /// that is open there stays invisible without holding back other records.
    ///
    /// @param needsEnds false to ask only which topics are compacted
    default Cut cut(List<ScannedTopic> topics, boolean needsEnds) {
        return Cut.NONE;
    }

    /// The offset below which no transaction was open at the [#cut].
    default long stableOffset(ScannedTopic topic, int partition) {
        return Long.MAX_VALUE;
    }

    /// The offset of the first committed or aborted record whose timestamp is at least `timestampMs`.
    OptionalLong firstAtOrAfter(ScannedTopic topic, int partition, long timestampMs);

    /// The parts of `ranges` that can have records with a timestamp from `firstMs` to `lastMs`, both inclusive. They
    /// may have other records too. None is empty, and they are sorted by partition and offset.
    List<PartitionRange> between(ScannedTopic topic, List<PartitionRange> ranges, long firstMs, long lastMs);

    /// Reads the beginning of a range that is not empty: about `maxBytes`, and at least one batch. Continue at
    /// [CommittedRecords#nextOffset]. If the start of the range has been deleted, the cause of the failure is an
    /// `OffsetOutOfRangeException`.
    CommittedRecords read(ScannedTopic topic, PartitionRange range, int maxBytes);

    /// Decodes records that have a schema, with the principal's permissions in the schema registry.
    RecordDecoder decoder();

    /// The schema registry, with the principal's permissions.
    RegistryClient registry();

    @Override
    void close();
}
