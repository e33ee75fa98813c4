package io.chronik.queues.runtime;

import io.chronik.base.Cap;
import io.chronik.log.disk.LogFailure;
import io.chronik.log.read.LogSlice;
import io.chronik.log.read.NotLoaded;
import io.chronik.log.read.OffsetOutOfRange;
import io.chronik.log.segment.LogDamaged;
import io.chronik.queues.partition.Acquisition;
import io.chronik.queues.partition.SharePartition;
import io.chronik.queues.partition.scan.LogRead;
import io.chronik.replication.PartitionView;
import java.io.IOException;
import java.util.Optional;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;

/// Reads for a share partition the parts of the log that it asks for. One call does a bounded amount of work, and the
/// rest follows in a later event. It runs on the share partition's lane.
final class RecordFeed {
    private static final Cap READS_PER_EVENT = Cap.of("queues.reads-per-event", 128, 2);
    private static final int SCANNED_BYTES_PER_EVENT = 1 << 20;
    private static final int COPIED_BYTES_PER_EVENT = 8 << 20;
    private static final int READ_AHEAD_BYTES = 1 << 20;
    private static final int MIN_SCATTERED_READ_BYTES = 1024;

    /// So much of one slice is sent on its own, because adding to it would mean copying it.
    private static final int LARGE_SLICE_BYTES = 64 * 1024;

    private static final long RETRY_READ_MS = 1_000;

    private final Leadership leadership;
    private final SharePartition partition;
    private final Excerpts excerpts;
    private final Runnable onChange;
    private final Alarm retry;

    /// Where the last excerpt of records that are delivered again ended, and how much the next such read takes.
    private long scatteredEndOffset = -1;

    private long scatteredOffsetCount;
    private int scatteredReadBytes = MIN_SCATTERED_READ_BYTES;
    private boolean scanWanted;
    private boolean continuing;
    private boolean cutShort;

    /// `onChange` runs in an event of its own when a call that was cut short is worth repeating.
    RecordFeed(Leadership leadership, SharePartition partition, Runnable onChange) {
        this.leadership = leadership;
        this.partition = partition;
        this.excerpts = new Excerpts(leadership, this::resume);
        this.onChange = onChange;
        this.retry = new Alarm(leadership.lane(), onChange);
    }

    Delivery acquire(Claim claim, PartitionView view, QueueConfig config, long nowMs) {
        Acquisition acquisition = acquisitionOf(claim);
        OutgoingBatches outgoing = new OutgoingBatches();
        long lastOffset = collect(claim, acquisition, outgoing, new Source(view, config), nowMs);
        try {
            if (acquisition.count() > 0)
                return new Delivery.Acquired(outgoing.toRecords(acquisition.ranges()), acquisition.ranges());
            ApiError error = excerpts.errorAt(lastOffset);
            return error == null ? Delivery.NOTHING : new Delivery.Failed(error);
        } catch (IOException failure) {
            partition.returnUnsent(claim.memberId(), acquisition.ranges(), nowMs);
            return new Delivery.Failed(new ApiError(Errors.KAFKA_STORAGE_ERROR, null));
        } finally {
            excerpts.trim();
        }
    }

    private static Acquisition acquisitionOf(Claim claim) {
        return new Acquisition(claim.memberId(), claim.maxRecords(), claim.batchSize(), claim.recordLimit());
    }

    /// Returns the last offset that the share partition asked for.
    private long collect(Claim claim, Acquisition acquisition, OutgoingBatches outgoing, Source source, long nowMs) {
        long scannedBytes = 0;
        for (int reads = 0; ; reads++) {
            long offset = partition.nextReadOffset(acquisition, nowMs);
            int leftBytes = claim.maxBytes() - outgoing.sizeBytes();
            if (!source.has(offset) || leftBytes <= 0) return offset;
            boolean holdsTooMuch = reads > 0 && excerpts.heapBytes() >= COPIED_BYTES_PER_EVENT;
            if (READS_PER_EVENT.isReachedBy(reads) || scannedBytes >= SCANNED_BYTES_PER_EVENT || holdsTooMuch) {
                cutShort = acquisition.count() == 0;
                if (cutShort) continueLater();
                return offset;
            }
            boolean isNew = offset >= partition.endOffset();
            int readBytes = isNew ? Math.max(READ_AHEAD_BYTES, leftBytes) : scatteredReadBytes(offset);
            long wantedOffsets = isNew && !partition.needsRecords() ? claim.maxRecords() - acquisition.count() : 1;
            LogExcerpt excerpt =
                    excerpts.at(source.request(offset, readBytes, partition.needsRecords()), wantedOffsets);
            if (excerpt == null) {
                // Records that are only in the object store do not hold up the local ones.
                long localOffset = source.view.log().startOffset();
                if (offset >= localOffset || localOffset > partition.endOffset()) return offset;
                acquisition.skipTo(localOffset);
                continue;
            }
            if (!isNew) {
                scatteredEndOffset = excerpt.read().endOffset();
                scatteredOffsetCount = scatteredEndOffset - excerpt.read().readOffset();
            }
            LogRead read = excerpt.from(offset, leftBytes, claim.atLeastOneBatch() && outgoing.sizeBytes() == 0);
            if (read == null) return offset;
            int beforeBytes = outgoing.sizeBytes();
            outgoing.add(excerpt, partition.acquire(acquisition, read, nowMs));
            if (excerpt.hasSlice() && outgoing.sizeBytes() - beforeBytes >= LARGE_SLICE_BYTES) return offset;
            if (isNew) scannedBytes += sizeBytes(read);
        }
    }

