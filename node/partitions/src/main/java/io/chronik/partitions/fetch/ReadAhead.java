package io.chronik.partitions.fetch;

import io.chronik.log.batch.BatchHeader;
import io.chronik.log.disk.LogFailure;
import io.chronik.log.read.LogSlice;
import io.chronik.log.read.LogView;
import io.chronik.log.read.OffsetOutOfRange;
import io.chronik.log.segment.LogDamaged;
import io.chronik.net.response.SliceLoader;
import io.chronik.partitions.fetch.FetchTerms.Client;
import io.chronik.replication.PartitionView;
import java.io.IOException;
import java.nio.ByteBuffer;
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

    private static final int VALID_MS = 100;

    private record Verified(long offset, int bytes) {}

    private final LogView log;
    private final int leaderEpoch;
    private final FetchTarget target;
    private final long limitOffset;
    private final int sentBytes;
    private final LongSupplier clock;
    private final long sinceMs;
    private final boolean verifies;
    private volatile @Nullable Verified verified;
    private volatile boolean taken;
    private volatile boolean takenSoon;

    private ReadAhead(FetchedPartition sent, PartitionView view, Client client, LongSupplier clock) {
        this.log = view.log();
        this.leaderEpoch = view.leaderEpoch();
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

    /// Blocks. It ends at the end of the segment.
    void load() {
        int bothBytes = Math.clamp(2L * sentBytes, 0, Integer.MAX_VALUE);
        log.awaitReadTurn(target.fetchOffset(), bothBytes);
        try (LogSlice both = log.locate(target.fetchOffset(), limitOffset, bothBytes, false)) {
            SliceLoader.load(both, sentBytes);
            if (!verifies || taken || both.sizeBytes() <= sentBytes) return;
            ByteBuffer header = ByteBuffer.allocate(Long.BYTES);
            both.copyTo(sentBytes, header);
            long offset = BatchHeader.baseOffset(header, 0);
            try (LogSlice next = log.read(offset, limitOffset, Math.min(target.maxBytes(), bothBytes), false)) {
                verified = new Verified(offset, next.sizeBytes());
            }
        } catch (IOException | OffsetOutOfRange | LogDamaged | LogFailure unreadable) {
            // The fetch that needs these records reports the error.
        }
    }

    /// The verified batches at `offset`. Null if the fetch has to read them itself.
    @Nullable
    LogSlice take(PartitionView view, long offset, long limit, int maxBytes) {
        if (taken) return null;
        taken = true;
        long ageMs = clock.getAsLong() - sinceMs;
        // A consumer that is often just too late would have its records verified twice.
        takenSoon = ageMs <= VALID_MS / 2;
        Verified ready = verified;
        if (ready == null || ageMs > VALID_MS || ready.offset != offset || ready.bytes == 0) return null;
        // Aborted transactions come from `view`, which must still have these batches.
        boolean sameLog = view.leaderEpoch() == leaderEpoch
                && view.log().cleanEndOffset() == log.cleanEndOffset()
                && view.log().startOffset() <= offset
                && !log.damaged();
        if (!sameLog || limit < limitOffset || maxBytes < ready.bytes) return null;
        try {
            return log.locate(offset, limitOffset, ready.bytes, false);
        } catch (LogDamaged | LogFailure changedMeanwhile) {
            return null;
        }
    }
}
