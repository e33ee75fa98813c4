package io.chronik.search.index;

import io.chronik.admin.scan.OffsetRange;
import io.chronik.admin.scan.RecordCursor;
import io.chronik.admin.scan.SourceTopic;
import io.chronik.admin.schema.RecordDecoder;
import io.chronik.base.Cap;
import io.chronik.protocol.Failure;
import io.chronik.search.embedding.EmbeddingFailed;
import io.chronik.search.index.Checkpoint.Position;
import io.chronik.search.index.DocumentWriter.Change;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps the documents of one partition equal to its log. Whenever a method returns or throws anything but an
/// `IOException`, the index has exactly the records of [#position], so it can be committed.
final class PartitionIndexer {
    private static final Logger LOG = LoggerFactory.getLogger(PartitionIndexer.class);

    /// A former leader may report an old end for a moment.
    private static final long TRUNCATION_GRACE_MS = 1_000;

    /// Embeddings can make one read last minutes, during which other partitions would wait.
    private static final long TURN_MS = 500;

    private static final Cap RECORDS_PER_YIELD = Cap.of("search.turn.records", 128, 1);

    private final int partition;
    private final IndexStore store;
    private final DocumentWriter documents;
    private final Retry retry = new Retry(1_000, 1_000);
    private long start;
    private long next;
    private int leaderEpoch;
    private boolean needsSweep;
    private Defects defects;

    private List<Long> oversized;

    private long end;
    private long highWatermark;
    private long roundEnd;
    private long sweepNext;
    /// Whether the log may have been truncated below `next` and have grown again.
    private boolean isSuspect = true;

    private OptionalLong shorterSinceMs = OptionalLong.empty();

    PartitionIndexer(Position position, IndexStore store, DocumentWriter documents) {
        this.store = store;
        this.documents = documents;
        partition = position.partition();
        start = position.start();
        next = position.next();
        leaderEpoch = position.leaderEpoch();
        needsSweep = position.needsSweep();
        defects = position.defects();
        oversized = position.oversized();
        end = next;
    }

    Position position() {
        return new Position(partition, start, next, leaderEpoch, needsSweep, defects, oversized);
    }

    int partition() {
        return partition;
    }

    Retry retry() {
        return retry;
    }

    long lagOffsets() {
        return Math.max(0, end - next);
    }

    /// The offsets behind an open transaction, if [#observe] was called after [#onHighWatermark].
    long heldBackOffsets() {
        return Math.max(0, highWatermark - end);
    }

    void onHighWatermark(long offset) {
        highWatermark = offset;
    }

    /// Takes note of the log's current offsets.
    void observe(OffsetRange log, long nowMs) throws IOException {
        end = log.end();
        if (log.start() > start) {
            store.delete(new OffsetRange(partition, start, Math.min(next, log.start())));
            start = log.start();
            next = Math.max(next, start);
            oversized = oversized.stream().filter(offset -> offset >= start).toList();
        }
        if (end >= next) {
            shorterSinceMs = OptionalLong.empty();
        } else if (shorterSinceMs.isEmpty()) {
            shorterSinceMs = OptionalLong.of(nowMs);
            isSuspect = true;
        } else if (nowMs - shorterSinceMs.getAsLong() >= TRUNCATION_GRACE_MS) {
            startOver(log.start());
        }
        if (!hasWork()) retry.succeed();
    }

    void fail(Failure failure, long nowMs) {
        retry.fail(String.valueOf(failure.getMessage()), nowMs);
        isSuspect = true;
    }

    void startRound() {
        roundEnd = end;
    }

    boolean hasFinishedRound() {
        return next >= Math.min(roundEnd, end) && !needsCheck();
    }

    boolean hasWork() {
        return next < end || needsCheck() || (needsSweep && next == end);
    }

    /// Whether [#advance] would add documents. Its other work only deletes.
    boolean wouldGrow() {
        return next < end && !needsCheck();
    }

