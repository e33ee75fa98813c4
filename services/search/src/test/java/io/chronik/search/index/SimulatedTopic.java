package io.chronik.search.index;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.chronik.admin.record.PartitionSource;
import io.chronik.admin.scan.CommittedRecords;
import io.chronik.admin.scan.PartitionRange;
import io.chronik.admin.scan.ScannedTopic;
import io.chronik.admin.scan.TopicSource;
import io.chronik.admin.schema.RecordDecoder;
import io.chronik.admin.schema.RegistryClient;
import io.chronik.admin.schema.SchemaCache;
import io.chronik.api.history.LeaderState;
import io.chronik.api.history.LogFacts;
import io.chronik.metadata.recovery.Loss;
import io.chronik.protocol.Failure;
import io.chronik.schemas.SchemaType;
import io.chronik.schemas.protocol.RegistryResponse;
import io.chronik.schemas.wire.WireFormat;
import io.chronik.search.protocol.LogSource;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.random.RandomGenerator;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.errors.OffsetOutOfRangeException;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MemoryRecordsBuilder;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.common.utils.internals.ByteUtils;
import org.jspecify.annotations.Nullable;

/// One topic with leader epochs, whose partitions can be truncated, compacted and taken offline.
final class SimulatedTopic implements TopicSource, LogSource {
    /// @param id unique in the topic; negative for a tombstone
    /// @param schemaId of the key, or 0 for plain text
    record Entry(long offset, String key, int schemaId, long id, long timestampMs) {
        String stored() {
            return schemaId + ":" + key;
        }
    }

    private record Batch(long base, long end, int epoch, List<Entry> entries) {}

    static final class Log {
        private final List<Batch> batches = new ArrayList<>();
        /// Truncation never goes below this offset, and retention and compaction never above it.
        private long stable;

        private long start;
        private long purgedEnd;
        private long cleanEnd = -1;
        private final List<Loss> losses = new ArrayList<>();
        private final List<LeaderState.EpochStart> epochs = new ArrayList<>(List.of(new LeaderState.EpochStart(0, 0)));
        private int epoch;
        boolean isOffline;

        long end() {
            return batches.isEmpty() ? 0 : batches.getLast().end();
        }

        List<Entry> entries() {
            return batches.stream()
                    .flatMap(batch -> batch.entries().stream())
                    .filter(entry -> entry.offset() >= start)
                    .toList();
        }

        void deleteSome(RandomGenerator random) {
            start = random.nextLong(start, end() + 1);
            for (Batch batch : batches) {
                if (batch.base() < start) stable = Math.max(stable, batch.end());
            }
        }

        void truncate(RandomGenerator random) {
            long offset = random.nextLong(stable, end() + 1);
            batches.removeIf(batch -> batch.base() >= offset);
            epochs.removeIf(later -> later.offset() > end());
            elect();
        }

        void elect() {
            epochs.removeIf(empty -> empty.offset() == end());
            epochs.add(new LeaderState.EpochStart(++epoch, end()));
        }

        /// Gives up the records of one batch, as a skip of damage does.
        void skip(RandomGenerator random) {
            if (batches.size() < 2) return;
            Batch batch = batches.remove(random.nextInt(batches.size() - 1));
            losses.add(new Loss(
                    Loss.Cause.SKIP, losses.size() + 1, 0, Uuid.ONE_UUID, 0, epoch, batch.base(), batch.end()));
            stable = end();
        }

        /// Loses a late batch, which stands for the marker of a transaction that has written the first.
        void loseMarker(boolean isSkip) {
            batches.removeFirst();
            if (isSkip) {
                Batch marker = batches.remove(batches.size() - 2);
                losses.add(new Loss(Loss.Cause.SKIP, 1, 0, Uuid.ONE_UUID, 0, epoch, marker.base(), marker.end()));
            } else {
                batches.removeLast();
                elect();
            }
        }

        void compactFirstBatchAway() {
            cleanEnd = batches.removeFirst().end();
        }

        /// Removes replaced records and tombstones. Like Kafka, it never touches the last batch.
        void compact() {
            if (batches.isEmpty()) return;
            Map<String, Long> latest = new HashMap<>();
            entries().forEach(entry -> latest.put(entry.stored(), entry.offset()));
            for (Batch batch : batches.subList(0, batches.size() - 1)) {
                for (Entry entry : batch.entries()) {
                    if (entry.id() < 0) purgedEnd = Math.max(purgedEnd, entry.offset() + 1);
                }
                batch.entries().removeIf(e -> e.id() < 0 || e.offset() != latest.getOrDefault(e.stored(), -1L));
            }
            batches.removeIf(batch -> batch.entries().isEmpty());
            stable = end();
        }
    }

