package io.chronik.log.producer;

import io.chronik.base.MemoryPool;
import io.chronik.log.batch.AppendDecision;
import io.chronik.log.batch.AppendResult;
import io.chronik.log.batch.AppendResult.Duplicate;
import io.chronik.log.batch.AppendResult.Rejected;
import io.chronik.log.batch.BatchHeader;
import io.chronik.log.batch.EndMarker;
import io.chronik.log.producer.ProducerEntry.Batch;
import io.chronik.log.segment.HeaderReplay;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.jspecify.annotations.Nullable;

/// The idempotent producers of one partition (KIP-98). Changed by the partition's owner only; entries are
/// immutable, so that [#active()] may be asked on any thread. Bounded: when there are too many, those idle for
/// longest are forgotten, but none with an open transaction.
public final class ProducerStates {
    private final int limit;
    private final Map<Long, ProducerEntry> entries = new ConcurrentHashMap<>(1);
    private final RecentProducerSnapshots earlier = new RecentProducerSnapshots();
    private final UnstableTransactions undecided = new UnstableTransactions();
    private final VerifiedTransactions admissions = new VerifiedTransactions();
    private final RejectedBatches turnedAway = new RejectedBatches();
    private boolean admitsFormer;
    /// Null while nothing counts them.
    private @Nullable ProducerMemory memory;

    /// With more than these the idlest are forgotten: `limit`, unless too many have open transactions.
    private int most;

    public ProducerStates(int limit) {
        this.limit = limit;
        this.most = limit;
    }

    /// What to answer instead of appending the client's batch at `at`: empty when it is the producer's next one.
    ///
    /// Of an unknown producer it is any batch: its records may have been removed, or it has expired. Unless it has
    /// overtaken others, which were refused a moment before, when another node led or too few replicas were in
    /// sync: once it is taken they never are. So it is when this log has turned them away, and when the state is
    /// `complete` and the batch does not begin with sequence 0.
    Optional<AppendResult> check(ByteBuffer buffer, int at, boolean logAppendTime, boolean complete) {
        ProducerEntry entry = entries.get(BatchHeader.producerId(buffer, at));
        short epoch = BatchHeader.producerEpoch(buffer, at);
        int firstSequence = BatchHeader.baseSequence(buffer, at);
        if (entry != null && epoch < entry.epoch()) {
            return rejected(Errors.INVALID_PRODUCER_EPOCH, entry, epoch, firstSequence);
        }
        boolean sameEpoch = entry != null && epoch == entry.epoch();
        Optional<AppendResult> other =
                entry != null && sameEpoch ? duplicate(entry, buffer, at, logAppendTime) : Optional.empty();
        if (other.isEmpty()) other = checkTransaction(buffer, at).map(AppendResult.class::cast);
        if (other.isPresent()) return other;
        if (entry == null || (sameEpoch && entry.batches().isEmpty())) {
            boolean overtakes = turnedAway.belongBefore(buffer, at)
                    || (firstSequence > 0 && (complete || admissions.startSequences(buffer, at)));
            if (overtakes) return Optional.of(new Rejected(Errors.OUT_OF_ORDER_SEQUENCE_NUMBER, unknown(buffer, at)));
            return entry == null ? checkMemory(buffer, at) : Optional.empty();
        }
        int expected = sameEpoch ? BatchHeader.sequenceAfter(entry.lastSequence(), 1) : 0;
        return firstSequence == expected
                ? Optional.empty()
                : rejected(Errors.OUT_OF_ORDER_SEQUENCE_NUMBER, entry, epoch, firstSequence);
    }

    private Optional<AppendResult> checkMemory(ByteBuffer buffer, int at) {
        Optional<AppendResult> rejection = memory == null ? Optional.empty() : memory.rejection(entries.size());
        if (rejection.isPresent()) admissions.remove(BatchHeader.producerId(buffer, at));
        return rejection;
    }

    private static Optional<AppendResult> duplicate(
            ProducerEntry entry, ByteBuffer buffer, int at, boolean logAppendTime) {
        int firstSequence = BatchHeader.baseSequence(buffer, at);
        int lastSequence = BatchHeader.lastSequence(buffer, at);
        for (Batch batch : entry.batches()) {
            if (batch.firstSequence() == firstSequence && batch.lastSequence() == lastSequence) {
                return Optional.of(new Duplicate(
                        batch.baseOffset(),
                        batch.lastOffset(),
                        logAppendTime ? batch.timestampMs() : RecordBatch.NO_TIMESTAMP));
            }
        }
        return Optional.empty();
    }

    private static String unknown(ByteBuffer buffer, int at) {
        return "producer " + BatchHeader.producerId(buffer, at) + " begins with sequence "
                + BatchHeader.baseSequence(buffer, at);
    }

