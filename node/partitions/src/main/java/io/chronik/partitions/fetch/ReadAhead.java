package io.chronik.partitions.fetch;

import io.chronik.log.disk.LogFailure;
import io.chronik.log.read.LogSlice;
import io.chronik.log.read.LogView;
import io.chronik.log.segment.LogDamaged;
import io.chronik.net.response.SliceLoader;
import io.chronik.net.response.SliceRecords;
import io.chronik.partitions.fetch.FetchTerms.Client;
import io.chronik.replication.PartitionView;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// What a consumer that reads from the disk will probably fetch next from one partition: as much again as it was just
/// sent. Loading it while the consumer handles the response keeps the disk and the consumer busy at the same time.
///
/// For a fast consumer it is also verified meanwhile, so that the event loop can respond by itself. That check stands
/// for the next read only, if it comes soon. The monitor is held during the check.
final class ReadAhead {
    /// The kernel's own read-ahead covers smaller reads.
    private static final int MIN_BYTES = 128 * 1024;

    private final PartitionView view;
    private final long offset;
    private final long limitOffset;
    private final int sentBytes;
    private final int maxBytes;
    private final LongSupplier clock;
    private final long sinceMs;
    private final boolean verifies;

    private volatile @Nullable VerifiedRange verified;
    private volatile boolean taken;
    private volatile boolean takenSoon;

    private ReadAhead(FetchedPartition sent, long offset, PartitionView view, Client client, LongSupplier clock) {
        this.view = view;
        this.offset = offset;
        this.limitOffset = client.limit(view);
        this.sentBytes = sent.sizeBytes();
        this.maxBytes = Math.clamp(2L * sentBytes, 0, Math.max(0, sent.target().maxBytes()));
        this.clock = clock;
        this.sinceMs = clock.getAsLong();
        ReadAhead before = sent.source().readAhead;
        this.verifies = before != null && before.takenSoon;
    }

    /// The read-aheads after `response`, which the caller must [#load]. A read on an event loop gets none.
    static List<ReadAhead> after(
            List<FetchedPartition> response, boolean onDiskReader, Client client, LongSupplier clock) {
        List<ReadAhead> next = new ArrayList<>(0);
        for (FetchedPartition partition : response) {
            if (!onDiskReader && partition.source().readAhead == null) continue;
            PartitionView view = partition.readable();
            if (view != null
                    && partition.data().records() instanceof SliceRecords(LogSlice sent)
                    && sent.sizeBytes() >= MIN_BYTES
                    && sent.endOffset() != LogSlice.UNKNOWN_END
                    && sent.endOffset() < client.limit(view)) {
                next.add(new ReadAhead(partition, sent.endOffset(), view, client, clock));
                partition.source().readAhead = next.getLast();
            } else if (partition.sizeBytes() > 0) partition.source().readAhead = null;
        }
        return next;
    }

    /// Whether the next fetch will probably read more than `bytes`.
    boolean expectsMoreThan(long bytes) {
        return !taken && sentBytes > bytes;
    }

    /// Blocks.
    void load() {
        LogView log = view.log();
        log.awaitReadTurn(offset, sentBytes);
        if (verifies) verify();
        else if (!taken && !log.isCached(offset, sentBytes)) {
            try (LogSlice next = log.locate(offset, limitOffset, sentBytes, true)) {
                SliceLoader.load(next);
            } catch (LogDamaged | LogFailure unreadable) {
                // The fetch that needs these records reports the error.
            }
        }
    }

    private synchronized void verify() {
        if (!taken) verified = VerifiedRange.at(view, offset, limitOffset, maxBytes, clock);
    }

    /// The verified batches at `fetchOffset`. Null if the fetch has to read them itself. It waits for a running check.
    synchronized @Nullable LogSlice take(
            PartitionView current, long fetchOffset, long limit, int roomBytes, boolean atLeastOne) {
        VerifiedRange ready = validRange(current, fetchOffset, limit);
        onTaken();
        return ready == null ? null : ready.slice(roomBytes, atLeastOne);
    }

    /// Like [#take], if that needs neither a wait nor a read. Otherwise it returns null.
    @Nullable
    LogSlice takeOnLoop(PartitionView current, long fetchOffset, long limit, int roomBytes) {
        VerifiedRange ready = validRange(current, fetchOffset, limit);
        if (ready == null || ready.sizeBytes() > roomBytes) return null;
        onTaken();
        return ready.slice(roomBytes, false);
    }

    private @Nullable VerifiedRange validRange(PartitionView current, long fetchOffset, long limit) {
        VerifiedRange ready = verified;
        boolean isValid = !taken
                && ready != null
                && limit >= limitOffset
                && ready.isValid(current, fetchOffset, clock.getAsLong());
        return isValid ? ready : null;
    }

    private void onTaken() {
        // A consumer that is often just too late would have its records verified twice.
        if (!taken) takenSoon = clock.getAsLong() - sinceMs <= VerifiedRange.VALID_MS / 2;
        taken = true;
        verified = null;
    }
}
