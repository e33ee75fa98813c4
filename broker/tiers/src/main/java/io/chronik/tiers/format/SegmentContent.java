package io.chronik.tiers.format;

import io.chronik.log.batch.BatchHeader;
import io.chronik.log.disk.LogFailure;
import io.chronik.log.read.LogSlice;
import io.chronik.log.read.LogView;
import io.chronik.log.segment.LogDamaged;
import io.chronik.objectstore.Content;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.util.Iterator;

/// A segment object whose batches are still in the local log. Each attempt reads them again, one block at a time, so
/// a slow store keeps neither a file open nor much in memory. A block that is not what the scan saw fails the upload.
public final class SegmentContent implements Content {
    private final LogView log;
    private final SegmentBuilder.Built built;

    public SegmentContent(LogView log, SegmentBuilder.Built built) {
        this.log = log;
        this.built = built;
    }

    @Override
    public long sizeBytes() {
        return built.segment().objectBytes();
    }

    @Override
    public int crc32c() {
        return built.crc32c();
    }

    @Override
    public boolean checksItself() {
        return true;
    }

    @Override
    public InputStream open() {
        return new SequenceInputStream(new Blocks(), new ByteArrayInputStream(built.indexBytes()));
    }

    private final class Blocks extends InputStream {
        private final Iterator<BlockIndex.Block> blocks = built.index().blocks().iterator();
        private final int maxBlockBytes = built.index().blocks().stream()
                .mapToInt(BlockIndex.Block::sizeBytes)
                .max()
                .orElseThrow();

        /// A read into the heap would be copied once more.
        private final Arena arena = Arena.ofConfined();

        private final ByteBuffer buffer =
                arena.allocate(maxBlockBytes).asByteBuffer().limit(0);

        @Override
        public int read() throws IOException {
            return fill() ? Byte.toUnsignedInt(buffer.get()) : -1;
        }

        @Override
        public int read(byte[] target, int offset, int length) throws IOException {
            if (!fill()) return -1;
            int count = Math.min(length, buffer.remaining());
            buffer.get(target, offset, count);
            return count;
        }

        @Override
        public void close() {
            if (arena.scope().isAlive()) arena.close();
        }

        private boolean fill() throws IOException {
            if (buffer.hasRemaining()) return true;
            if (!blocks.hasNext()) return false;
            BlockIndex.Block block = blocks.next();
            boolean isRead = false;
            try {
                isRead = isUnchanged(block) || (read(block) && block.matches(buffer.flip()));
            } catch (RuntimeException failure) {
                throw new IOException("cannot read the log at offset " + block.baseOffset() + ": " + failure, failure);
            } finally {
                if (!isRead) buffer.limit(0);
            }
            if (!isRead)
                throw new IOException("the log changed at offset " + block.baseOffset() + " during its upload");
            return true;
        }

        /// Reads the block without verifying its batches, which the scan has done for bytes with this checksum.
        /// Any error is left to the verified read, which reports damage and follows a replaced file.
        private boolean isUnchanged(BlockIndex.Block block) {
            if (log.damaged()) return false;
            try (LogSlice slice = log.locate(block.baseOffset(), block.endOffset(), block.sizeBytes(), false)) {
                slice.copyTo(buffer.clear());
                return block.matches(buffer.flip());
            } catch (IOException | LogDamaged | LogFailure _) {
                return false;
            }
        }

        private boolean read(BlockIndex.Block block) throws IOException {
            buffer.clear().limit(block.sizeBytes());
            for (long offset = block.baseOffset(); buffer.hasRemaining(); ) {
                int start = buffer.position();
                try (LogSlice slice = log.read(offset, block.endOffset(), buffer.remaining(), true)) {
                    if (slice.sizeBytes() == 0 || slice.sizeBytes() > buffer.remaining()) return false;
                    slice.copyTo(buffer);
                }
                ByteBuffer batches = buffer.slice(start, buffer.position() - start);
                if (buffer.hasRemaining()) offset = endOffset(batches);
                if (offset < 0) return false;
            }
            return true;
        }

        /// -1 if the bytes are not whole batches.
        private static long endOffset(ByteBuffer batches) {
            long endOffset = -1;
            for (int at = 0; at < batches.limit(); at += (int) BatchHeader.sizeBytes(batches, at)) {
                if (!BatchHeader.isWhole(batches, at)) return -1;
                endOffset = BatchHeader.lastOffset(batches, at) + 1;
            }
            return endOffset;
        }
    }
}
