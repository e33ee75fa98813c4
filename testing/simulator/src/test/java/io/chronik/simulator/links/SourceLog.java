package io.chronik.simulator.links;

import io.chronik.links.mirror.SourceFetch;
import io.chronik.simulator.environment.SeededRandom;
import io.chronik.simulator.links.SourceBatch.Entry;
import io.chronik.simulator.links.SourceBatch.Transaction;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.common.record.internal.MemoryRecords;

/// One history of the source's partition, which behaves as Kafka's log does. It remembers every batch that it ever
/// had. A truncation starts a new history.
final class SourceLog {
    /// Both by last offset.
    private final NavigableMap<Long, SourceBatch> present = new TreeMap<>();

    private final NavigableMap<Long, SourceBatch> written = new TreeMap<>();
    private final Map<Long, Transaction> open = new TreeMap<>();
    private long startOffset;
    private long endOffset;

    SourceLog(long startOffset) {
        this.startOffset = startOffset;
        this.endOffset = startOffset;
    }

    long startOffset() {
        return startOffset;
    }

    long endOffset() {
        return endOffset;
    }

    NavigableMap<Long, SourceBatch> present() {
        return present;
    }

    NavigableMap<Long, SourceBatch> written() {
        return written;
    }

    List<Long> inTransaction() {
        return List.copyOf(open.keySet());
    }

    /// One record for each key, with consecutive timestamps.
    void write(long producerId, boolean transactional, int leaderEpoch, List<Integer> keys, long timestampMs) {
        List<Entry> records = new ArrayList<>();
        for (int key : keys) records.add(new Entry(endOffset + records.size(), key, timestampMs + records.size()));
        Transaction transaction = transactional ? open.computeIfAbsent(producerId, _ -> new Transaction()) : null;
        add(new SourceBatch(
                endOffset, records.getLast().offset(), leaderEpoch, producerId, transaction, false, records));
    }

    void end(long producerId, boolean commits, int leaderEpoch, long timestampMs) {
        Transaction transaction = open.computeIfAbsent(producerId, _ -> new Transaction());
        open.remove(producerId);
        transaction.committed = commits;
        transaction.markerOffset = endOffset;
        List<Entry> marker = List.of(new Entry(endOffset, 0, timestampMs));
        add(new SourceBatch(endOffset, endOffset, leaderEpoch, producerId, transaction, true, marker));
    }

    private void add(SourceBatch batch) {
        present.put(batch.lastOffset(), batch);
        written.put(batch.lastOffset(), batch);
        endOffset = batch.lastOffset() + 1;
    }

    /// As if so many records had been written and compacted away.
    void skip(long count) {
        endOffset += count;
    }

    void deleteRecordsBefore(long offset) {
        startOffset = Math.max(startOffset, Math.min(offset, endOffset));
        present.headMap(startOffset).clear();
    }

    /// Removes aborted and superseded records below the last stable offset, and the markers that end nothing.
    void compact(SeededRandom chance) {
        List<SourceBatch> stable = present.values().stream()
                .takeWhile(batch ->
                        batch.transaction() == null || !batch.transaction().isOpen())
                .toList();
        Map<Integer, Long> newest = new HashMap<>();
        for (SourceBatch batch : stable) {
            if (batch.isMarker() || batch.isAborted()) continue;
            for (Entry entry : batch.records()) newest.put(entry.key(), entry.offset());
        }
        Set<Transaction> withBatches = new HashSet<>();
        for (SourceBatch batch : stable) {
            SourceBatch kept = batch.keeping(entry -> batch.isMarker()
                    ? withBatches.contains(batch.transaction()) || chance.percent(30)
                    : !batch.isAborted() && newest.getOrDefault(entry.key(), -1L) == entry.offset());
            if (kept.records().isEmpty() && chance.percent(85)) {
                present.remove(batch.lastOffset());
            } else {
                present.put(batch.lastOffset(), kept);
                if (batch.transaction() != null) withBatches.add(batch.transaction());
            }
        }
    }

    /// The history of a leader that lacks the last batches. Only for a log that is not compacted.
    SourceLog without(int lastBatches) {
        SourceLog shorter = new SourceLog(startOffset);
        for (SourceBatch batch : List.copyOf(present.values()).subList(0, Math.max(0, present.size() - lastBatches))) {
            long timestampMs = batch.records().getFirst().timestampMs();
            if (batch.isMarker()) {
                shorter.end(batch.producerId(), !batch.isAborted(), batch.leaderEpoch(), timestampMs);
            } else {
                List<Integer> keys = batch.records().stream().map(Entry::key).toList();
                shorter.write(batch.producerId(), batch.transaction() != null, batch.leaderEpoch(), keys, timestampMs);
            }
        }
        return shorter;
    }

    /// The first batch is whole, and the response is then cut at `maxBytes`. A limit of 0 makes it empty.
    SourceFetch fetch(long offset, int maxBytes) {
        ByteBuffer bytes = ByteBuffer.allocate(maxBytes + 1_024);
        int firstBytes = 0;
        for (SourceBatch batch : present.tailMap(offset).values()) {
            if (bytes.position() >= maxBytes) break;
            bytes.put(batch.bytes());
            if (firstBytes == 0) firstBytes = bytes.position();
        }
        bytes.flip().limit(Math.min(bytes.limit(), Math.max(firstBytes, maxBytes)));
        return new SourceFetch(
                offset, MemoryRecords.readableRecords(bytes), endOffset, startOffset, !bytes.hasRemaining());
    }
}
