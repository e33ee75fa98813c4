package io.chronik.log.producer;

import io.chronik.log.batch.AppendDecision;
import io.chronik.log.batch.AppendResult;
import io.chronik.log.batch.AppendResult.Duplicate;
import io.chronik.log.batch.AppendResult.Rejected;
import io.chronik.log.batch.BatchHeader;
import io.chronik.log.batch.EndMarker;
import io.chronik.log.batch.GapBatch;
import io.chronik.log.batch.MirroredProducerIds;
import io.chronik.log.config.LogSettings;
import io.chronik.log.producer.ProducerEntry.Batch;
import io.chronik.log.producer.SequenceVerdict.Append;
import io.chronik.log.producer.SequenceVerdict.Fenced;
import io.chronik.log.producer.SequenceVerdict.OutOfOrder;
import io.chronik.log.producer.SequenceVerdict.RetryLater;
import io.chronik.log.producer.SequenceVerdict.WrongTransaction;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.jspecify.annotations.Nullable;

/// The state of the idempotent and transactional producers of one partition (KIP-98). It detects duplicates and
/// sequence gaps, and tracks open transactions for the last stable offset.
///
/// The state is derived from the log: leaders, followers and recovery all update it through [#onAppended], and a
/// truncation rebuilds it from an earlier snapshot. Only the log's lane changes it. Entries are immutable, so
/// [#active()] and [#isInTransaction] may be called on any thread.
///
/// The node's memory limit bounds the number of producers, by rejecting new ones. The producers of a mirror's source
/// never send a request here, so they have state only during a transaction.
public final class ProducerStates {
    private final ProducerTable entries = new ProducerTable();
    private final RecentProducerSnapshots earlier = new RecentProducerSnapshots();
    private final UnstableTransactions unstable = new UnstableTransactions();
    private final VerifiedTransactions verified = new VerifiedTransactions();
    private final RejectedBatches rejectedBatches = new RejectedBatches();
    private final ProducerEviction eviction;
    private SkippedGaps gaps = SkippedGaps.NONE;
    private long lastEndedMirrored = RecordBatch.NO_PRODUCER_ID;

    public ProducerStates(int limit) {
        this.eviction = new ProducerEviction(limit, entries, rejectedBatches, earlier);
    }

    public ProducerEviction eviction() {
        return eviction;
    }

    public ProducerRebuild rebuild() {
        return new ProducerRebuild(this, entries, earlier, unstable);
    }

    /// Carries out the [SequenceCheck] of the client's batch at `at`. Returns a duplicate or a rejection, or empty if
    /// the batch should be appended.
    Optional<AppendResult> check(
            ByteBuffer buffer, int at, LogSettings settings, BooleanSupplier allKnown, long nowMs) {
        SentBatch sent = SentBatch.at(buffer, at);
        ProducerEntry known = entries.get(sent.producerId());
        var log = new SequenceCheck.LogFacts(settings, gaps, eviction.evicted(), allKnown, nowMs);
        var check = new SequenceCheck(sent, rejectedBatches.of(sent), verified.of(sent.producerId()), log);
        return switch (check.decide(known)) {
            case Append _ -> known == null ? checkMemory(sent) : Optional.empty();
            case SequenceVerdict.Duplicate(Batch original) ->
                Optional.of(new Duplicate(
                        original.baseOffset(),
                        original.lastOffset(),
                        settings.message().stampsAppendTime() ? original.timestampMs() : RecordBatch.NO_TIMESTAMP));
            case Fenced(short epoch) ->
                Optional.of(sent.rejected(Errors.INVALID_PRODUCER_EPOCH, "the partition has seen epoch " + epoch));
            case OutOfOrder(int expected) ->
                Optional.of(sent.rejected(
                        Errors.OUT_OF_ORDER_SEQUENCE_NUMBER, "the partition expects sequence " + expected));
            case WrongTransaction wrong -> Optional.of(wrong.rejectionOf(sent));
            case RetryLater later -> {
                addRejected(buffer, at);
                yield Optional.of(sent.rejected(Errors.NOT_ENOUGH_REPLICAS, later.reason));
            }
        };
    }

    private Optional<AppendResult> checkMemory(SentBatch sent) {
        Optional<AppendResult> rejection = eviction.rejectionOfNewProducer();
        if (rejection.isPresent()) verified.remove(sent.producerId());
        return rejection;
    }

    /// Checks only the transaction of the batch at `at`, because a coordinator's batches have no sequence numbers.
    Optional<Rejected> checkTransaction(ByteBuffer buffer, int at) {
        if (!BatchHeader.hasProducerId(buffer, at)) return Optional.empty();
        SentBatch sent = SentBatch.at(buffer, at);
        return SequenceCheck.checkTransaction(sent, entries.get(sent.producerId()), verified.of(sent.producerId()))
                .map(wrong -> wrong.rejectionOf(sent));
    }

    // ---- Transactions ----