    /// Records that are delivered again may lie far apart or side by side. Reads grow while the gap between two
    /// is no longer than the first.
    private int scatteredReadBytes(long offset) {
        boolean near = offset >= scatteredEndOffset && offset - scatteredEndOffset <= scatteredOffsetCount;
        if (near) scatteredReadBytes = Math.min(READ_AHEAD_BYTES, 4 * scatteredReadBytes);
        else scatteredReadBytes = Math.max(MIN_SCATTERED_READ_BYTES, scatteredReadBytes / 2);
        return scatteredReadBytes;
    }

    /// The bytes from the next record to the end of its segment, or `minBytes` if waiting for more is pointless: the
    /// records are old, or are to be delivered again.
    int availableBytes(Claim claim, int minBytes, PartitionView view, QueueConfig config, long nowMs) {
        Source source = new Source(view, config);
        long offset = partition.nextReadOffset(acquisitionOf(claim), nowMs);
        if (!source.has(offset)) return 0;
        if (offset < partition.endOffset() || source.request(offset, 0, false).needsDisk()) return minBytes;
        try (LogSlice slice = view.log().locate(offset, config.endOffset(view), Integer.MAX_VALUE, true)) {
            return slice.sizeBytes();
        } catch (LogDamaged | LogFailure | OffsetOutOfRange | NotLoaded reportedByAcquire) {
            return minBytes;
        }
    }

    /// Makes [#readInBackground] go on to the records that have not been read yet.
    void wantScan() {
        scanWanted = true;
    }

    /// Restores what the share partition had in memory on the previous leader, and then scans if that is wanted.
    void readInBackground(PartitionView view, QueueConfig config, long nowMs) {
        if (continuing || (!scanWanted && partition.restoreOffset() < 0)) return;
        Source source = new Source(view, config);
        long scannedBytes = 0;
        for (int reads = 0; !READS_PER_EVENT.isReachedBy(reads) && scannedBytes < SCANNED_BYTES_PER_EVENT; reads++) {
            boolean restoring = partition.restoreOffset() >= 0;
            long offset = restoring ? partition.restoreOffset() : scanWanted ? partition.scanOffset(nowMs) : -1;
            if (!source.has(offset)) {
                scanWanted &= restoring;
                return;
            }
            LogExcerpt excerpt = excerpts.at(source.request(offset, READ_AHEAD_BYTES, true), 1);
            LogRead read = excerpt == null ? null : excerpt.from(offset, Integer.MAX_VALUE, true);
            if (read == null) {
                retry.ringWithin(RETRY_READ_MS);
                return;
            }
            if (restoring) partition.restore(read, nowMs);
            else partition.scan(read, nowMs);
            scannedBytes += sizeBytes(read);
            excerpts.trim();
        }
        continueLater();
    }

    /// The detour over another thread takes long work off the event loop, and lets requests in between.
    private void continueLater() {
        if (continuing) return;
        continuing = true;
        leadership
                .context()
                .diskReaders()
                .execute(() -> leadership.lane().execute(() -> {
                    continuing = false;
                    resume();
                }));
    }

    private static int sizeBytes(LogRead read) {
        if (read.batches().isEmpty()) return 0;
        LogRead.Batch last = read.batches().getLast();
        return last.position() + last.sizeBytes() - read.batches().getFirst().position();
    }

    /// Whether the last acquisition got nothing because it was cut short. `onChange` runs when it can go on.
    boolean isBusy() {
        return cutShort;
    }

    private void resume() {
        cutShort = false;
        onChange.run();
    }

    Optional<String> failure() {
        return excerpts.failure(partition.startOffset());
    }

    boolean isStoreFailing(PartitionView view) {
        return excerpts.failsBetween(partition.startOffset(), view.log().startOffset());
    }

    void dropOldReads() {
        excerpts.trim();
    }

    /// Forgets what was read, because the settings have changed or the share partition has closed.
    void clear() {
        excerpts.clear();
        retry.cancel();
    }

    /// The log as the group may see it at one moment.
    private record Source(PartitionView view, QueueConfig config) {
        boolean has(long offset) {
            return offset >= 0 && offset < config.endOffset(view);
        }

        LogExcerpt.Request request(long offset, int maxBytes, boolean withRecords) {
            return new LogExcerpt.Request(
                    view.whole(), offset, config.endOffset(view), maxBytes, withRecords, config.readCommitted());
        }
    }
}