    private static Optional<AppendResult> rejected(Errors error, ProducerEntry entry, short epoch, int firstSequence) {
        return Optional.of(new Rejected(
                error,
                String.format(
                        Locale.ROOT,
                        "producer %d sent epoch %d, sequence %d; the partition is at epoch %d, sequence %d",
                        entry.producerId(),
                        epoch,
                        firstSequence,
                        entry.epoch(),
                        entry.lastSequence())));
    }

    // ---- Transactions ----

    /// See [PartitionLog#admitTransaction].
    public boolean admit(long producerId, short epoch, boolean ownEpoch, long askedAt) {
        ProducerEntry entry = entries.get(producerId);
        if (entry != null && entry.transactions().endedAt() >= askedAt) return false;
        admissions.add(producerId, epoch, ownEpoch);
        return true;
    }

    /// See [PartitionLog#onTurnedAway].
    public void onRetriableRejection(ByteBuffer buffer, int at) {
        if (BatchHeader.hasProducerId(buffer, at) && !BatchHeader.isControl(buffer, at)) turnedAway.add(buffer, at);
    }

    /// Another leader may have ended what was admitted.
    public void forgetAdmitted() {
        admissions.clear();
    }

    /// Any thread.
    public boolean isInTransaction(long producerId, short epoch) {
        ProducerEntry entry = entries.get(producerId);
        return entry != null && entry.isInTransaction(epoch);
    }

    /// What to answer to a data batch that is not part of the transaction that it says, or not of the one that is
    /// open.
    Optional<Rejected> checkTransaction(ByteBuffer buffer, int at) {
        return BatchHeader.hasProducerId(buffer, at)
                ? admissions.check(entries.get(BatchHeader.producerId(buffer, at)), buffer, at)
                : Optional.empty();
    }

    /// Whether to write `marker` at `offset`, and with what in it. No limit of the topic keeps it out: without it,
    /// readers would wait for ever.
    public AppendDecision decide(EndMarker marker, int transactionVersion, long offset, long nowMs) {
        Optional<Rejected> refused = check(marker, transactionVersion);
        return refused.isPresent()
                ? new AppendDecision.Skip(refused.get())
                : new AppendDecision.Write(marker.batch(began(marker, offset), nowMs), RecordBatch.NO_TIMESTAMP);
    }

    /// Why `marker` ends nothing here, if so: it is of an earlier epoch or coordinator. From `transactionVersion` 2
    /// on each end has an epoch of its own, and one that comes late can't end the next transaction.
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

    /// What `marker` has to say when it is written at `offset`; null when there is nothing to abort.
    private EndMarker.@Nullable Began began(EndMarker marker, long offset) {
        ProducerEntry entry = entries.get(marker.producerId());
        if (!marker.aborts() || entry == null || entry.open() == null) return null;
        return new EndMarker.Began(entry.open().firstOffset(), undecided.firstOffsetBeside(entry.open(), offset + 1));
    }

    public LastStableOffset lastStableOffset(long startOffset, long highWatermark) {
        return undecided.lastStableOffset(startOffset, highWatermark);
    }

    // ---- What the log has ----

    /// Remembers the batch at `at`, which is in the log now.
    public void onAppended(ByteBuffer buffer, int at, long nowMs) {
        if (!BatchHeader.hasProducerId(buffer, at)) return;
        long producerId = BatchHeader.producerId(buffer, at);
        short epoch = BatchHeader.producerEpoch(buffer, at);
        ProducerEntry known = entries.getOrDefault(producerId, ProducerEntry.of(producerId, epoch));
        admissions.remove(producerId);
        turnedAway.remove(producerId);
        if (BatchHeader.isControl(buffer, at)) {
            EndMarker.Written marker = EndMarker.read(buffer, at);
            if (marker != null) onEnded(known, marker, nowMs);
            else if (EndMarker.isEmptied(buffer, at)) keep(known.in(epoch, nowMs));
            return;
        }
        Batch batch = new Batch(
                BatchHeader.baseSequence(buffer, at),
                BatchHeader.lastSequence(buffer, at),
                BatchHeader.baseOffset(buffer, at),
                BatchHeader.lastOffset(buffer, at),
                BatchHeader.maxTimestamp(buffer, at));
        ProducerEntry next = known.with(epoch, batch, BatchHeader.isTransactional(buffer, at), nowMs);
        if (known.open() == null) put(next);
        else keep(next);
    }

    private void onEnded(ProducerEntry known, EndMarker.Written marker, long nowMs) {
        if (known.open() != null) undecided.end(known.open(), marker.offset());
        keep(known.ended(marker.marker(), marker.offset(), nowMs));
    }

