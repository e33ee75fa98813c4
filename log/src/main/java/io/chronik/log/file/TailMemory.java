package io.chronik.log.file;

import io.chronik.log.disk.DirectWrites;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/// What the tails of a directory hold their bytes in. The chunk that came back last goes out first: it is still in the
/// processor's cache, and those that are never needed are never touched. Any thread.
final class TailMemory {
    private final TailLimits limits;
    private final ByteBuffer all;
    private final ArrayDeque<ByteBuffer> free = new ArrayDeque<>();

    TailMemory(DirectWrites writes, TailLimits limits) throws IOException {
        this.limits = limits;
        int spareBytes = limits.maxTails() * limits.blockBytes();
        this.all = writes.allocate(spareBytes + limits.chunks() * limits.chunkBytes());
        for (int i = 0; i < limits.chunks(); i++) {
            free.add(all.slice(spareBytes + i * limits.chunkBytes(), limits.chunkBytes()));
        }
    }

    /// One for each tail that there may be, for whoever writes tails out.
    ByteBuffer spareBlock(int index) {
        return all.slice(index * limits.blockBytes(), limits.blockBytes());
    }

    /// Bytes of a file from `position` on, which begins a block.
    Window windowAt(long position) {
        return new Window(position);
    }

    private synchronized boolean take(long count, List<ByteBuffer> into) {
        if (free.size() < count) return false;
        for (long i = 0; i < count; i++) into.add(free.pop());
        return true;
    }

    private synchronized void giveBack(List<ByteBuffer> chunks) {
        chunks.forEach(free::push);
        chunks.clear();
    }

    /// Room for a run of a file's bytes, by their positions there. One thread at a time.
    final class Window {
        private final List<ByteBuffer> chunks = new ArrayList<>();
        private long begin;

        private Window(long begin) {
            this.begin = begin;
        }

        long begin() {
            return begin;
        }

        /// False when there is not enough memory left.
        boolean growTo(long end) {
            long missing = Math.ceilDiv(end - begin, limits.chunkBytes()) - chunks.size();
            return missing <= 0 || take(missing, chunks);
        }

        /// The memory of [from, to) itself.
        List<ByteBuffer> pieces(long from, long to) {
            List<ByteBuffer> pieces = new ArrayList<>();
            for (long at = from; at < to; ) {
                int inChunk = (int) ((at - begin) % limits.chunkBytes());
                int count = (int) Math.min(to - at, limits.chunkBytes() - inChunk);
                pieces.add(
                        chunks.get((int) ((at - begin) / limits.chunkBytes())).slice(inChunk, count));
                at += count;
            }
            return pieces;
        }

        void forgetBelow(long position) {
            int count = (int) Math.min(chunks.size(), (position - begin) / limits.chunkBytes());
            if (count <= 0) return;
            giveBack(chunks.subList(0, count));
            begin += (long) count * limits.chunkBytes();
        }

        void forgetAll() {
            giveBack(chunks);
        }
    }
}
