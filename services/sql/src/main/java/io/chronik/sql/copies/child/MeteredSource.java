package io.chronik.sql.copies.child;

import static java.util.Objects.requireNonNull;

import io.chronik.admin.record.PartitionSource;
import io.chronik.admin.scan.CommittedRecords;
import io.chronik.admin.scan.PartitionRange;
import io.chronik.admin.scan.ScannedTopic;
import io.chronik.admin.scan.TopicSource;
import io.chronik.admin.schema.RecordDecoder;
import io.chronik.admin.schema.RegistryClient;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.jspecify.annotations.Nullable;

/// Throttles the reads of a source, and ends a scan early when it has read enough for one file. Thread-safe.
final class MeteredSource implements TopicSource {
    private final TopicSource source;
    private final long bytesPerSecond;

    // Guarded by this object's monitor.
    private long resumeNs = System.nanoTime();
    private @Nullable PartitionRange unread;
    private long limitBytes;
    private long readBytes;

    MeteredSource(TopicSource source, long bytesPerSecond) {
        this.source = source;
        this.bytesPerSecond = bytesPerSecond;
    }

    /// Until [#endLimit], `range` is read from its start on, and seems to have no records after about `maxBytes`.
    synchronized void limit(PartitionRange range, long maxBytes) {
        unread = range;
        limitBytes = maxBytes;
        readBytes = 0;
    }

    /// How far the limited range has been read.
    synchronized long endOffset() {
        return requireNonNull(unread).start();
    }

    synchronized long limitedBytes() {
        return readBytes;
    }

    synchronized void endLimit() {
        unread = null;
    }

    @Override
    public synchronized CommittedRecords read(ScannedTopic topic, PartitionRange range, int maxBytes) {
        PartitionRange limited = unread;
        if (limited != null && readBytes > 0 && readBytes >= limitBytes)
            return new CommittedRecords(
                    topic.name(), range, new PartitionSource.Chunk(MemoryRecords.EMPTY, List.of(), 0));
        if (limited != null && (range.partition() != limited.partition() || range.start() != limited.start()))
            throw new IllegalStateException("a copy of " + limited + " must be read in order, but not at " + range);
        while (resumeNs - System.nanoTime() > 0) LockSupport.parkNanos(resumeNs - System.nanoTime());
        long beganNs = System.nanoTime();
        CommittedRecords cursor = source.read(topic, range, maxBytes);
        resumeNs = beganNs + TimeUnit.SECONDS.toNanos(cursor.sizeBytes()) / bytesPerSecond;
        if (limited != null) {
            unread = limited.from(cursor.nextOffset());
            readBytes += cursor.sizeBytes();
        }
        return cursor;
    }

    @Override
    public List<ScannedTopic> topics() {
        return source.topics();
    }

    @Override
    public Optional<ScannedTopic> find(String name) {
        return source.find(name);
    }

    @Override
    public List<PartitionRange> ranges(ScannedTopic topic, Collection<Integer> partitions) {
        return source.ranges(topic, partitions);
    }

    @Override
    public OptionalLong firstAtOrAfter(ScannedTopic topic, int partition, long timestampMs) {
        return source.firstAtOrAfter(topic, partition, timestampMs);
    }

    @Override
    public List<PartitionRange> between(ScannedTopic topic, List<PartitionRange> ranges, long firstMs, long lastMs) {
        return source.between(topic, ranges, firstMs, lastMs);
    }

    @Override
    public RecordDecoder decoder() {
        return source.decoder();
    }

    @Override
    public RegistryClient registry() {
        return source.registry();
    }

    /// The source outlives one file.
    @Override
    public void close() {}
}
