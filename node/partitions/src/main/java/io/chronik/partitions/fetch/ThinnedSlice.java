package io.chronik.partitions.fetch;

import io.chronik.log.batch.BatchHeader;
import io.chronik.log.read.LogSlice;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// A consumer's records without the empty batches that another empty batch follows. Compaction keeps such runs for the
/// replicas, a consumer needs only their last offset, and kafka-go fails on them.
///
/// @param ranges the bytes of `whole` that are sent, ascending
record ThinnedSlice(LogSlice whole, List<Range> ranges, int sizeBytes) implements LogSlice {
    /// Small batches share a read of this size, and of a large one little more than the header is read.
    private static final int WINDOW_BYTES = 4 << 10;

    record Range(int from, int to) {}

    /// Returns `whole` itself if it has no such run, and otherwise takes it over.
    static LogSlice of(LogSlice whole) throws IOException {
        int end = whole.sizeBytes();
        if (end < 2 * BatchHeader.SIZE) return whole;
        ByteBuffer window = ByteBuffer.allocate(Math.min(WINDOW_BYTES, end));
        List<Range> ranges = new ArrayList<>();
        int windowFrom = 0;
        int keptFrom = 0;
        int emptyAt = -1;
        for (int at = 0; at < end; ) {
            if (at - windowFrom + BatchHeader.SIZE > window.position()) {
                windowFrom = at;
                whole.copyTo(at, window.clear());
            }
            long batchBytes = BatchHeader.sizeBytes(window, at - windowFrom);
            if (batchBytes < BatchHeader.SIZE || batchBytes > end - at)
                throw new IOException("the log changed during a read");
            boolean isEmpty = BatchHeader.recordCount(window, at - windowFrom) == 0;
            if (isEmpty && emptyAt >= 0) {
                if (keptFrom < emptyAt) ranges.add(new Range(keptFrom, emptyAt));
                keptFrom = at;
            }
            emptyAt = isEmpty ? at : -1;
            at += (int) batchBytes;
        }
        if (keptFrom == 0) return whole;
        ranges.add(new Range(keptFrom, end));
        return new ThinnedSlice(
                whole,
                ranges,
                ranges.stream().mapToInt(range -> range.to - range.from).sum());
    }

    @Override
    public void copyTo(int from, ByteBuffer target) throws IOException {
        int limit = target.limit();
        int skippedBytes = from;
        try {
            for (Range range : ranges) {
                int count = Math.min(range.to - range.from - skippedBytes, limit - target.position());
                if (count > 0) whole.copyTo(range.from + skippedBytes, target.limit(target.position() + count));
                skippedBytes = Math.max(0, skippedBytes - (range.to - range.from));
            }
        } finally {
            target.limit(limit);
        }
    }

    @Override
    public ByteBuffer copy() throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(sizeBytes);
        copyTo(bytes);
        return bytes.flip();
    }

    @Override
    public long baseOffset() {
        return whole.baseOffset();
    }

    @Override
    public long endOffset() {
        return whole.endOffset();
    }

    @Override
    public long filePosition() {
        return whole.filePosition();
    }

    @Override
    public boolean isInMemory() {
        return whole.isInMemory();
    }

    @Override
    public Optional<FileChannel> channel() {
        return Optional.empty();
    }

    @Override
    public LogSlice part(int from, int partBytes, long partOffset) {
        throw new UnsupportedOperationException("a response is not divided");
    }

    @Override
    public LogSlice forSlowPeer() {
        return new ThinnedSlice(whole.forSlowPeer(), ranges, sizeBytes);
    }

    @Override
    public void verifyAgain() throws IOException {
        whole.verifyAgain();
    }

    @Override
    public void close() {
        whole.close();
    }
}
