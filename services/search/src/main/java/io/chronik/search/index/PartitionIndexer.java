package io.chronik.search.index;

import io.chronik.admin.scan.CommittedRecords;
import io.chronik.admin.scan.PartitionRange;
import io.chronik.admin.scan.ReadMemory;
import io.chronik.admin.scan.ScannedTopic;
import io.chronik.admin.schema.RecordDecoder;
import io.chronik.api.history.Fate;
import io.chronik.api.history.LogFacts;
import io.chronik.api.history.LogPosition;
import io.chronik.api.history.Seen;
import io.chronik.base.Cap;
import io.chronik.protocol.Failure;
import io.chronik.search.embedding.EmbeddingFailed;
import io.chronik.search.index.Checkpoint.Handled;
import io.chronik.search.index.Checkpoint.Position;
import io.chronik.search.index.DocumentWriter.Change;
import io.chronik.search.protocol.IndexSpec;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps the documents of one partition equal to its log. Whenever a method returns or throws anything but an
/// `IOException`, the index has exactly the records of [#position], so it can be committed.
final class PartitionIndexer {
    private static final Logger LOG = LoggerFactory.getLogger(PartitionIndexer.class);

    /// Embeddings can make one read last minutes, during which other partitions would wait.
    private static final long TURN_MS = 500;

    private static final Cap RECORDS_PER_YIELD = Cap.of("search.turn.records", 128, 1);

    private final int partition;
    private final IndexSpec spec;
    private final DocumentWriter documents;
    private final Retry retry = new Retry(1_000, 1_000);
    private long start;
    private long next;
    private int leaderEpoch;
    private Defects defects;
    private List<Long> oversized;
    private Optional<Handled> handled;

    /// Null until the log has been described. They are older than every read that follows them.
    private @Nullable LogFacts facts;

    private long end;
    private long roundEnd;

    /// The offsets at which the index may have records that the log has lost. It is not complete until they are swept.
    private PartitionRange suspect;

    private boolean sweepsNext;

    PartitionIndexer(Position position, IndexSpec spec, DocumentWriter documents) {
        this.spec = spec;
        this.documents = documents;
        partition = position.partition();
        start = position.start();
        next = position.next();
        leaderEpoch = position.leaderEpoch();
        defects = position.defects();
        oversized = position.oversized();
        handled = position.handled();
        suspect = new PartitionRange(partition, start, position.needsSweep() ? next : start);
        end = next;
    }

    Position position() {
        return new Position(partition, start, next, leaderEpoch, isSuspect(), defects, oversized, handled);
    }

