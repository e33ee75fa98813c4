package io.chronik.log.disk;

import io.chronik.log.disk.LinuxCalls.Numbered;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.file.Path;

/// Allocates memory for direct I/O. If the kernel provides huge pages, a write reaches the device as one contiguous
/// range instead of one per 4 KiB.
final class HugePages {
    private static final long PAGE_BYTES = 2 << 20;
    private static final int MADV_HUGEPAGE = 14;

    private HugePages() {}

    /// Allocates a buffer for writes to `path`. Its content is undefined.
    static ByteBuffer allocate(LinuxCalls calls, int bytes, Path path) throws IOException {
        MemorySegment memory = calls.allocate(Math.ceilDiv(bytes, PAGE_BYTES) * PAGE_BYTES, PAGE_BYTES);
        try {
            var _ = calls.call(Numbered.MADVISE, path, memory.address(), memory.byteSize(), MADV_HUGEPAGE, 0);
        } catch (IOException none) {
            // Normal pages work too.
        }
        return memory.asSlice(0, bytes).asByteBuffer();
    }
}
