package io.chronik.queues.runtime;

import io.chronik.base.Cap;
import io.chronik.log.batch.BatchHeader;
import io.chronik.log.disk.LogFailure;
import io.chronik.log.read.LogSlice;
import io.chronik.log.read.LogView;
import io.chronik.log.segment.AbortedTransaction;
import io.chronik.log.segment.LogDamaged;
import io.chronik.queues.partition.scan.LogRead;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Consecutive batches of a log. Small batches, and those whose records are needed, are copied to the heap. Of the
/// others only the headers are read. Unless it is a small copy, the excerpt keeps its slice open for sending. Records
/// are acquired and sent from the same excerpt, so retention and compaction cannot come in between.
final class LogExcerpt implements AutoCloseable {
    /// Below this size, reading the headers one by one costs more than copying the batches.
    private static final int SMALL_BATCH_BYTES = 2 * 1024;

    private static final int MAX_COPIED_BYTES = 256 * 1024;

    /// Large batches whose records are needed. It holds a few fetches of a consumer with default settings.
    private static final int MAX_SCANNED_BYTES = 1 << 20;

    /// A slow group never gets to the rest before the excerpt is dropped.
    private static final int MAX_VERIFIED_BYTES = 4 << 20;

    private static final Cap MAX_HEADERS = Cap.of("queues.excerpt-headers", 1024, 1);
    private static final int HEADERS_PER_BUFFER = 32;
    private static final int HEAP_BYTES_PER_BATCH = 64;

    /// This much must be cached beyond a read. Otherwise its pages may be read-ahead that is still in progress.
    private static final int CACHED_BEYOND_BYTES = 2 << 20;

    /// What to read.
    ///
    /// @param endOffset the first offset that the group may not see
    /// @param maxBytes the first batch is read even if it is larger
    record Request(LogView log, long offset, long endOffset, int maxBytes, boolean withRecords, boolean readCommitted) {
        boolean needsDisk() {
            return !log.isInMemory(offset) && !log.isCached(offset, (long) maxBytes + CACHED_BEYOND_BYTES);
        }

        Request ofAtLeast(int minBytes) {
            return new Request(log, offset, endOffset, Math.max(maxBytes, minBytes), withRecords, readCommitted);
        }

        /// Throws `OffsetOutOfRange`, `NotLoaded`, [LogDamaged] or [LogFailure].
        /// A read from a file verifies all its batches, so it takes no more than one excerpt can hold.
        private LogSlice slice() {
            int wantedBytes = withRecords ? Math.min(maxBytes, MAX_SCANNED_BYTES) : maxBytes;
            if (wantedBytes <= MAX_COPIED_BYTES || log.isInMemory(offset))
                return log.read(offset, endOffset, wantedBytes, true);
            // It stays open for the second read. A full cache of the object store would otherwise evict its block.
            try (LogSlice first = log.read(offset, endOffset, 0, true)) {
                int usableBytes = first.sizeBytes() < SMALL_BATCH_BYTES
                        ? MAX_COPIED_BYTES
                        : Math.clamp(
                                (long) MAX_HEADERS.value() * first.sizeBytes(),
                                0,
                                Math.min(wantedBytes, MAX_VERIFIED_BYTES));
                return log.read(offset, endOffset, usableBytes, true);
            }
        }

        private List<AbortedTransaction> aborted(long toOffset) {
            return readCommitted ? log.aborted(offset, toOffset) : List.of();
        }
    }

    private final LogRead read;
    /// Null if the batches are sent from the heap.
    private final @Nullable LogSlice slice;

    private final int copiedBytes;

    private final boolean hasRecords;
    private final boolean wasInMemory;

    private LogExcerpt(Request request, LogRead read, @Nullable LogSlice slice, int copiedBytes) {
        this.read = read;
        this.slice = slice;
        this.copiedBytes = copiedBytes;
        this.hasRecords = slice == null || request.withRecords;
        // The log errs towards "not in memory" for the oldest batch there. Trusting the slice alone would make the
        // excerpt look outdated at once, and have it read again and again.
        this.wasInMemory = slice != null && slice.isInMemory() && request.log.isInMemory(request.offset);
    }

    /// Throws like [Request#slice].

    static LogExcerpt read(Request request) {
        LogSlice slice = request.slice();
        boolean keepsSlice = false;
        try {
            // Compaction can leave a range without any batch.
            if (slice.sizeBytes() == 0)
                return new LogExcerpt(request, new LogRead(request.offset, request.endOffset, List.of()), null, 0);
            if (request.withRecords && slice.sizeBytes() <= MAX_COPIED_BYTES) return copied(request, slice.copy());
            if (BatchHeader.sizeBytes(copy(slice, 0, BatchHeader.SIZE), 0) < SMALL_BATCH_BYTES)
                return copied(request, copy(slice, 0, Math.min(slice.sizeBytes(), MAX_COPIED_BYTES)));

            LogExcerpt excerpt = request.withRecords ? ofRecords(request, slice) : ofHeaders(request, slice);
            keepsSlice = true;
            return excerpt;
        } catch (IOException failure) {
            throw LogFailure.of("read at offset " + request.offset, failure);
        } finally {
            if (!keepsSlice) slice.close();
        }
    }

    private static LogExcerpt copied(Request request, ByteBuffer bytes) {
        LogRead read = LogRead.of(request.offset, bytes, List.of());
        if (read.batches().isEmpty()) throw damaged(request);
        List<AbortedTransaction> aborted = request.aborted(read.endOffset());
        if (!aborted.isEmpty()) read = LogRead.of(request.offset, bytes, aborted);
        return new LogExcerpt(request, read, null, bytes.capacity());
    }