    /// The index has every record below it that searches must find.
    LogPosition completeEnd() {
        return hasReturning() && facts != null
                ? facts.positionAt(documents.latest().returning(partition).first())
                : position().in(spec);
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

    /// The offsets behind an open transaction.
    long heldBackOffsets() {
        return facts == null ? 0 : facts.leader().highWatermark() - end;
    }

    boolean isSuspect() {
        return !suspect.isEmpty();
    }

    /// Makes the index follow whatever has happened to the log.
    void observe(LogFacts log) throws IOException {
        // The position has moved since the last facts, and may have passed a tombstone that expired just before.
        long purgedEnd = log.seen().purgedEndOffset();
        if (handled.filter(last -> purgedEnd > Math.max(last.purgedEndOffset(), last.checkedEnd()))
                .isPresent()) suspect(start, next);
        // A lost marker aborts records before it, also if the index had not reached it.
        if (handled.filter(last -> log.seen().lossCount() > last.lossCount()).isPresent()) suspect(start, next);
        boolean continues = false;
        while (!continues) continues = follow(Fate.of(position().in(spec), seen(log), log), log);
        long sweptEnd =
                next == start ? purgedEnd : handled.map(Handled::sweptEnd).orElse(start);
        if (!spec.isCompacted()) {
            // Compaction was on for a time, perhaps while this node was down.
            long cleanEnd = log.leader().cleanEndOffset();
            if (cleanEnd > sweptEnd) suspect(start, Math.clamp(cleanEnd, start, next));
            sweptEnd = Math.max(sweptEnd, cleanEnd);
        }
        handled = Optional.of(new Handled(purgedEnd, log.seen().lossCount(), next, sweptEnd));
        facts = log;
        end = log.leader().stableOffset();
        if (!hasWork()) retry.succeed();
    }

    /// The node replaces the index's spec when the name changes, so only another id counts here.
    private Seen seen(LogFacts log) {
        Seen seen = position().seen(spec);
        return new Seen(log.topic(), start, seen.purgedEndOffset(), seen.lossCount());
    }

    /// Returns whether the position continues now.
    private boolean follow(Fate fate, LogFacts log) throws IOException {
        return switch (fate) {
            case Fate.Continues _ -> true;
            case Fate.Diverged(LogPosition at) -> {
                // A lost record may have replaced an older one of its key, which has to come back.
                boolean startsOver = spec.isCompacted() || log.leader().startOffset() < start;
                // A lost marker leaves its transaction open or aborted, whatever the index has read of it.
                long kept =
                        startsOver ? log.leader().startOffset() : log.leader().stableOffset();
                rewind(Math.min(at.offset(), kept), log);
                suspect(start, next);
                yield false;
            }
            case Fate.Removed removed -> {
                remove(removed, log);
                yield true;
            }
            // An index belongs to a topic id. The node deletes it, and builds one for the topic's present id.
            case Fate.Renamed _, Fate.OtherTopic _ -> throw new Failure("The topic " + spec.topic() + " is gone.");
        };
    }

    private void remove(Fate.Removed removed, LogFacts log) throws IOException {
        if (removed.startOffset() > start) {
            documents.delete(new PartitionRange(partition, start, Math.min(next, removed.startOffset())));
            start = removed.startOffset();
            if (next < start) moveTo(start, log);
            suspect = suspect.from(start);
            oversized = oversized.stream().filter(offset -> offset >= start).toList();
        }
        if (removed.hasMissedTombstones()) suspect(start, next);
        if (spec.isCompacted() && !removed.skipped().isEmpty()) rewind(start, log);
        else removed.skipped().forEach(range -> suspect(range.fromOffset(), range.toOffset()));
    }

    private void suspect(long from, long to) {
        suspect = suspect.isEmpty()
                ? new PartitionRange(partition, from, to)
                : new PartitionRange(partition, Math.min(from, suspect.start()), Math.max(to, suspect.end()));
    }

    private void rewind(long offset, LogFacts log) throws IOException {
        LOG.warn(
                "Indexing {}-{} again from offset {}, because its log has lost records",
                spec.topic(),
                partition,
                offset);
        documents.delete(new PartitionRange(partition, offset, next));
        if (offset <= start) defects = Defects.NONE;
        start = Math.min(start, offset);
        moveTo(offset, log);
        suspect = suspect.before(offset);
        oversized = oversized.stream().filter(large -> large < offset).toList();
    }

    /// Deletes all documents, because the topic no longer has the partition.
    void discard() throws IOException {
        documents.delete(new PartitionRange(partition, start, next));
    }

    private void moveTo(long offset, LogFacts log) {
        next = offset;
        leaderEpoch = log.positionAt(offset).leaderEpoch();
    }

    void fail(String reason, long nowMs) {
        retry.fail(reason, nowMs);
    }

    void startRound() {
        roundEnd = end;
    }

    boolean hasFinishedRound() {
        return hasReadRound() && !isSuspect() && !hasReturning();
    }

    boolean hasWork() {
        return facts != null && (wouldGrow() || !unswept().isEmpty());
    }

    /// Whether [#advance] would add documents. Its other work only deletes.
    boolean wouldGrow() {
        return (next < end || hasReturning()) && !(sweepsNext && !unswept().isEmpty());
    }

    /// Does one read's worth of work, and returns the bytes that it read.
    ///
    /// @throws Failure if the partition cannot be read
    /// @throws EmbeddingFailed if the endpoint fails
    int advance(ScannedTopic topic, IndexingContext context) throws IOException {
        // They take turns, so that a long sweep does not let more tombstones expire unread.
        boolean sweeps = !wouldGrow();
        sweepsNext = !sweeps;
        try (ReadMemory.Share memory = context.readMemory().open()) {
            if (sweeps) return sweep(topic, context, memory);
            return hasReturning() && hasReadRound()
                    ? readAgain(topic, context, memory)
                    : readNext(topic, context, memory);
        }
    }

    private int readNext(ScannedTopic topic, IndexingContext context, ReadMemory.Share memory) throws IOException {
        CommittedRecords cursor =
                memory.read(context.source(), topic, new PartitionRange(partition, next, end), context.readBytes());
        if (cursor.hasTransactions()) documents.onTransaction(context.clock().getAsLong());
        long first = next;
        List<Long> skipped = new ArrayList<>();
        cursor.skipLargeRecords(skipped::add);
        try {
            index(cursor, context);
        } finally {
            // The epoch is that of the facts, so a truncation between them and the read shows in the next ones.
            if (next > first) moveTo(next, Objects.requireNonNull(facts));
            for (long offset : skipped) {
                if (offset >= next) continue;
                defects = defects.plus(new Defects(1, 0, 0));
                oversized = Stream.concat(oversized.stream(), Stream.of(offset)).toList();
            }
        }
        return cursor.sizeBytes();
    }

    private boolean hasReadRound() {
        return next >= Math.min(roundEnd, end);
    }

    private boolean hasReturning() {
        return !documents.latest().returning(partition).isEmpty();
    }

    /// Indexes a record whose key another partition had taken over.
    private int readAgain(ScannedTopic topic, IndexingContext context, ReadMemory.Share memory) throws IOException {
        long offset = documents.latest().returning(partition).first();
        var range = new PartitionRange(partition, offset, offset + 1);
        CommittedRecords cursor = memory.read(context.source(), topic, range, 1);
        if (cursor.next()) {
            Change change = documents.prepare(
                    cursor, documents.schemas().watch(context.source().decoder()));
            if (change.embeddedText().isEmpty()) write(change, null);
            else embed(new ArrayList<>(List.of(change)), context, Long.MAX_VALUE);
        } else {
            documents.delete(range);
        }
        documents.latest().returning(partition).remove(offset);
        return cursor.sizeBytes();
    }

    @SuppressWarnings("ThreadPriorityCheck") // Virtual threads are not preempted, so indexes must take turns.
    private void index(CommittedRecords cursor, IndexingContext context) throws IOException {
        RecordDecoder decoder = documents.schemas().watch(context.source().decoder());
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
        Defects found = documents.write(change, embedding);
        if (change.address().offset() < next) return;
        defects = defects.plus(found);
        next = change.address().offset() + 1;
    }

    /// What is suspect, or else where tombstones have expired. Their markers would go on hiding other partitions'
    /// records.
    private PartitionRange unswept() {
        if (isSuspect() || !spec.isCompacted() || handled.isEmpty()) return suspect;
        return new PartitionRange(partition, start, next)
                .from(handled.get().sweptEnd())
                .before(handled.get().purgedEndOffset());
    }

    /// Deletes the documents whose records are no longer in the log.
    private int sweep(ScannedTopic topic, IndexingContext context, ReadMemory.Share memory) throws IOException {
        PartitionRange rest = unswept();
        CommittedRecords cursor = memory.read(context.source(), topic, rest, context.readBytes());
        cursor.skipLargeRecords(_ -> {});
        LongStream.Builder present = LongStream.builder();
        while (cursor.next()) present.add(cursor.offset());
        long sweptEnd = cursor.nextOffset();
        documents.delete(rest.before(sweptEnd), present.build().toArray());
        if (isSuspect()) suspect = suspect.from(sweptEnd);
        else
            handled = handled.map(
                    last -> new Handled(last.purgedEndOffset(), last.lossCount(), last.checkedEnd(), sweptEnd));
        return cursor.sizeBytes();
    }
}
