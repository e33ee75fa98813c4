package io.chronik.log.disk;

import io.chronik.log.disk.LinuxCalls.Numbered;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.file.Path;

/// Memory for writes that pass by the page cache. In huge pages, where the kernel gives some, a write is one piece for
/// the device, not one for each 4 KiB.
final class HugePages {
    private static final long PAGE_BYTES = 2 << 20;
    private static final int MADV_HUGEPAGE = 14;

    private HugePages() {}

    /// For writes to `path`. Its content is undefined.
    static ByteBuffer allocate(LinuxCalls calls, int bytes, Path path) throws IOException {
        MemorySegment memory = calls.allocate(Math.ceilDiv(bytes, PAGE_BYTES) * PAGE_BYTES, PAGE_BYTES);
        try {
            var _ = calls.call(Numbered.MADVISE, path, memory.address(), memory.byteSize(), MADV_HUGEPAGE, 0);
        } catch (IOException none) {
            // Small pages do as well.
        }
        return memory.asSlice(0, bytes).asByteBuffer();
    }
}
