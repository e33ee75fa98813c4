package io.chronik.net.response;

import io.chronik.log.read.LogSlice;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Brings slices of files into the page cache, so that sending them does not block an event loop. It
/// sends them to the null device, which copies nothing. Blocks.
public final class SliceLoader {
    private static final Logger LOG = LoggerFactory.getLogger(SliceLoader.class);
    private static final Path NULL_DEVICE = Path.of("/dev/null");
    private static final int SCRATCH_BYTES = 64 * 1024;

    private SliceLoader() {}

    /// A failure is only logged: if the disk is at fault, sending the slice fails too.
    public static void load(LogSlice slice) {
        if (slice.isInMemory()) return;
        try {
            FileChannel file = slice.channel().orElse(null);
            if (file == null) read(slice);
            else send(file, slice.filePosition(), slice.filePosition() + slice.sizeBytes());
        } catch (IOException failure) {
            LOG.atDebug().setCause(failure).log("could not load a fetch response into the page cache");
        }
    }

    private static void send(FileChannel file, long from, long to) throws IOException {
        try (FileChannel nowhere = FileChannel.open(NULL_DEVICE, StandardOpenOption.WRITE)) {
            for (long position = from; position < to; ) {
                long count = file.transferTo(position, to - position, nowhere);
                if (count <= 0) return;
                position += count;
            }
        }
    }

    /// Call it for a slice that begins in the file and ends in memory.
    private static void read(LogSlice slice) throws IOException {
        ByteBuffer scratch = ByteBuffer.allocate(Math.min(SCRATCH_BYTES, slice.sizeBytes()));
        for (int at = 0; at < slice.sizeBytes(); at += scratch.capacity()) slice.copyTo(at, scratch.clear());
    }
}
