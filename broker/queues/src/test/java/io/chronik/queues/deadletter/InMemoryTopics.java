package io.chronik.queues.deadletter;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.chronik.admin.scan.ReadMemory;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.jspecify.annotations.Nullable;

/// Partitions in memory, whose writes a test can reject or leave unconfirmed.
public final class InMemoryTopics implements TopicClient {
    private final Map<TopicIdPartition, List<MemoryRecords>> batches = new HashMap<>();
    private final Map<TopicIdPartition, Long> endOffsets = new HashMap<>();
    private final Map<TopicIdPartition, Long> startOffsets = new HashMap<>();
    private final Queue<Runnable> unconfirmed = new ArrayDeque<>();

    /// The records below these offsets are in an object store that does not respond.
    public final Map<TopicIdPartition, Long> localStartOffsets = new HashMap<>();

    public final Set<TopicIdPartition> trashed = new HashSet<>();
    public final List<String> created = new ArrayList<>();
    public Function<Record, Errors> check = _ -> Errors.NONE;
    public boolean confirmsAtOnce = true;
    public int produceCount;
    public int readCount;

    public static String text(@Nullable ByteBuffer bytes) {
        return bytes == null ? "null" : UTF_8.decode(bytes.duplicate()).toString();
    }

    public void append(TopicIdPartition partition, Compression compression, SimpleRecord... records) {
        batches.computeIfAbsent(partition, _ -> new ArrayList<>())
                .add(MemoryRecords.withRecords(endOffset(partition), compression, records));
        endOffsets.merge(partition, (long) records.length, Long::sum);
    }

    /// Gives the last batch, of one record, a timestamp that Kafka's classes would not write.
    public void setLastTimestamp(TopicIdPartition partition, long timestampMs) {
        MemoryRecords last = batches.getOrDefault(partition, List.of()).getLast();
        int baseTimestampPosition = 27;
        last.buffer().putLong(baseTimestampPosition, timestampMs);
        last.batches().iterator().next().setMaxTimestamp(TimestampType.CREATE_TIME, timestampMs);
    }

    public long startOffset(TopicIdPartition partition) {
        return startOffsets.getOrDefault(partition, 0L);
    }

    public long endOffset(TopicIdPartition partition) {
        return endOffsets.getOrDefault(partition, 0L);
    }

    public void deleteBefore(TopicIdPartition partition, long offset) {
        startOffsets.put(partition, offset);
    }

    public List<Record> records(TopicIdPartition partition) {
        List<Record> records = new ArrayList<>();
        from(partition, 0).records().forEach(records::add);
        return records;
    }

    /// The batches from the one that contains `offset` on.
    public MemoryRecords from(TopicIdPartition partition, long offset) {
        List<MemoryRecords> later = batches.getOrDefault(partition, List.of()).stream()
                .filter(one -> one.batches().iterator().next().lastOffset() >= offset)
                .toList();
        ByteBuffer all = ByteBuffer.allocate(
                later.stream().mapToInt(MemoryRecords::sizeInBytes).sum());
        for (MemoryRecords one : later) all.put(one.buffer());
        return MemoryRecords.readableRecords(all.flip());
    }

    public void confirmWrites() {
        while (!unconfirmed.isEmpty()) unconfirmed.remove().run();
    }

    @Override
    public CompletionStage<Selection> read(TopicIdPartition partition, List<Long> offsets, int maxBytes) {
        readCount++;
        if (trashed.contains(partition)) return CompletableFuture.failedFuture(Errors.UNKNOWN_TOPIC_ID.exception());
        long localOffset = localStartOffsets.getOrDefault(partition, 0L);
        if (offsets.getFirst() < localOffset)
            return CompletableFuture.failedFuture(new NotDownloaded(partition.topic(), localOffset));
        return CompletableFuture.supplyAsync(
                () -> offsets.getFirst() < startOffset(partition)
                        ? Selection.deletedBefore(startOffset(partition))
                        : Selection.of(from(partition, offsets.getFirst()), offsets, maxBytes, ReadMemory.OF_PROCESS),
                Runnable::run);
    }

    @Override
    public CompletionStage<Long> logStartOffset(TopicIdPartition partition) {
        return CompletableFuture.completedFuture(startOffset(partition));
    }

    @Override
    public CompletionStage<?> produce(TopicIdPartition partition, MemoryRecords batch) {
        produceCount++;
        List<SimpleRecord> records = new ArrayList<>();
        for (Record record : batch.records()) {
            Errors error = check.apply(record);
            if (error != Errors.NONE) return CompletableFuture.failedFuture(error.exception());
            records.add(new SimpleRecord(record));
        }
        var codec = batch.batches().iterator().next().compressionType();
        append(partition, Compression.of(codec).build(), records.toArray(SimpleRecord[]::new));
        CompletableFuture<Boolean> confirmed = new CompletableFuture<>();
        unconfirmed.add(() -> confirmed.complete(true));
        if (confirmsAtOnce) confirmWrites();
        return confirmed;
    }

    @Override
    public CompletionStage<?> createDeadLetterTopic(String name, Map<String, String> configs) {
        created.add(name);
        return CompletableFuture.completedFuture(name);
    }
}