    /// Copies in pieces, because G1 gives a buffer of half a region or more whole regions of its own.
    private static LogExcerpt ofRecords(Request request, LogSlice slice) throws IOException {
        List<ByteBuffer> pieces = new ArrayList<>();
        long endOffset = request.offset;
        int copiedBytes = 0;
        for (int position = 0; slice.sizeBytes() - position >= BatchHeader.SIZE; ) {
            long firstBytes = BatchHeader.sizeBytes(copy(slice, position, BatchHeader.SIZE), 0);
            int pieceBytes = (int) Math.min(slice.sizeBytes() - position, Math.max(firstBytes, MAX_COPIED_BYTES));
            ByteBuffer piece = copy(slice, position, pieceBytes);
            int at = 0;
            for (; BatchHeader.isWhole(piece, at); at += (int) BatchHeader.sizeBytes(piece, at))
                endOffset = BatchHeader.lastOffset(piece, at) + 1;
            if (at == 0) break;
            pieces.add(piece.limit(at));
            copiedBytes += pieceBytes;
            position += at;
        }
        if (pieces.isEmpty()) throw damaged(request);
        LogRead.Builder read = new LogRead.Builder(request.offset, request.aborted(endOffset));
        for (ByteBuffer piece : pieces) for (int at = 0; at < piece.limit(); ) at += read.add(piece, at);
        return new LogExcerpt(request, read.build(), slice, copiedBytes);
    }

    private static LogExcerpt ofHeaders(Request request, LogSlice slice) throws IOException {
        ByteBuffer headers = ByteBuffer.allocate(HEADERS_PER_BUFFER * BatchHeader.SIZE);
        int count = 0;
        for (int position = 0; position < slice.sizeBytes() && !MAX_HEADERS.isReachedBy(count); count++) {
            int at = count * BatchHeader.SIZE;
            if (at == headers.capacity()) headers = ByteBuffer.allocate(2 * at).put(headers.clear());
            if (slice.sizeBytes() - position < BatchHeader.SIZE) throw damaged(request);
            slice.copyTo(position, headers.slice(at, BatchHeader.SIZE));
            long sizeBytes = BatchHeader.sizeBytes(headers, at);
            if (!BatchHeader.isPlausible(headers, at) || sizeBytes > slice.sizeBytes() - position)
                throw damaged(request);
            position += (int) sizeBytes;
        }
        long endOffset = BatchHeader.lastOffset(headers, (count - 1) * BatchHeader.SIZE) + 1;
        LogRead.Builder read = new LogRead.Builder(request.offset, request.aborted(endOffset));
        for (int i = 0; i < count; i++) {
            var _ = read.add(headers, i * BatchHeader.SIZE);
        }
        return new LogExcerpt(request, read.build(), slice, headers.capacity());
    }

    private static LogDamaged damaged(Request request) {
        return new LogDamaged("a batch at or after offset " + request.offset + " is damaged");
    }

    private static ByteBuffer copy(LogSlice slice, int position, int sizeBytes) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(sizeBytes);
        slice.copyTo(position, bytes);
        return bytes.flip();
    }

    LogRead read() {
        return read;
    }

    boolean hasRecords() {
        return hasRecords;
    }

    boolean hasSlice() {
        return slice != null;
    }

    /// Whether its bytes were in the log's tail when it was read, but may have left the memory since.
    boolean hasLeftMemory(LogView log, long offset) {
        return wasInMemory && !log.isInMemory(offset);
    }

    long heapBytes() {
        return copiedBytes + (long) read.batches().size() * HEAP_BYTES_PER_BATCH;
    }

    /// The batches from `offset` on that fit into `maxBytes`. Null if the first one does not, and is not required.
    @Nullable
    LogRead from(long offset, int maxBytes, boolean atLeastOne) {
        List<LogRead.Batch> batches = read.batches();
        int first = read.indexOf(offset);
        if (first == batches.size()) return new LogRead(offset, read.endOffset(), List.of());
        long limitPosition = (long) batches.get(first).position() + maxBytes;
        int end = first;
        for (int high = batches.size(); end < high; ) {
            int middle = (end + high) >>> 1;
            LogRead.Batch batch = batches.get(middle);
            if (batch.position() + batch.sizeBytes() <= limitPosition) end = middle + 1;
            else high = middle;
        }
        if (end == first && !atLeastOne) return null;
        List<LogRead.Batch> fitting = batches.subList(first, Math.max(end, first + 1));
        return new LogRead(offset, fitting.getLast().lastOffset() + 1, fitting);
    }

    /// `sizeBytes` from the start of `first` on. They must not be written to.
    ByteBuffer bytes(LogRead.Batch first, int sizeBytes) throws IOException {
        boolean inOnePiece = hasRecords && sizeBytes <= first.bytes().limit() - first.at();
        if (slice == null || inOnePiece) return first.bytes().slice(first.at(), sizeBytes);
        return copy(slice, first.position(), sizeBytes);
    }

    /// Like [#bytes], as a slice that the caller must close. Only with [#hasSlice].
    LogSlice slice(LogRead.Batch first, int sizeBytes) {
        return Objects.requireNonNull(slice).part(first.position(), sizeBytes, first.baseOffset());
    }

    @Override
    public void close() {
        if (slice != null) slice.close();
    }
}