    /// Records a verified transaction; see `PartitionLog.admitTransaction`.
    public boolean admit(long producerId, short epoch, boolean ownEpoch, long askedAt) {
        ProducerEntry entry = entries.get(producerId);
        if (entry != null && entry.transactions().endedAt() >= askedAt) return false;
        if (eviction.hasForgottenMarkerFrom(askedAt)) return false;
        verified.add(producerId, epoch, ownEpoch);
        return true;
    }

    /// Remembers that the batch at `at` will be retried; see [RejectedBatches].
    public void onRetriableRejection(ByteBuffer buffer, int at) {
        if (BatchHeader.hasProducerId(buffer, at) && !BatchHeader.isControl(buffer, at)) addRejected(buffer, at);
    }

    private void addRejected(ByteBuffer buffer, int at) {
        rejectedBatches.add(buffer, at, eviction.hasRoom());
        eviction.recount();
    }

    /// Drops all verifications, because those transactions may have ended under another leader.
    public void forgetAdmitted() {
        verified.clear();
    }

    /// Any thread.
    public boolean isInTransaction(long producerId, short epoch) {
        ProducerEntry entry = entries.get(producerId);
        return entry != null && entry.isInTransaction(epoch);
    }

    /// Decides whether to write `marker` at `offset`, and builds its batch. The topic's size limits do not apply,
    /// because `read_committed` consumers would wait forever without the marker.
    public AppendDecision decide(EndMarker marker, int transactionVersion, long offset, long nowMs) {
        Optional<Rejected> rejection =
                MarkerCheck.rejection(marker, entries.get(marker.producerId()), transactionVersion);
        return rejection.isPresent()
                ? new AppendDecision.Skip(rejection.get())
                : AppendDecision.Write.marker(marker.batch(began(marker, offset), nowMs));
    }

    /// The header for an abort marker at `offset`, or null if the marker aborts nothing.
    public EndMarker.@Nullable Began began(EndMarker marker, long offset) {
        ProducerEntry entry = entries.get(marker.producerId());
        if (!marker.aborts() || entry == null || entry.open() == null) return null;
        return new EndMarker.Began(entry.open().firstOffset(), unstable.firstOffsetBeside(entry.open(), offset + 1));
    }

    /// The producer epoch of the producer's open transaction, if it has one.
    public Optional<Short> epochOfTransaction(long producerId) {
        return Optional.ofNullable(entries.get(producerId))
                .filter(entry -> entry.open() != null)
                .map(ProducerEntry::epoch);
    }

    /// The mirrored producers that have an open transaction, sorted by id.
    public List<Long> mirroredInTransaction() {
        if (!unstable.hasOpen()) return List.of();
        return entries.all().stream()
                .filter(entry -> entry.open() != null && MirroredProducerIds.contains(entry.producerId()))
                .map(ProducerEntry::producerId)
                .toList();
    }

    /// Closes the mirrored transactions that have no batch at or above `startOffset`. A replica that never had their
    /// batches does not know them, so it would not abort them when it leads a promotion.
    public void closeMirroredBelow(long startOffset) {
        for (long producerId : mirroredInTransaction()) {
            ProducerEntry entry = entries.get(producerId);
            if (entry == null || entry.open() == null || entry.batches().isEmpty()) continue;
            if (entry.batches().getLast().lastOffset() >= startOffset) continue;
            unstable.forget(entry.open());
            keep(entry.closed());
        }
    }

    public LastStableOffset lastStableOffset(long startOffset, long highWatermark) {
        return unstable.lastStableOffset(startOffset, highWatermark);
    }

    // ---- Tracking the log ----

    /// Applies the batch at `at`, which is now in the log.
    public void onAppended(ByteBuffer buffer, int at, long nowMs) {
        if (!BatchHeader.hasProducerId(buffer, at)) {
            if (GapBatch.isAt(buffer, at))
                onGap(BatchHeader.baseOffset(buffer, at), BatchHeader.lastOffset(buffer, at), nowMs);
            return;
        }
        long producerId = BatchHeader.producerId(buffer, at);
        boolean mirrored = MirroredProducerIds.contains(producerId);
        if (mirrored && !BatchHeader.isTransactional(buffer, at) && !BatchHeader.isControl(buffer, at)) return;
        short epoch = BatchHeader.producerEpoch(buffer, at);
        ProducerEntry known = entries.get(producerId);
        if (known == null) eviction.forgetReplayed(nowMs);
        if (known == null || eviction.isRestored(known)) known = ProducerEntry.of(producerId, epoch);
        verified.remove(producerId);
        rejectedBatches.onAppended(buffer, at);
        if (BatchHeader.isControl(buffer, at)) {
            EndMarker.Written marker = EndMarker.read(buffer, at);
            if (marker != null) onEnded(known, marker, nowMs);
            else if (EndMarker.isEmptied(buffer, at)) keep(known.in(epoch, BatchHeader.baseOffset(buffer, at), nowMs));
            if (mirrored) forgetMirroredBefore(producerId);
            return;
        }
        Batch batch = new Batch(
                BatchHeader.baseSequence(buffer, at),
                BatchHeader.lastSequence(buffer, at),
                BatchHeader.baseOffset(buffer, at),
                BatchHeader.lastOffset(buffer, at),
                BatchHeader.maxTimestamp(buffer, at));
        if (!BatchHeader.isTransactional(buffer, at)) known = gaps.markBefore(batch, known, epoch, nowMs);
        // Compaction empties only batches of ended transactions, whose markers another replica may have removed.
        boolean mayBegin = BatchHeader.isTransactional(buffer, at) && BatchHeader.recordCount(buffer, at) > 0;
        ProducerEntry next = known.with(epoch, batch, mayBegin, nowMs);
        boolean isThinned = BatchHeader.recordCount(buffer, at) <= batch.lastOffset() - batch.baseOffset();
        if (isThinned || BatchHeader.isLogAppendTime(buffer, at)) next = next.withUnknownTimestamps();
        if (known.open() == null) put(next);
        else keep(next);
    }

