package io.chronik.log.file;

import io.chronik.log.disk.DirectWrites;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/// The pool of memory chunks for the direct tails of a data directory. It is a stack: the most recently freed chunk
/// is still in the CPU cache, and chunks that are never needed are never touched. Thread-safe.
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

    /// A block for copying a tail's partial last block during a write-out. There is one for each possible tail.
    ByteBuffer spareBlock(int index) {
        return all.slice(index * limits.blockBytes(), limits.blockBytes());
    }

    /// An empty window that starts at the block-aligned file position `position`.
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

    /// Memory for a contiguous range of a file, addressed by file position. Not thread-safe.
    final class Window {
        private final List<ByteBuffer> chunks = new ArrayList<>();
        private long begin;

        private Window(long begin) {
            this.begin = begin;
        }

        long begin() {
            return begin;
        }

        /// Returns false if there is not enough free memory.
        boolean growTo(long end) {
            long missing = Math.ceilDiv(end - begin, limits.chunkBytes()) - chunks.size();
            return missing <= 0 || take(missing, chunks);
        }

        /// Views, not copies, of the memory for [from, to).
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