    final List<Log> logs = new ArrayList<>();
    final Uuid id = Uuid.randomUuid();
    boolean hasKeySchemas;
    private final RecordDecoder decoder = new RecordDecoder(registry(), new SchemaCache(), () -> 0);
    private long lastId;

    void append(Log log, int count, RandomGenerator random) {
        List<Entry> entries = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            // Some keys are too long to be a term.
            int key = random.nextInt(12);
            entries.add(new Entry(
                    log.end() + i,
                    "k".repeat(key == 0 ? 40_000 : 1) + key,
                    hasKeySchemas ? random.nextInt(3) : 0,
                    random.nextInt(4) == 0 ? -1 : ++lastId,
                    random.nextInt(4)));
        }
        log.batches.add(new Batch(log.end(), log.end() + count, log.epoch, entries));
    }

    @Override
    public List<ScannedTopic> topics() {
        return List.of(new ScannedTopic("t", id, logs.size(), false, true));
    }

    @Override
    public Optional<ScannedTopic> find(String name) {
        return Optional.of(topics().getFirst());
    }

    @Override
    public List<PartitionRange> ranges(ScannedTopic topic, Collection<Integer> partitions) {
        return partitions.stream()
                .map(partition -> new PartitionRange(
                        partition, online(partition).start, online(partition).end()))
                .toList();
    }

    @Override
    public List<LogFacts> facts(Uuid topicId, List<Integer> partitions) {
        List<LogFacts> facts = new ArrayList<>();
        for (int partition : partitions) {
            Log log = logs.get(partition);
            var leader = new LeaderState(
                    partition,
                    log.epoch,
                    log.start,
                    log.end(),
                    log.end(),
                    0,
                    log.cleanEnd,
                    Optional.of(log.purgedEnd),
                    List.copyOf(log.epochs),
                    Optional.empty());
            if (!log.isOffline)
                facts.add(new LogFacts(id, "t", List.of(), leader, -1, Optional.empty(), List.copyOf(log.losses)));
        }
        return facts;
    }

    @Override
    public OptionalLong firstAtOrAfter(ScannedTopic topic, int partition, long timestampMs) {
        throw new UnsupportedOperationException();
    }

    @Override
    public List<PartitionRange> between(ScannedTopic topic, List<PartitionRange> ranges, long firstMs, long lastMs) {
        throw new UnsupportedOperationException();
    }

    /// `maxBytes` is the number of batches.
    @Override
    public CommittedRecords read(ScannedTopic topic, PartitionRange range, int maxBytes) {
        Log log = online(range.partition());
        if (range.start() < log.start || range.start() >= log.end())
            throw new Failure("out of range", new OffsetOutOfRangeException("out of range"));
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        log.batches.stream()
                .filter(batch -> batch.end() > range.start())
                .limit(maxBytes)
                .forEach(batch -> bytes.writeBytes(Utils.toArray(encode(batch).buffer())));
        MemoryRecords batches = MemoryRecords.readableRecords(ByteBuffer.wrap(bytes.toByteArray()));
        return new CommittedRecords("t", range, new PartitionSource.Chunk(batches, List.of(), log.start));
    }

    @Override
    public RecordDecoder decoder() {
        return decoder;
    }

    @Override
    public RegistryClient registry() {
        String everyId = "{'subject':'t-key','version':1,'id':1,'schema':'\\'string\\''}".replace('\'', '"');
        return new RegistryClient(request -> RegistryResponse.ok(everyId));
    }

    @Override
    public void close() {}

    private Log online(int partition) {
        if (logs.get(partition).isOffline) throw new Failure("Cannot read t-" + partition + ": it has no leader.");
        return logs.get(partition);
    }

    private static MemoryRecords encode(Batch batch) {
        try (MemoryRecordsBuilder builder = MemoryRecords.builder(
                ByteBuffer.allocate(256),
                (byte) 2,
                Compression.NONE,
                TimestampType.CREATE_TIME,
                batch.base(),
                -1,
                batch.epoch())) {
            for (Entry entry : batch.entries())
                builder.appendWithOffset(entry.offset(), entry.timestampMs(), key(entry), value(entry));
            builder.overrideLastOffset(batch.end() - 1);
            return builder.build();
        }
    }

    private static byte[] key(Entry entry) {
        byte[] text = entry.key().getBytes(UTF_8);
        if (entry.schemaId() == 0) return text;
        ByteBuffer avro = ByteBuffer.allocate(ByteUtils.sizeOfVarint(text.length) + text.length);
        ByteUtils.writeVarint(text.length, avro);
        return WireFormat.withPrefix(
                entry.schemaId(), SchemaType.AVRO, List.of(), avro.put(text).array());
    }

    private static byte @Nullable [] value(Entry entry) {
        return entry.id() < 0 ? null : ("{\"id\":" + entry.id() + "}").getBytes(UTF_8);
    }
}