    /// All that was known once, before the log is read on from there. A transaction that was open then is over when
    /// the log does not have its beginning any more: retention or compaction took its marker, too.
    ///
    /// Where retention has taken what followed `known`, producers may have gone on there: their sequences are
    /// forgotten, or their next batches would be refused.
    public void restore(ProducerSnapshot known, HeaderReplay log, long endOffset) throws IOException {
        boolean gap = known.offset() < log.firstOffset().orElse(endOffset);
        for (ProducerEntry entry : known.entries()) {
            boolean over = entry.open() != null && log.hasLost(entry.open().firstOffset(), known.offset());
            ProducerEntry restored = over ? entry.closed() : entry;
            put(gap ? restored.withoutSequences() : restored);
        }
    }

    /// Of a producer that had no open transaction until now.
    private void put(ProducerEntry entry) {
        if (entry.open() != null) undecided.begin(entry.open());
        keep(entry);
    }

    private void keep(ProducerEntry entry) {
        entries.put(entry.producerId(), entry);
        if (entries.size() > most) forgetIdlest();
        recount();
    }

    /// See [PartitionLog#countProducersIn].
    public void countIn(MemoryPool pool) {
        memory = new ProducerMemory(pool, entries.size());
    }

    /// The log is closed.
    public void stopCounting() {
        if (memory != null) memory.onChanged(0);
        memory = null;
    }

    private void recount() {
        if (memory != null) memory.onChanged(entries.size());
    }

    /// See [PartitionLog#forgetIdleProducers]. The newest one stays, because it is free.
    public void forgetIdle(long olderThanMs) {
        int before = entries.size();
        if (before <= 1) return;
        long newestMs = entries.values().stream()
                .mapToLong(ProducerEntry::updatedMs)
                .max()
                .orElseThrow();
        expire(Math.min(olderThanMs, newestMs));
        if (entries.size() == before) return;
        admitsFormer = true; // They may come back, with any sequence.
        earlier.clear();
    }

    /// Producers may come that were at another log before.
    public void admitFormer() {
        admitsFormer = true;
    }

    /// Whether none can have come from another log, nor have been forgotten for their number.
    public boolean mayBeAll() {
        return !admitsFormer && entries.size() < limit - limit / 10 - 1;
    }

    private void forgetIdlest() {
        int some = Math.max(1, limit / 10);
        List<Long> idlest = entries.values().stream()
                .filter(entry -> entry.open() == null)
                .sorted(Comparator.comparingLong(ProducerEntry::updatedMs).thenComparingLong(ProducerEntry::producerId))
                .limit(some)
                .map(ProducerEntry::producerId)
                .toList();
        idlest.forEach(entries::remove);
        most = Math.max(limit, entries.size() + some);
    }

    public void expire(long olderThanMs) {
        entries.values().removeIf(entry -> entry.updatedMs() < olderThanMs && entry.open() == null);
        recount();
    }

    public void clear() {
        turnedAway.clear();
        entries.clear();
        earlier.clear();
        undecided.clear();
        admissions.clear();
        recount();
    }

    public boolean isEmpty() {
        return entries.isEmpty();
    }

    /// As of now, when the log ends at `endOffset`. A later cut begins with it.
    public ProducerSnapshot snapshot(long endOffset) {
        ProducerSnapshot now = new ProducerSnapshot(endOffset, all());
        earlier.add(now);
        return now;
    }

    /// The log was cut and ends at `endOffset`: what is known now is the newest of the states from before the cut,
    /// and the batches since then.
    public void onCut(long endOffset, HeaderReplay log, long nowMs) throws IOException {
        ProducerSnapshot before = earlier.upTo(endOffset);
        undecided.clear();
        admissions.clear();
        if (entries.isEmpty() && before.entries().isEmpty()) return;
        entries.clear();
        restore(before, log, endOffset);
        log.run(before.offset(), (buffer, at) -> {
            boolean since = BatchHeader.baseOffset(buffer, at) >= before.offset();
            if (since) onAppended(buffer, at, nowMs);
        });
        recount();
    }

    /// In the order of their producer ids.
    private List<ProducerEntry> all() {
        Collection<ProducerEntry> all = entries.values();
        return all.stream()
                .sorted(Comparator.comparingLong(ProducerEntry::producerId))
                .toList();
    }

    /// The last offset of each producer's last batch; of its last marker when that has begun an epoch without
    /// batches.
    public Map<Long, Long> lastOffsets() {
        return entries.values().stream()
                .collect(Collectors.toUnmodifiableMap(
                        ProducerEntry::producerId,
                        entry -> entry.batches().isEmpty()
                                ? entry.transactions().endedAt()
                                : entry.batches().getLast().lastOffset()));
    }

    public List<ActiveProducer> active() {
        return all().stream()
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
