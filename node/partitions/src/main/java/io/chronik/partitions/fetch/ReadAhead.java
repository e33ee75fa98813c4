package io.chronik.partitions.fetch;

import io.chronik.log.disk.LogFailure;
import io.chronik.log.read.LogSlice;
import io.chronik.log.read.LogView;
import io.chronik.log.segment.LogDamaged;
import io.chronik.net.response.SliceLoader;
import io.chronik.partitions.fetch.FetchTerms.Client;
import io.chronik.replication.PartitionView;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// What a consumer that reads from the disk will probably fetch next from one partition: as much again as the
/// `sentBytes` from `offset`. Loading it while the consumer handles the response keeps the disk and the consumer busy
/// at the same time.
///
/// For a fast consumer it is also verified meanwhile. That check stands for the next read only, if it comes soon.
final class ReadAhead {
    /// The kernel's own read-ahead covers smaller reads.
    private static final int MIN_BYTES = 128 * 1024;

    private final PartitionView view;
    private final FetchTarget target;
    private final long limitOffset;
    private final int sentBytes;
    private final LongSupplier clock;
    private final long sinceMs;
    private final boolean verifies;
    private volatile @Nullable VerifiedRange verified;
    private volatile boolean taken;
    private volatile boolean takenSoon;

    private ReadAhead(FetchedPartition sent, PartitionView view, Client client, LongSupplier clock) {
        this.view = view;
        this.target = sent.target();
        this.limitOffset = client.limit(view);
        this.sentBytes = sent.sizeBytes();
        this.clock = clock;
        this.sinceMs = clock.getAsLong();
        ReadAhead before = sent.source().readAhead;
        this.verifies = before != null && before.takenSoon;
    }

    static List<ReadAhead> after(List<FetchedPartition> response, Client client, LongSupplier clock) {
        List<ReadAhead> next = new ArrayList<>();
        for (FetchedPartition partition : response) {
            PartitionView view = partition.readable();
            if (view == null || partition.sizeBytes() < MIN_BYTES) continue;
            next.add(new ReadAhead(partition, view, client, clock));
            partition.source().readAhead = next.getLast();
        }
        return next;
    }

    /// Whether the next fetch will probably read more than `bytes`.
    boolean expectsMoreThan(long bytes) {
        return !taken && sentBytes > bytes;
    }

    /// Blocks. It ends at the end of the segment.
    void load() {
        LogView log = view.log();
        long offset = target.fetchOffset();
        int bothBytes = Math.clamp(2L * sentBytes, 0, Integer.MAX_VALUE);
        log.awaitReadTurn(offset, bothBytes);
        if (taken) return;
        if (verifies) {
            int maxBytes = Math.min(target.maxBytes(), bothBytes);
            verified = VerifiedRange.after(view, offset, sentBytes, limitOffset, maxBytes, clock);
        } else if (!log.isCached(offset, bothBytes)) {
            try (LogSlice both = log.locate(offset, limitOffset, bothBytes, false)) {
                SliceLoader.load(both, sentBytes);
            } catch (LogDamaged | LogFailure unreadable) {
                // The fetch that needs these records reports the error.
            }
        }
    }

    /// The verified batches at `offset`. Null if the fetch has to read them itself.
    @Nullable
    LogSlice take(PartitionView current, long offset, long limit, int maxBytes, boolean atLeastOne) {
        if (taken) return null;
        taken = true;
        long nowMs = clock.getAsLong();
        // A consumer that is often just too late would have its records verified twice.
        takenSoon = nowMs - sinceMs <= VerifiedRange.VALID_MS / 2;
        VerifiedRange ready = verified;
        if (ready == null || limit < limitOffset || !ready.isValid(current, offset, nowMs)) return null;
        return ready.slice(maxBytes, atLeastOne);
    }
}
