package io.chronik.partitions.fetch;

import io.chronik.api.request.ErrorMapping;
import io.chronik.base.Invariant;
import io.chronik.log.batch.BatchHeader;
import io.chronik.log.disk.LogFailure;
import io.chronik.log.read.LogSlice;
import io.chronik.log.read.LogView;
import io.chronik.log.read.NotLoaded;
import io.chronik.log.read.OffsetOutOfRange;
import io.chronik.log.read.ReadResult;
import io.chronik.log.segment.LogDamaged;
import io.chronik.net.response.SliceRecords;
import io.chronik.partitions.fetch.FetchTerms.Client;
import io.chronik.replication.PartitionView;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import org.apache.kafka.common.message.FetchResponseData.AbortedTransaction;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.jspecify.annotations.Nullable;

/// Adds the records to the partitions of a response, up to the offset that the consumer may see.
final class PartitionReader {
    /// This much must be cached beyond a read. Otherwise its pages may be read-ahead that is still in progress.
    private static final int CACHED_BEYOND_BYTES = 4 << 20;

    /// An event loop verifies no more than this of one response.
    private static final int VERIFIED_ON_LOOP_BYTES = 512 << 10;

    enum Outcome {
        /// There is enough to respond.
        ENOUGH,
        TOO_LITTLE,
        /// There are no records, and some are being downloaded.
        LOADING,
        /// The next partition may have to wait for the disk. Those before it keep their records.
        NEEDS_DISK
    }

    private PartitionReader() {}

    /// Reads those of `partitions` that have no records yet, in order and up to the size limits, and replaces those
    /// that fail. The first batch is returned even if it is larger, so that a consumer can always make progress.
    static Outcome readAll(List<FetchedPartition> partitions, FetchTerms terms, boolean mayBlock) {
        long bytes = 0;
        boolean urgent = false;
        boolean loading = false;
        for (int i = 0; i < partitions.size(); i++) {
            FetchedPartition partition = partitions.get(i);
            PartitionView view = partition.readable();
            FetchTarget target = partition.target();
            int maxBytes = Math.clamp(terms.maxBytes() - bytes, 0, Math.max(0, target.maxBytes()));
            if (view != null && partition.sizeBytes() == 0 && (maxBytes > 0 || bytes == 0) && !terms.isFull(bytes)) {
                LogView log = view.whole();
                long limit = terms.client().limit(view);
                do {
                    long offset = partition.source().readOffset(target, view.leaderEpoch(), limit);
                    if (mayBlock) log.awaitReadTurn(offset, maxBytes);
                    checkVisible(offset, limit, partition.data(), terms.client().readsCommitted());
                    LogSlice verified = verifiedAhead(partition, offset, limit, maxBytes, bytes == 0, mayBlock);
                    if (verified == null && !mayBlock && needsDisk(partition, offset, log, view.log(), maxBytes, bytes))
                        return Outcome.NEEDS_DISK;
                    if (verified == null && !mayBlock) partition.source().readAhead = null;
                    partition = read(partition, verified, offset, log, maxBytes, bytes == 0, terms.client());
                    partitions.set(i, partition);
                } while (skipEmptyBatch(partition, view.leaderEpoch(), limit));
                if (partition.sizeBytes() > 0) partition.source().onRead();
            }
            bytes += partition.sizeBytes();
            urgent |= partition.urgent();
            loading |= partition.loading();
        }
        if (loading && bytes == 0 && !urgent) return Outcome.LOADING;
        boolean enough = urgent || bytes >= terms.minBytes() || (bytes > 0 && leftAny(partitions, terms.client()));
        return enough ? Outcome.ENOUGH : Outcome.TOO_LITTLE;
    }

    /// Drops a lone empty batch if the consumer may read beyond it. kafka-go would go back to offset 1 after it.
    private static boolean skipEmptyBatch(FetchedPartition partition, int leaderEpoch, long limit) {
        if (partition.sizeBytes() != BatchHeader.SIZE
                || !(partition.data().records() instanceof SliceRecords(var slice))) return false;
        long endOffset;
        try {
            endOffset = BatchHeader.lastOffset(slice.copy(), 0) + 1;
        } catch (IOException forTheResponseToReport) {
            return false;
        }
        if (endOffset >= limit) return false;
        partition.release();
        partition.data().setRecords(MemoryRecords.EMPTY);
        partition.source().onEmpty(partition.target(), leaderEpoch, endOffset);
        return true;
    }

    private static @Nullable LogSlice verifiedAhead(
            FetchedPartition partition, long offset, long limit, int maxBytes, boolean atLeastOne, boolean mayBlock) {
        ReadAhead ahead = partition.source().readAhead;
        if (ahead == null) return null;
        PartitionView view = Objects.requireNonNull(partition.readable());
        return mayBlock
                ? ahead.take(view, offset, limit, maxBytes, atLeastOne)
                : ahead.takeOnLoop(view, offset, limit, maxBytes);
    }

