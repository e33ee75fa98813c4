package io.chronik.log.producer;

import io.chronik.base.MemoryPool;
import io.chronik.log.batch.AppendResult;
import io.chronik.log.batch.MirroredProducerIds;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Forgets the producers of one log when they expire or memory is short, and remembers what may be missing as a
/// result. Owned by the log's lane.
public final class ProducerEviction {
    /// How long a producer is idle before a node that is short of memory forgets it.
    static final long MIN_IDLE_MS = 300_000;

    /// How much longer a producer with a skipped batch is kept. It is not idle but rejected, for up to the
    /// largest `delivery.timeout.ms`, and followers do not see its retries.
    private static final long BLOCKED_MS = Integer.MAX_VALUE;

    private final int limit;
    private final ProducerTable entries;
    private final RejectedBatches rejectedBatches;
    private final RecentProducerSnapshots earlier;

    /// Null unless [#countIn] was called.
    private @Nullable ProducerMemory memory;

    /// [#forgetReplayed] does nothing up to this many producers. It is at least `limit`.
    private int evictionThreshold;

    private EvictedProducers evicted = EvictedProducers.NONE;
    private boolean admitsFormer;
    private long restoredEndOffset;

    /// The offset of the last marker among the producers that have expired or been evicted.
    private long forgottenMarkerOffset = -1;

    ProducerEviction(
            int limit, ProducerTable entries, RejectedBatches rejectedBatches, RecentProducerSnapshots earlier) {
        this.limit = limit;
        this.evictionThreshold = limit;
        this.entries = entries;
        this.rejectedBatches = rejectedBatches;
        this.earlier = earlier;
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

    void recount() {
        if (memory != null) memory.onChanged(entries.size() + rejectedBatches.excess());
    }

    boolean hasRoom() {
        return memory != null && memory.hasRoom();
    }

    /// Empty if the node has room for another producer.
    Optional<AppendResult> rejectionOfNewProducer() {
        return memory == null ? Optional.empty() : memory.rejection(entries.size());
    }

    void dropUnaffordableSnapshots() {
        if (memory != null) earlier.keepNewest(memory.affordableSnapshots(entries.size()));
    }

    /// Forgets idle producers to free memory. The most recent one stays, because the first producer is not counted.
    public void forgetIdle(long olderThanMs) {
        int before = entries.size();
        if (before <= 1) return;
        long lastId = entries.lastUpdatedId();
        expire(
                olderThanMs,
                entry -> entry.producerId() == lastId
                        || (entry.hasSkippedBatch() && rejectedBatches.contains(entry.producerId())));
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

    boolean isRestored(ProducerEntry entry) {
        if (restoredEndOffset == 0) return false;
        long lastOffset = entry.lastOffset();
        return entry.open() == null && lastOffset >= 0 && lastOffset < restoredEndOffset;
    }

    /// Spares unknown producers the retry of their first batch, because they may come from a deleted topic of the
    /// same name.
    public void admitFormer() {
        admitsFormer = true;
    }

    /// Whether no producer can have come from a deleted topic or have been evicted.
    public boolean hasForgottenNone() {
        return !admitsFormer;
    }

    /// Old batches bring back every producer that the log has ever had, and nothing can reject those. If they do not
    /// fit, this forgets the ones that are idle by their timestamps, and are in the older half by their offsets.
    /// Their retries are then rejected; see [EvictedProducers].
    void forgetReplayed(long nowMs) {
        if (entries.size() <= evictionThreshold) return;
        if (!(memory == null ? ProducerMemory.isOverdrawnBy(entries.size()) : memory.isOverdrawn())) return;
        List<ProducerEntry> all = entries.all();
        long[] offsets =
                all.stream().mapToLong(ProducerEntry::lastOffset).sorted().toArray();
        long keptOffset = offsets[offsets.length - Math.max(limit, offsets.length / 2)];
        for (ProducerEntry entry : all) {
            boolean isOld = entry.lastOffset() < keptOffset && EvictedProducers.looksIdle(entry, nowMs);
            if (!isOld || entry.open() != null) continue;
            remove(entry);
            if (!MirroredProducerIds.contains(entry.producerId())) evicted = evicted.with(entry.producerId(), nowMs);
        }
        admitsFormer |= entries.size() < all.size();
        evictionThreshold = entries.size() + entries.size() / 4;
    }

    void expire(long olderThanMs) {
        rejectedBatches.dropExcess();
        if (evicted.atMs() < olderThanMs) evicted = EvictedProducers.NONE;
        expire(olderThanMs, entry -> entry.hasSkippedBatch() && entry.updatedMs() + BLOCKED_MS >= olderThanMs);
    }

    private void expire(long olderThanMs, Predicate<ProducerEntry> kept) {
        for (ProducerEntry entry : entries.updatedBefore(olderThanMs)) {
            if (entry.open() != null || kept.test(entry)) continue;
            remove(entry);
            rejectedBatches.remove(entry.producerId());
        }
        evictionThreshold = limit;
        recount();
    }

    private void remove(ProducerEntry entry) {
        entries.remove(entry.producerId());
        onMarkerForgotten(entry.transactions().endedAt());
    }

    void onMarkerForgotten(long offset) {
        forgottenMarkerOffset = Math.max(forgottenMarkerOffset, offset);
    }

    boolean hasForgottenMarkerFrom(long offset) {
        return forgottenMarkerOffset >= offset;
    }

    void onTruncated(long endOffset) {
        forgottenMarkerOffset = Math.min(forgottenMarkerOffset, endOffset - 1);
    }

    EvictedProducers evicted() {
        return evicted;
    }

    void add(EvictedProducers stored) {
        evicted = evicted.with(stored.highestId(), stored.atMs());
    }

    void clear() {
        forgottenMarkerOffset = -1;
        evicted = EvictedProducers.NONE;
        recount();
    }
}