    /// Does one read's worth of work, and returns the bytes that it read.
    ///
    /// @throws Failure if the partition cannot be read
    /// @throws EmbeddingFailed if the endpoint fails
    int advance(SourceTopic topic, IndexingContext context) throws IOException {
        if (needsCheck()) return checkHistory(topic, context);
        if (next >= end) return sweep(topic, context);
        RecordCursor cursor = context.source().read(topic, new OffsetRange(partition, next, end), context.readBytes());
        if (next > start && cursor.leaderEpochAt(next) != leaderEpoch) {
            long expected = next;
            int bytes = checkHistory(topic, context);
            if (next != expected) return bytes + cursor.sizeBytes();
        }
        isSuspect = false;
        // Compaction has overtaken the index, and may have removed a tombstone for a key that the index has.
        if (next > start && store.committed().spec().isCompacted() && cursor.hasGaps()) {
            needsSweep = true;
            sweepNext = start;
        }
        long first = next;
        List<Long> skipped = new ArrayList<>();
        cursor.skipLargeRecords(skipped::add);
        try {
            index(cursor, context);
        } finally {
            if (next > first) leaderEpoch = cursor.leaderEpochAt(next - 1);
            for (long offset : skipped) {
                if (offset >= next) continue;
                defects = defects.plus(new Defects(1, 0, 0));
                oversized = Stream.concat(oversized.stream(), Stream.of(offset)).toList();
            }
        }
        return cursor.sizeBytes();
    }

    private boolean needsCheck() {
        return isSuspect && next > start && end >= next;
    }

    /// Two logs that have the same leader epoch at an offset are equal up to that offset.
    private int checkHistory(SourceTopic topic, IndexingContext context) throws IOException {
        RecordCursor last = context.source().read(topic, new OffsetRange(partition, next - 1, next), 1);
        if (last.leaderEpochAt(next - 1) != leaderEpoch)
            startOver(context.source()
                    .ranges(topic, List.of(partition))
                    .getFirst()
                    .start());
        isSuspect = false;
        return last.sizeBytes();
    }

    private void startOver(long logStart) throws IOException {
        LOG.warn(
                "Indexing {}-{} again, because its log may have been truncated below offset {}",
                store.committed().spec().topic(),
                partition,
                next);
        store.delete(new OffsetRange(partition, start, next));
        start = logStart;
        next = logStart;
        needsSweep = false;
        defects = Defects.NONE;
        oversized = List.of();
        shorterSinceMs = OptionalLong.empty();
    }

    @SuppressWarnings("ThreadPriorityCheck") // Virtual threads are not preempted, so indexes must take turns.
    private void index(RecordCursor cursor, IndexingContext context) throws IOException {
        RecordDecoder decoder = context.source().decoder();
        long deadlineMs = context.clock().getAsLong() + TURN_MS;
        List<Change> waiting = new ArrayList<>();
        for (int count = 1; cursor.next(); count++) {
            Change change = documents.prepare(cursor, decoder);
            if (waiting.isEmpty() && change.embeddedText().isEmpty()) write(change, null);
            else waiting.add(change);
            boolean isFull = waiting.size() >= context.batchSize();
            if (isFull && !embed(waiting, context, deadlineMs)) return;
            if (waiting.isEmpty() && count % RECORDS_PER_YIELD.value() == 0) {
                RECORDS_PER_YIELD.noteReached();
                Thread.yield();
                if (context.clock().getAsLong() >= deadlineMs) return;
            }
        }
        if (waiting.isEmpty() || embed(waiting, context, deadlineMs) || waiting.isEmpty()) next = cursor.nextOffset();
    }

    /// Writes the waiting changes and removes them. Returns false if the turn is over, which may leave some.
    private boolean embed(List<Change> waiting, IndexingContext context, long deadlineMs) throws IOException {
        while (!waiting.isEmpty()) {
            List<String> texts = waiting.stream()
                    .map(Change::embeddedText)
                    .filter(text -> !text.isEmpty())
                    .toList();
            Iterator<float[]> vectors = context.embedder()
                    .orElseThrow(EmbeddingFailed::notConfigured)
                    .embedSome(texts)
                    .iterator();
            while (!waiting.isEmpty()) {
                boolean hasText = !waiting.getFirst().embeddedText().isEmpty();
                if (hasText && !vectors.hasNext()) break;
                write(waiting.removeFirst(), hasText ? vectors.next() : null);
            }
            if (context.clock().getAsLong() >= deadlineMs) return false;
        }
        return true;
    }

    private void write(Change change, float @Nullable [] embedding) throws IOException {
        defects = defects.plus(documents.write(change, embedding));
        next = change.offset() + 1;
    }

    /// Deletes the documents whose records are no longer in the log.
    private int sweep(SourceTopic topic, IndexingContext context) throws IOException {
        var rest = new OffsetRange(partition, Math.max(start, sweepNext), next);
        if (rest.isEmpty()) {
            needsSweep = false;
            return 0;
        }
        RecordCursor cursor = context.source().read(topic, rest, context.readBytes());
        cursor.skipLargeRecords(_ -> {});
        LongStream.Builder present = LongStream.builder();
        while (cursor.next()) present.add(cursor.offset());
        sweepNext = cursor.nextOffset();
        store.delete(rest.before(sweepNext), present.build().toArray());
        return cursor.sizeBytes();
    }
}
