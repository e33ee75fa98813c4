package io.chronik.tiers.upkeep;

import io.chronik.objectstore.Content;
import io.chronik.tiers.format.SegmentIndex;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/// A segment object of another store, downloaded in windows while it is uploaded. Its checksum follows from those in
/// its index, so it is downloaded only once.
final class ForeignContent implements Content {
    /// Of CRC-32C. Bit 31 is the coefficient of x^0.
    private static final int POLYNOMIAL = 0x82F63B78;

    private final StoredSegment source;
    private final SegmentIndex index;
    private final int windowBytes;
    private final byte[] firstWindow;

    private ForeignContent(StoredSegment source, SegmentIndex index, int windowBytes, byte[] firstWindow) {
        this.source = source;
        this.index = index;
        this.windowBytes = windowBytes;
        this.firstWindow = firstWindow;
    }

    static CompletableFuture<Content> of(StoredSegment source, int windowBytes) {
        return source.index()
                .thenCompose(index -> source.read(StoredSegment.window(index.blocks(), windowBytes))
                        .thenApply(first -> new ForeignContent(source, index, windowBytes, first)));
    }

    @Override
    public long sizeBytes() {
        return source.segment().objectBytes();
    }

    @Override
    public int crc32c() {
        int crc = 0;
        for (SegmentIndex.Block block : index.blocks()) crc = shifted(crc, block.sizeBytes()) ^ block.crc32c();
        return shifted(crc, source.segment().indexBytes())
                ^ Content.of(index.encode()).crc32c();
    }

    /// What the checksum of some bytes contributes when `sizeBytes` follow: crc * x^(8 * sizeBytes).
    private static int shifted(int crc, int sizeBytes) {
        int result = crc;
        int power = Integer.MIN_VALUE >>> Byte.SIZE;
        for (int left = sizeBytes; left > 0; left >>= 1, power = product(power, power)) {
            if ((left & 1) != 0) result = product(result, power);
        }
        return result;
    }

    private static int product(int one, int other) {
        int sum = 0;
        for (int bits = one, term = other; bits != 0; bits <<= 1, term = (term >>> 1) ^ ((term & 1) * POLYNOMIAL)) {
            if (bits < 0) sum ^= term;
        }
        return sum;
    }

    @Override
    public InputStream open() {
        return new SequenceInputStream(new Windows(), new ByteArrayInputStream(index.encode()));
    }

    private final class Windows extends InputStream {
        private List<SegmentIndex.Block> left = index.blocks();
        private InputStream window = nullInputStream();

        @Override
        public int read() throws IOException {
            return current().read();
        }

        @Override
        public int read(byte[] target, int offset, int length) throws IOException {
            return current().read(target, offset, length);
        }

        private InputStream current() throws IOException {
            if (window.available() > 0 || left.isEmpty()) return window;
            List<SegmentIndex.Block> blocks = StoredSegment.window(left, windowBytes);
            window = new ByteArrayInputStream(
                    blocks.getFirst().position() == 0
                            ? firstWindow
                            : source.read(blocks).join());
            left = left.subList(blocks.size(), left.size());
            return window;
        }
    }
}