    void onGap(long baseOffset, long lastOffset, long nowMs) {
        gaps = gaps.with(baseOffset, lastOffset, nowMs);
    }

    /// Drops what refers to offsets from `endOffset` on, apart from the entries.
    void forgetFrom(long endOffset) {
        verified.clear();
        gaps = gaps.before(endOffset);
        eviction.onTruncated(endOffset);
    }

    private void onEnded(ProducerEntry known, EndMarker.Written marker, long nowMs) {
        if (known.open() != null) unstable.end(known.open(), marker.offset());
        keep(known.ended(marker.marker(), marker.offset(), nowMs));
    }

    /// Forgets the mirrored producer whose transaction ended before this one's. The last one stays, because an empty
    /// state means that a truncation has nothing to rebuild.
    private void forgetMirroredBefore(long producerId) {
        ProducerEntry before = entries.get(lastEndedMirrored);
        if (before != null && before.open() == null && lastEndedMirrored != producerId) {
            entries.remove(lastEndedMirrored);
            eviction.recount();
        }
        lastEndedMirrored = producerId;
    }

    /// The state that a log needs which starts at `offset` and then gets the rest of this log's batches.
    public ProducerSnapshot before(long offset) {
        List<ProducerEntry> known = new ArrayList<>();
        for (ProducerEntry entry : entries.all()) entry.before(offset).ifPresent(known::add);
        return new ProducerSnapshot(offset, known, gaps.before(offset), eviction.evicted());
    }

    /// Takes over the result of [#before]. Truncations return to it.
    public void adopt(ProducerSnapshot known) {
        loadSummaries(known);
        known.entries().forEach(this::put);
        earlier.add(known);
    }

    /// Takes over what `known` says about skipped batches and evicted producers.
    void loadSummaries(ProducerSnapshot known) {
        gaps = gaps.before(known.offset()).union(known.skippedGaps());
        eviction.add(known.evictedProducers());
    }

    /// Stores the entry of a producer that had no open transaction before.
    void put(ProducerEntry entry) {
        if (entry.open() != null) unstable.begin(entry.open());
        keep(entry);
    }

    void keep(ProducerEntry entry) {
        entries.put(entry);
        eviction.recount();
    }

    /// Gaps expire like producers, because an expired producer that returns also leaves out sequence numbers.
    public void expire(long olderThanMs) {
        if (gaps.updatedMs() < olderThanMs) gaps = SkippedGaps.NONE;
        eviction.expire(olderThanMs);
    }

    public void clear() {
        gaps = SkippedGaps.NONE;
        rejectedBatches.clear();
        entries.clear();
        earlier.clear();
        unstable.clear();
        verified.clear();
        eviction.clear();
    }

    public boolean hasOpenTransaction() {
        return unstable.hasOpen();
    }

    public boolean isEmpty() {
        return entries.isEmpty();
    }

    /// A snapshot at `endOffset`, the current end of the log. It is also kept in memory for later truncations.
    public ProducerSnapshot snapshot(long endOffset) {
        ProducerSnapshot now =
                new ProducerSnapshot(endOffset, entries.all(), gaps.before(endOffset), eviction.evicted());
        earlier.add(now);
        eviction.dropUnaffordableSnapshots();
        return now;
    }

    /// Whether any producer has used a transaction. Any thread.
    public boolean hasTransactional() {
        return entries.all().stream().anyMatch(entry -> !entry.transactions().equals(ProducerEntry.Transactions.NONE));
    }

    public List<ActiveProducer> active() {
        return entries.all().stream()
                .map(entry -> new ActiveProducer(
                        entry.producerId(),
                        entry.epoch(),
                        entry.lastSequence(),
                        entry.lastTimestampMs(),
                        entry.transactions().coordinatorEpoch(),
                        Optional.ofNullable(entry.open())
                                .map(ProducerEntry.Open::firstOffset)
                                .orElse(-1L)))
                .toList();
    }
}
