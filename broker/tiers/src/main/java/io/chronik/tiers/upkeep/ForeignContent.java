package io.chronik.tiers.upkeep;

import io.chronik.objectstore.Content;
import io.chronik.tiers.format.BlockIndex;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/// A segment object of another store, downloaded in windows while it is uploaded. Its checksum follows from those in
/// its index, so it is downloaded only once.
final class ForeignContent implements Content {
    private final StoredSegment source;
    private final BlockIndex index;
    private final int windowBytes;
    private final byte[] firstWindow;

    private ForeignContent(StoredSegment source, BlockIndex index, int windowBytes, byte[] firstWindow) {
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
        return index.objectCrc32c();
    }

    @Override
    public InputStream open() {
        return new SequenceInputStream(new Windows(), new ByteArrayInputStream(index.encode()));
    }

    private final class Windows extends InputStream {
        private List<BlockIndex.Block> left = index.blocks();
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
            List<BlockIndex.Block> blocks = StoredSegment.window(left, windowBytes);
            window = new ByteArrayInputStream(
                    blocks.getFirst().position() == 0
                            ? firstWindow
                            : source.read(blocks).join());
            left = left.subList(blocks.size(), left.size());
            return window;
        }
    }
}