    private static boolean needsDisk(
            FetchedPartition partition, long offset, LogView log, LogView local, int maxBytes, long readBytes) {
        if (log.isInMemory(offset)) return false;
        ReadAhead ahead = partition.source().readAhead;
        if (ahead != null && ahead.expectsMoreThan(VERIFIED_ON_LOOP_BYTES)) return true;
        if (!log.isCached(offset, (long) maxBytes + CACHED_BEYOND_BYTES)) return true;
        try (LogSlice slice = local.locate(offset, Long.MAX_VALUE, maxBytes, true)) {
            return readBytes + slice.sizeBytes() > VERIFIED_ON_LOOP_BYTES;
        } catch (LogDamaged | LogFailure forTheReadToReport) {
            return true;
        }
    }

    private static FetchedPartition read(
            FetchedPartition partition,
            @Nullable LogSlice verified,
            long offset,
            LogView log,
            int maxBytes,
            boolean atLeastOne,
            Client client) {
        PartitionView view = Objects.requireNonNull(partition.readable());
        long limit = client.limit(view);
        try {
            return switch (verified != null ? verified : log.tryRead(offset, limit, maxBytes, atLeastOne)) {
                case LogSlice slice -> {
                    partition.data().setRecords(SliceRecords.orEmpty(slice));
                    if (client.readsCommitted() && slice.sizeBytes() > 0)
                        partition.data().setAbortedTransactions(aborted(log, slice, offset, limit));
                    if (slice.sizeBytes() > 0 && partition.source().mayBeCompactedAt(offset))
                        partition.data().setRecords(new SliceRecords(thinned(slice)));
                    yield partition;
                }
                case ReadResult.Pending(var ready) -> partition.awaiting(ready);
                case ReadResult.OutOfRange _ -> failed(partition, Errors.OFFSET_OUT_OF_RANGE);
            };
        } catch (NotLoaded abortedTransactions) {
            partition.release();
            return partition.awaiting(abortedTransactions.ready());
        } catch (LogDamaged | LogFailure failure) {
            partition.release();
            return failed(partition, ErrorMapping.of(failure));
        }
    }

    private static LogSlice thinned(LogSlice slice) {
        try {
            return ThinnedSlice.of(slice);
        } catch (IOException e) {
            throw LogFailure.of("read at offset " + slice.baseOffset(), e);
        }
    }

    /// A consumer gets only records within the offsets that the same response reports.
    static void checkVisible(long fromOffset, long endOffset, PartitionData reported, boolean readsCommitted) {
        Invariant.check(
                fromOffset >= reported.logStartOffset(),
                "a consumer would read from %d, below the log start offset %d",
                fromOffset,
                reported.logStartOffset());
        Invariant.check(
                !readsCommitted || endOffset <= reported.lastStableOffset(),
                "a read_committed consumer would read up to %d, beyond the last stable offset %d",
                endOffset,
                reported.lastStableOffset());
        // While the log starts above the high watermark, the last stable offset is its start.
        Invariant.check(
                readsCommitted || endOffset <= reported.highWatermark(),
                "a consumer would read up to %d, beyond the high watermark %d",
                endOffset,
                reported.highWatermark());
    }

    /// Covers everything up to the readable limit, which can include records that did not fit into this response.
    private static List<AbortedTransaction> aborted(LogView log, LogSlice slice, long fromOffset, long toOffset) {
        var aborted = log.aborted(slice, fromOffset, toOffset);
        if (aborted.isEmpty()) return List.of();
        return aborted.stream()
                .map(one ->
                        new AbortedTransaction().setProducerId(one.producerId()).setFirstOffset(one.firstOffset()))
                .toList();
    }

    /// Gives the partitions that are loading an error after which the client asks again.
    static void failLoading(List<FetchedPartition> partitions) {
        for (int i = 0; i < partitions.size(); i++)
            if (partitions.get(i).loading()) partitions.set(i, failed(partitions.get(i), Errors.OFFSET_NOT_AVAILABLE));
    }

    private static FetchedPartition failed(FetchedPartition partition, Errors error) {
        FetchTarget target = partition.target();
        return new FetchedPartition(partition.source(), target, PartitionCheck.failed(target, error), null);
    }

    /// Whether a size limit or the end of a segment left records unread. Waiting would then not enlarge the
    /// response.
    private static boolean leftAny(List<FetchedPartition> partitions, Client client) {
        for (FetchedPartition partition : partitions) {
            PartitionView view = partition.readable();
            if (view != null && left(partition.target(), view.log(), client.limit(view), partition.sizeBytes()))
                return true;
        }
        return false;
    }

    /// Whether the `readBytes` from the fetch offset do not include the last batch below `limitOffset`. They
    /// include it exactly if the same read without that batch is shorter. Unreadable data counts as left, so that
    /// the next fetch reports the error. So does data below the local log.
    private static boolean left(FetchTarget target, LogView log, long limitOffset, int readBytes) {
        if (readBytes == 0 || target.fetchOffset() < log.startOffset()) return true;
        try (LogSlice last = log.locate(limitOffset - 1, limitOffset, 0, true)) {
            if (last.baseOffset() <= target.fetchOffset()) return false;
            try (LogSlice others = log.locate(target.fetchOffset(), last.baseOffset(), readBytes, true)) {
                return others.sizeBytes() == readBytes;
            }
        } catch (OffsetOutOfRange | LogDamaged | LogFailure unreadable) {
            return true;
        }
    }
}
