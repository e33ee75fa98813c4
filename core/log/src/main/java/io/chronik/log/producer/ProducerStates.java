package io.chronik.log.producer;

import io.chronik.base.MemoryPool;
import io.chronik.log.batch.AppendDecision;
import io.chronik.log.batch.AppendResult;
import io.chronik.log.batch.AppendResult.Duplicate;
import io.chronik.log.batch.AppendResult.Rejected;
import io.chronik.log.batch.BatchHeader;
import io.chronik.log.batch.EndMarker;
import io.chronik.log.batch.MirroredProducerIds;
import io.chronik.log.config.LogSettings;
import io.chronik.log.producer.ProducerEntry.Batch;
import io.chronik.log.segment.HeaderReplay;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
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
    private static final String BEHIND_REJECTED = "an earlier batch was rejected, and must be retried first";
    private static final String MAY_BE_FORGOTTEN = "the node lacked the memory to tell whether this is a retry"
            + " (chronik.memory.producers.percent); it accepts such old timestamps again within 5 minutes";
    private static final String AFTER_SKIPPED = "a batch of its last epoch was damaged and skipped; a new epoch waits"
            + " up to 5 minutes, so that the later batches are not written twice";
    private static final String BEHIND_DROPPED = "an earlier batch may have been rejected, and must be retried first";
    /// How long a producer is idle before a node that is short of memory forgets it.
    static final long MIN_IDLE_MS = 300_000;

    /// How long after its append a client may send a batch again: librdkafka's default timeout, and time to notice it.
    static final long RETRYING_MS = MIN_IDLE_MS + 5_000;

    private final int limit;
    private final ProducerTable entries = new ProducerTable();
    private final RecentProducerSnapshots earlier = new RecentProducerSnapshots();
    private final UnstableTransactions unstable = new UnstableTransactions();
    private final VerifiedTransactions verified = new VerifiedTransactions();
    private final RejectedBatches rejectedBatches = new RejectedBatches();
    private final SkippedSequences skipped = new SkippedSequences();
    private UnprovenIdleness unproven = UnprovenIdleness.NONE;
    private boolean admitsFormer;
    private long restoredEndOffset;
    /// The offset of the last marker among the producers that have expired or been evicted.
    private long forgottenMarkerOffset = -1;

    private long lastEndedMirrored = RecordBatch.NO_PRODUCER_ID;
    /// Null unless [#countIn] was called.
    private @Nullable ProducerMemory memory;

    /// [#forgetReplayed] does nothing up to this many producers. It is at least `limit`.
    private int most;

    public ProducerStates(int limit) {
        this.limit = limit;
        this.most = limit;
    }

    /// Checks the client's batch at `at`. Returns a duplicate or a rejection, or empty if the batch should be
    /// appended.
    ///
    /// The errors keep librdkafka from losing or repeating records (`docs/contributing/protocol.md`). It takes an
    /// accepted batch as proof that the earlier ones are written. After OUT_OF_ORDER_SEQUENCE_NUMBER, it either
    /// sends them again in a new epoch, even if they are, or stops for good.
    Optional<AppendResult> check(
            ByteBuffer buffer, int at, LogSettings settings, BooleanSupplier complete, long nowMs) {
        ProducerEntry entry = entries.get(BatchHeader.producerId(buffer, at));
        short epoch = BatchHeader.producerEpoch(buffer, at);
        int firstSequence = BatchHeader.baseSequence(buffer, at);
        if (entry != null && epoch < entry.epoch()) {
            return rejected(Errors.INVALID_PRODUCER_EPOCH, buffer, at, "the partition has seen epoch " + entry.epoch());
        }
        boolean sameEpoch = entry != null && epoch == entry.epoch();
        int expected = entry != null && sameEpoch ? BatchHeader.sequenceAfter(entry.lastSequence(), 1) : 0;
        if (entry != null && sameEpoch && awaitsSkipped(entry, buffer, at))
            return retryLater(buffer, at, "an unacknowledged batch was damaged and skipped; it has to time out");
        if (entry != null && sameEpoch && firstSequence != expected) {
            Optional<AppendResult> duplicate =
                    duplicate(entry, buffer, at, settings.message().stampsAppendTime());
            if (duplicate.isPresent()) return duplicate;
        }
        Optional<Rejected> outsideTransaction = verified.check(entry, buffer, at);
        if (outsideTransaction.isPresent()) return Optional.of(outsideTransaction.get());
        if (entry == null && unproven.mayBeRetry(buffer, at, nowMs)) return retryLater(buffer, at, MAY_BE_FORGOTTEN);
        if (entry != null && !sameEpoch && SkippedSequences.mayRepeatSuccessors(entry, buffer, at, nowMs))
            return retryLater(buffer, at, AFTER_SKIPPED);
        if (entry == null) return checkFirst(buffer, at, complete).or(() -> checkMemory(buffer, at));
        if (sameEpoch && entry.batches().isEmpty()) return checkFirst(buffer, at, complete);
        boolean opensTransaction = BatchHeader.isTransactional(buffer, at) && entry.open() == null;
        if (firstSequence == expected && !opensTransaction) return Optional.empty();
        if (sameEpoch && entry.hasEndedBatchAt(firstSequence)) {
            return rejected(
                    Errors.UNKNOWN_PRODUCER_ID,
                    buffer,
                    at,
                    "a batch of a transaction that has ended had that sequence; abort this transaction and repeat it");
        }
        if (rejectedBatches.isBehindLatest(buffer, at)) return retryLater(buffer, at, BEHIND_REJECTED);
        if (firstSequence == expected) return Optional.empty();
        boolean skips = !sameEpoch || BatchHeader.precedes(expected, firstSequence);
        if (skips && rejectedBatches.mayHaveDropped(buffer, at)) return retryLater(buffer, at, BEHIND_DROPPED);
        return skips && mayLackLaterBatches(entry, settings, nowMs)
                ? checkFirst(buffer, at, () -> true)
                : rejected(
                        Errors.OUT_OF_ORDER_SEQUENCE_NUMBER, buffer, at, "the partition expects sequence " + expected);
    }

    /// Whether the batch at `at` is a skipped one, or follows its retry.
    private boolean awaitsSkipped(ProducerEntry entry, ByteBuffer buffer, int at) {
        int sequence = BatchHeader.baseSequence(buffer, at);
        if (sequence != BatchHeader.sequenceAfter(entry.lastSequence(), 1) && entry.hasSkippedBatchAt(sequence))
            return true;
        return rejectedBatches.isBehindFirst(buffer, at)
                && entry.hasSkippedBatchAt(
                        rejectedBatches.firstSequence(buffer, at).orElseThrow());
    }

    /// Checks a batch whose predecessor the log does not know. It may have any sequence number, because the producer
    /// may have expired, or have written to a deleted topic of the same name. But it must not overtake a batch that
    /// will be retried, which could never be accepted afterwards. If the state is `complete`, that batch has
    /// probably gone to another node. This one is then accepted only as a retry, which shows that no earlier one is
    /// left.
    private Optional<AppendResult> checkFirst(ByteBuffer buffer, int at, BooleanSupplier complete) {
        if (rejectedBatches.isBehindFirst(buffer, at)) return retryLater(buffer, at, BEHIND_REJECTED);
        if (BatchHeader.baseSequence(buffer, at) == 0) return Optional.empty();
        if (verified.startSequences(buffer, at))
            return rejected(Errors.OUT_OF_ORDER_SEQUENCE_NUMBER, buffer, at, "a transaction begins with sequence 0");
        if (rejectedBatches.mayHaveDropped(buffer, at)) return retryLater(buffer, at, BEHIND_DROPPED);
        return rejectedBatches.hasAny(buffer, at) || !complete.getAsBoolean()
                ? Optional.empty()
                : retryLater(buffer, at, "the partition lacks the batch before it; it accepts a retry");
    }

    /// Compaction can remove the last batches of a forgotten producer, and keep an earlier one. A replica that
    /// copies the log afterwards takes that for the last.
    private static boolean mayLackLaterBatches(ProducerEntry entry, LogSettings settings, long nowMs) {
        return settings.compaction().enabled() && entry.open() == null && entry.lastTimestampMs() < nowMs - MIN_IDLE_MS;
    }

    /// Every client retries this error.
    private Optional<AppendResult> retryLater(ByteBuffer buffer, int at, String why) {
        addRejected(buffer, at);
        return rejected(Errors.NOT_ENOUGH_REPLICAS, buffer, at, why);
    }

    private Optional<AppendResult> checkMemory(ByteBuffer buffer, int at) {
        Optional<AppendResult> rejection = memory == null ? Optional.empty() : memory.rejection(entries.size());
        if (rejection.isPresent()) verified.remove(BatchHeader.producerId(buffer, at));
        return rejection;
    }

    /// A batch of a transaction that has ended has no duplicates. After an abort, librdkafka uses the sequence
    /// numbers of its unacknowledged batches again, for other records.
    private static Optional<AppendResult> duplicate(
            ProducerEntry entry, ByteBuffer buffer, int at, boolean logAppendTime) {
        int firstSequence = BatchHeader.baseSequence(buffer, at);
        int lastSequence = BatchHeader.lastSequence(buffer, at);
        for (Batch batch : entry.batches()) {
            if (entry.hasEnded(batch)) continue;
            if (batch.firstSequence() == firstSequence && batch.lastSequence() == lastSequence) {
                return Optional.of(new Duplicate(
                        batch.baseOffset(),
                        batch.lastOffset(),
                        logAppendTime ? batch.timestampMs() : RecordBatch.NO_TIMESTAMP));
            }
        }
        return Optional.empty();
    }

    private static Optional<AppendResult> rejected(Errors error, ByteBuffer buffer, int at, String why) {
        return Optional.of(new Rejected(
                error,
                "producer " + BatchHeader.producerId(buffer, at) + " sent epoch "
                        + BatchHeader.producerEpoch(buffer, at) + ", sequence " + BatchHeader.baseSequence(buffer, at)
                        + ", but " + why));
    }

    // ---- Transactions ----

    /// Records a verified transaction; see `PartitionLog.admitTransaction`.
    public boolean admit(long producerId, short epoch, boolean ownEpoch, long askedAt) {
        ProducerEntry entry = entries.get(producerId);
        if (entry != null && entry.transactions().endedAt() >= askedAt) return false;
        if (forgottenMarkerOffset >= askedAt) return false;
        verified.add(producerId, epoch, ownEpoch);
        return true;
    }

    /// Remembers that the batch at `at` will be retried; see [RejectedBatches].
    public void onRetriableRejection(ByteBuffer buffer, int at) {
        if (BatchHeader.hasProducerId(buffer, at) && !BatchHeader.isControl(buffer, at)) addRejected(buffer, at);
    }

    private void addRejected(ByteBuffer buffer, int at) {
        rejectedBatches.add(buffer, at, memory != null && memory.hasRoom());
        recount();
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

    /// Rejects a data batch whose transaction is neither open nor verified, or that is written outside its
    /// producer's open transaction.
    Optional<Rejected> checkTransaction(ByteBuffer buffer, int at) {
        return BatchHeader.hasProducerId(buffer, at)
                ? verified.check(entries.get(BatchHeader.producerId(buffer, at)), buffer, at)
                : Optional.empty();
    }

    /// Decides whether to write `marker` at `offset`, and builds its batch. The topic's size limits do not apply,
    /// because `read_committed` consumers would wait forever without the marker.
    public AppendDecision decide(EndMarker marker, int transactionVersion, long offset, long nowMs) {
        Optional<Rejected> rejection = check(marker, transactionVersion);
        return rejection.isPresent()
                ? new AppendDecision.Skip(rejection.get())
                : AppendDecision.Write.marker(marker.batch(began(marker, offset), nowMs));
    }

    /// Rejects a marker from an older producer epoch or coordinator epoch. From `transactionVersion` 2 on, every
    /// marker bumps the producer epoch, so a late marker cannot end the next transaction.
    private Optional<Rejected> check(EndMarker marker, int transactionVersion) {
        ProducerEntry entry = entries.get(marker.producerId());
        if (entry == null) return Optional.empty();
        boolean late = marker.producerEpoch() == entry.epoch()
                && transactionVersion >= 2
                && entry.open() != null
                && entry.epoch() != Short.MAX_VALUE;
        if (late || marker.producerEpoch() < entry.epoch()) {
            return Optional.of(new Rejected(
                    Errors.INVALID_PRODUCER_EPOCH,
                    "the end of epoch " + marker.producerEpoch() + " of producer " + marker.producerId()
                            + " comes in epoch " + entry.epoch()));
        }
        int known = entry.transactions().coordinatorEpoch();
        return marker.coordinatorEpoch() >= known
                ? Optional.empty()
                : Optional.of(new Rejected(
                        Errors.TRANSACTION_COORDINATOR_FENCED,
                        "coordinator epoch " + marker.coordinatorEpoch() + " is before " + known));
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
            skipped.onBatchWithoutProducer(buffer, at, nowMs);
            return;
        }
        long producerId = BatchHeader.producerId(buffer, at);
        boolean mirrored = MirroredProducerIds.contains(producerId);
        if (mirrored && !BatchHeader.isTransactional(buffer, at) && !BatchHeader.isControl(buffer, at)) return;
        short epoch = BatchHeader.producerEpoch(buffer, at);
        ProducerEntry known = entries.get(producerId);
        if (known == null) forgetReplayed(nowMs);
        if (known == null || (restoredEndOffset > 0 && isRestored(known))) known = ProducerEntry.of(producerId, epoch);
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
        if (!BatchHeader.isTransactional(buffer, at)) known = skipped.markBefore(batch, known, epoch, nowMs);
        // Compaction empties only batches of ended transactions, whose markers another replica may have removed.
        boolean mayBegin = BatchHeader.isTransactional(buffer, at) && BatchHeader.recordCount(buffer, at) > 0;
        ProducerEntry next = known.with(epoch, batch, mayBegin, nowMs);
        if (known.open() == null) put(next);
        else keep(next);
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
            recount();
        }
        lastEndedMirrored = producerId;
    }

    /// Loads a snapshot, after which the caller replays the log from the snapshot's offset. A transaction that was
    /// open in the snapshot is closed if the log no longer has its first batch, because retention or compaction has
    /// then removed its marker too.
    ///
    /// If retention has deleted records after the snapshot, producers may have continued in them. Their sequence
    /// numbers are then forgotten, or their next batches would be rejected.
    public void restore(ProducerSnapshot known, HeaderReplay log, long endOffset) throws IOException {
        boolean gap = known.offset() < log.firstOffset().orElse(endOffset);
        for (ProducerEntry entry : known.entries()) {
            boolean over = entry.open() != null && log.hasLost(entry.open().firstOffset(), known.offset());
            ProducerEntry restored = over ? entry.closed() : entry;
            put(gap ? restored.without(_ -> true) : restored);
        }
    }

    /// The state that a log needs which starts at `offset` and then gets the rest of this log's batches.
    public ProducerSnapshot before(long offset) {
        List<ProducerEntry> known = entriesWithoutProducer(offset);
        for (ProducerEntry entry : entries.all()) entry.before(offset).ifPresent(known::add);
        return new ProducerSnapshot(offset, known);
    }

    private List<ProducerEntry> entriesWithoutProducer(long endOffset) {
        List<ProducerEntry> found = new ArrayList<>();
        if (unproven.highestId() >= 0) found.add(unproven.toEntry());
        skipped.toEntry(endOffset).ifPresent(found::add);
        return found;
    }

    /// Takes over the result of [#before]. Truncations return to it.
    public void adopt(ProducerSnapshot known) {
        known.entries().forEach(this::put);
        earlier.add(known);
    }

    /// Stores the entry of a producer that had no open transaction before.
    private void put(ProducerEntry entry) {
        if (entry.open() != null) unstable.begin(entry.open());
        if (entry.producerId() >= 0) keep(entry);
        else if (!skipped.restore(entry)) unproven = unproven.withStored(entry);
    }

    private void keep(ProducerEntry entry) {
        entries.put(entry);
        recount();
    }

    /// Starts counting the producers in `pool`; see [ProducerMemory].
    public void countIn(MemoryPool pool) {
        memory = new ProducerMemory(pool, entries.size());
    }

    /// Releases the counted memory when the log is closed.
    public void stopCounting() {
        if (memory != null) memory.onChanged(0);
        memory = null;
    }

    private void recount() {
        if (memory != null) memory.onChanged(entries.size() + rejectedBatches.excess());
    }

    /// Forgets idle producers to free memory. The most recent one stays, because the first producer is not counted.
    public void forgetIdle(long olderThanMs) {
        int before = entries.size();
        if (before <= 1) return;
        expire(olderThanMs, entries.lastUpdatedId());
        if (entries.size() == before) return;
        admitsFormer = true; // They may return with any sequence number.
        earlier.clear();
    }

    /// Forgets the producers that have written only below `endOffset`, now and whenever their id is used again.
    public void setRestoredEnd(long endOffset) {
        restoredEndOffset = endOffset;
        admitsFormer = true;
        for (ProducerEntry entry : entries.all()) if (isRestored(entry)) entries.remove(entry.producerId());
        recount();
    }

    private boolean isRestored(ProducerEntry entry) {
        long lastOffset = entry.lastOffset();
        return entry.open() == null && lastOffset >= 0 && lastOffset < restoredEndOffset;
    }

    /// Spares unknown producers the retry of their first batch, because they may come from a deleted topic of the
    /// same name.
    public void admitFormer() {
        admitsFormer = true;
    }

    /// Whether no producer can have come from a deleted topic or have been evicted.
    public boolean mayBeAll() {
        return !admitsFormer;
    }

    /// Old batches bring back every producer that the log has ever had, and nothing can reject those. If they do not
    /// fit, this forgets the ones that are idle by their timestamps, and are in the older half by their offsets.
    /// Their retries are then rejected; see [UnprovenIdleness].
    private void forgetReplayed(long nowMs) {
        if (entries.size() <= most) return;
        if (!(memory == null ? ProducerMemory.isOverdrawnBy(entries.size()) : memory.isOverdrawn())) return;
        List<ProducerEntry> all = entries.all();
        long[] offsets =
                all.stream().mapToLong(ProducerEntry::lastOffset).sorted().toArray();
        long keptOffset = offsets[offsets.length - Math.max(limit, offsets.length / 2)];
        for (ProducerEntry entry : all) {
            boolean isOld = entry.lastOffset() < keptOffset && UnprovenIdleness.looksIdle(entry, nowMs);
            if (!isOld || entry.open() != null) continue;
            remove(entry);
            if (!MirroredProducerIds.contains(entry.producerId())) unproven = unproven.with(entry.producerId(), nowMs);
        }
        admitsFormer |= entries.size() < all.size();
        most = entries.size() + entries.size() / 4;
    }

    public void expire(long olderThanMs) {
        rejectedBatches.dropExcess();
        skipped.expire(olderThanMs);
        if (unproven.atMs() < olderThanMs) unproven = UnprovenIdleness.NONE;
        expire(olderThanMs, RecordBatch.NO_PRODUCER_ID);
    }

    private void expire(long olderThanMs, long keptId) {
        for (ProducerEntry entry : entries.updatedBefore(olderThanMs)) {
            if (entry.open() != null || entry.producerId() == keptId) continue;
            remove(entry);
            rejectedBatches.remove(entry.producerId());
        }
        most = limit;
        recount();
    }

    private void remove(ProducerEntry entry) {
        entries.remove(entry.producerId());
        forgottenMarkerOffset =
                Math.max(forgottenMarkerOffset, entry.transactions().endedAt());
    }

    public void clear() {
        forgottenMarkerOffset = -1;
        unproven = UnprovenIdleness.NONE;
        skipped.clear();
        rejectedBatches.clear();
        entries.clear();
        earlier.clear();
        unstable.clear();
        verified.clear();
        recount();
    }

    public boolean hasOpenTransaction() {
        return unstable.hasOpen();
    }

    public boolean isEmpty() {
        return entries.isEmpty();
    }

    /// A snapshot at `endOffset`, the current end of the log. It is also kept in memory for later truncations.
    public ProducerSnapshot snapshot(long endOffset) {
        ProducerSnapshot now = new ProducerSnapshot(endOffset, entries.allAfter(entriesWithoutProducer(endOffset)));
        earlier.add(now);
        if (memory != null) earlier.keepNewest(memory.affordableSnapshots(entries.size()));
        return now;
    }

    /// An empty state needs no rebuild, unless the truncation removes the marker of a forgotten producer, and so opens
    /// its transaction again. This looks for one, since the producer may have expired before a restart.
    public void beforeTruncation(long endOffset, HeaderReplay log) throws IOException {
        if (!entries.isEmpty()) return;
        log.run(endOffset, (buffer, at) -> {
            if (BatchHeader.hasProducerId(buffer, at) && BatchHeader.isControl(buffer, at))
                forgottenMarkerOffset = BatchHeader.baseOffset(buffer, at);
        });
    }

    /// Rebuilds the state after a truncation to `endOffset`, from the newest snapshot below it and the batches
    /// since. Retention may have removed some of those, and compaction some below `cleanEndOffset`.
    public void onTruncated(long endOffset, long cleanEndOffset, HeaderReplay log, long nowMs) throws IOException {
        ProducerSnapshot before = new StartSnapshot(log.files()).orElse(earlier.upTo(endOffset), endOffset);
        unstable.clear();
        verified.clear();
        boolean losesMarker = forgottenMarkerOffset >= endOffset;
        forgottenMarkerOffset = Math.min(forgottenMarkerOffset, endOffset - 1);
        if (entries.isEmpty() && before.entries().isEmpty() && !losesMarker) return;
        long completeOffset = Math.max(cleanEndOffset, log.firstOffset().orElse(endOffset));
        List<ProducerEntry> known = before.offset() < completeOffset ? entries.all() : List.of();
        rebuild(before, log, endOffset, nowMs);
        for (ProducerEntry entry : known) {
            if (entry.transactions().endedAt() >= endOffset) continue;
            if (entry.open() != null && entry.open().firstOffset() < endOffset) continue;
            entry.before(endOffset)
                    .filter(left -> left.lastBatchOffset() < completeOffset)
                    .filter(left -> isNewer(left, entries.get(left.producerId())))
                    .ifPresent(this::keep);
        }
    }

    private void rebuild(ProducerSnapshot before, HeaderReplay log, long endOffset, long nowMs) throws IOException {
        entries.clear();
        log.files().damage().beforeProducerReplay();
        restore(before, log, endOffset);
        log.run(before.offset(), (buffer, at) -> onAppended(buffer, at, nowMs));
        log.files().damage().afterProducerReplay(before.offset());
        recount();
    }

    /// Keeps `snapshot` as a start for rebuilding the state.
    public void remember(ProducerSnapshot snapshot) {
        earlier.add(snapshot);
    }

    /// Rebuilds the state of a log that ends at `endOffset`, because batches from `fromOffset` on were missed.
    public void onRepaired(long fromOffset, long endOffset, HeaderReplay log, long nowMs) throws IOException {
        ProducerSnapshot before = new StartSnapshot(log.files()).orElse(earlier.upTo(fromOffset), endOffset);
        List<ProducerEntry> known = entries.all();
        unstable.clear();
        rebuild(before, log, endOffset, nowMs);
        for (ProducerEntry entry : known) if (isNewer(entry, entries.get(entry.producerId()))) keep(entry);
        recount();
    }

    /// Whether `known` has batches that a rebuild has not found, because they are deleted or still damaged.
    private static boolean isNewer(ProducerEntry known, @Nullable ProducerEntry rebuilt) {
        if (known.batches().isEmpty() || known.open() != null) return false;
        return rebuilt == null
                || (rebuilt.open() == null
                        && rebuilt.epoch() <= known.epoch()
                        && rebuilt.lastBatchOffset() < known.lastBatchOffset());
    }

    /// Batches below `endOffset` were missed and are deleted. They may have continued or ended anything before them.
    public void onMissedBelow(long endOffset) {
        for (ProducerEntry entry : entries.all()) {
            if (entry.batches().isEmpty() || entry.batches().getLast().lastOffset() >= endOffset) continue;
            if (entry.open() != null) unstable.forget(entry.open());
            keep(entry.closed().without(_ -> true));
        }
    }

    /// Lets producers write their last batches again if those are `lost`. An earlier one gets a retriable error until
    /// it times out, because after any other error a producer sends its later batches a second time.
    public void forget(Predicate<Batch> lost) {
        for (ProducerEntry entry : entries.all()) keep(entry.without(lost));
        earlier.replaceEntries(entry -> entry.without(lost));
    }

    /// Whether any producer has used a transaction. Any thread.
    public boolean hasTransactional() {
        return entries.all().stream().anyMatch(entry -> !entry.transactions().equals(ProducerEntry.Transactions.NONE));
    }

    /// By producer id, the last offset of its last batch, or of its last marker if it has no batch in its current
    /// epoch.
    public Map<Long, Long> lastOffsets() {
        return entries.all().stream()
                .collect(Collectors.toUnmodifiableMap(
                        ProducerEntry::producerId,
                        entry -> entry.batches().isEmpty()
                                ? entry.transactions().endedAt()
                                : entry.batches().getLast().lastOffset()));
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
