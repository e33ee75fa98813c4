package io.chronik.admin.scan;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.chronik.admin.record.PartitionSource;
import io.chronik.admin.schema.RecordDecoder;
import io.chronik.admin.schema.RegistryClient;
import io.chronik.admin.schema.RegistryTransport;
import io.chronik.protocol.Failure;
import io.chronik.schemas.protocol.RegistryResponse;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.errors.OffsetOutOfRangeException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/// Topics in memory, without transactions, and by default with an empty schema registry.
public final class MemoryTopics implements TopicSource {
    private final Map<String, ScannedTopic> topics = new TreeMap<>();
    private final Map<TopicPartition, Log> logs = new HashMap<>();
    private final Set<String> compacted = new HashSet<>();
    private final AtomicLong bytesRead = new AtomicLong();
    private volatile RegistryTransport registry = _ -> RegistryResponse.error(404, "there are no subjects");

    private static final class Log {
        final TreeMap<Long, MemoryRecords> batchesByLastOffset = new TreeMap<>();
        long start;
        long end;
        boolean isOffline;
    }

    public synchronized ScannedTopic create(String name, int partitions) {
        ScannedTopic topic = new ScannedTopic(name, Uuid.randomUuid(), partitions, name.startsWith("__"), true);
        topics.put(name, topic);
        for (int partition : topic.partitions()) logs.put(new TopicPartition(name, partition), new Log());
        return topic;
    }

    /// Appends one batch.
    public void append(String topic, int partition, SimpleRecord... records) {
        append(topic, partition, Compression.NONE, records);
    }

    public synchronized void append(String topic, int partition, Compression compression, SimpleRecord... records) {
        Log log = log(topic, partition);
        MemoryRecords batch = MemoryRecords.withRecords(log.end, compression, records);
        log.end += records.length;
        log.batchesByLastOffset.put(log.end - 1, batch);
    }

    public void append(String topic, int partition, long timestampMs, @Nullable String key, @Nullable String value) {
        append(topic, partition, new SimpleRecord(timestampMs, utf8(key), utf8(value)));
    }

    public synchronized void deleteBefore(String topic, int partition, long offset) {
        log(topic, partition).start = offset;
    }

    /// Removes the batch that ends with this offset, as compaction does.
    public synchronized void removeBatch(String topic, int partition, long lastOffset) {
        compacted.add(topic);
        log(topic, partition).batchesByLastOffset.remove(lastOffset);
    }

    /// Loses the records from a batch on, so that their offsets are used again.
    public synchronized void truncate(String topic, int partition, long baseOffset) {
        Log log = log(topic, partition);
        log.batchesByLastOffset.tailMap(baseOffset).clear();
        log.end = baseOffset;
    }

    public synchronized void takeOffline(String topic, int partition) {
        log(topic, partition).isOffline = true;
    }

    public synchronized void forbid(String name) {
        topics.computeIfPresent(
                name, (_, t) -> new ScannedTopic(name, t.id(), t.partitionCount(), t.isInternal(), false));
    }

    /// Sets what [#registry] talks to. [#decoder] is not affected.
    public void useRegistry(RegistryTransport transport) {
        registry = transport;
    }

    public long bytesRead() {
        return bytesRead.get();
    }

    @Override
    public synchronized List<ScannedTopic> topics() {
        return List.copyOf(topics.values());
    }

    @Override
    public synchronized Optional<ScannedTopic> find(String name) {
        ScannedTopic topic = topics.get(name);
        if (topic != null && !topic.isReadable())
            throw new Failure(
                    "Not authorized to read the topic " + name + ".", new TopicAuthorizationException(Set.of(name)));
        return Optional.ofNullable(topic);
    }

    @Override
    public synchronized List<PartitionRange> ranges(ScannedTopic topic, Collection<Integer> partitions) {
        return partitions.stream()
                .sorted()
                .map(index -> new PartitionRange(index, log(topic.name(), index).start, log(topic.name(), index).end))
                .toList();
    }

    @Override
    public synchronized Cut cut(List<ScannedTopic> wanted, boolean needsEnds) {
        return new Cut(
                List.of(),
                wanted.stream()
                        .filter(topic -> !compacted.contains(topic.name()))
                        .map(ScannedTopic::id)
                        .toList(),
                Optional.empty());
    }

    @Override
    public synchronized OptionalLong firstAtOrAfter(ScannedTopic topic, int partition, long timestampMs) {
        Log log = log(topic.name(), partition);
        for (MemoryRecords batch : log.batchesByLastOffset.values()) {
            for (var record : batch.records()) {
                if (record.offset() >= log.start && record.timestamp() >= timestampMs)
                    return OptionalLong.of(record.offset());
            }
        }
        return OptionalLong.empty();
    }

    /// Keeps exactly the batches that have a record in the interval, so a partition may have many ranges.
    @Override
    public synchronized List<PartitionRange> between(
            ScannedTopic topic, List<PartitionRange> ranges, long firstMs, long lastMs) {
        if (firstMs == Long.MIN_VALUE && lastMs == Long.MAX_VALUE)
            return ranges.stream().filter(range -> !range.isEmpty()).toList();
        List<PartitionRange> kept = new ArrayList<>();
        for (PartitionRange range : ranges) {
            for (MemoryRecords records :
                    log(topic.name(), range.partition()).batchesByLastOffset.values()) {
                var batch = records.batches().iterator().next();
                PartitionRange part = range.from(batch.baseOffset()).before(batch.nextOffset());
                boolean isWanted = false;
                for (var record : batch) isWanted |= record.timestamp() >= firstMs && record.timestamp() <= lastMs;
                if (!isWanted || part.isEmpty()) continue;
                boolean continues = !kept.isEmpty()
                        && kept.getLast().partition() == part.partition()
                        && kept.getLast().end() == part.start();
                kept.add(
                        continues
                                ? new PartitionRange(
                                        part.partition(), kept.removeLast().start(), part.end())
                                : part);
            }
        }
        return List.copyOf(kept);
    }

    @Override
    public synchronized CommittedRecords read(ScannedTopic topic, PartitionRange range, int maxBytes) {
        Log log = log(topic.name(), range.partition());
        if (range.start() < log.start)
            throw new Failure(
                    "Offset " + range.start() + " has been deleted.", new OffsetOutOfRangeException("deleted"));
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        for (MemoryRecords batch :
                log.batchesByLastOffset.tailMap(range.start()).values()) {
            if (bytes.size() > 0 && bytes.size() + batch.sizeInBytes() > maxBytes) break;
            bytes.writeBytes(Utils.toArray(batch.buffer()));
        }
        bytesRead.addAndGet(bytes.size());
        MemoryRecords batches = MemoryRecords.readableRecords(ByteBuffer.wrap(bytes.toByteArray()));
        return new CommittedRecords(topic.name(), range, new PartitionSource.Chunk(batches, List.of(), log.start));
    }

    @Override
    public RecordDecoder decoder() {
        return RecordDecoder.NONE;
    }

    @Override
    public RegistryClient registry() {
        return new RegistryClient(registry);
    }

    @Override
    public void close() {}

    private Log log(String topic, int partition) {
        Log log = requireNonNull(logs.get(new TopicPartition(topic, partition)));
        if (log.isOffline) throw new Failure("Cannot read " + topic + "-" + partition + ": it has no leader.");
        return log;
    }

    private static byte @Nullable [] utf8(@Nullable String text) {
        return text == null ? null : text.getBytes(UTF_8);
    }
}
