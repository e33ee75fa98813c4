package io.chronik.server.net.response;

import io.chronik.log.read.LogSlice;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Brings the file slices of a response into the page cache, so that sending them does not block an event loop. It
/// sends them to the null device, which copies nothing. Blocks.
public final class SliceLoader {
    private static final Logger LOG = LoggerFactory.getLogger(SliceLoader.class);
    private static final Path NULL_DEVICE = Path.of("/dev/null");
    private static final int SCRATCH_BYTES = 64 * 1024;

    private SliceLoader() {}

    /// A failure is only logged: if the disk is at fault, sending the slice fails too.
    public static void load(List<PartitionData> partitions) {
        try (FileChannel nowhere = FileChannel.open(NULL_DEVICE, StandardOpenOption.WRITE)) {
            for (PartitionData partition : partitions)
                if (partition.records() instanceof SliceRecords(LogSlice slice)) load(slice, nowhere);
        } catch (IOException failure) {
            LOG.atDebug().setCause(failure).log("could not load a fetch response into the page cache");
        }
    }

    private static void load(LogSlice slice, FileChannel nowhere) throws IOException {
        if (slice.isInMemory()) return;
        FileChannel file = slice.channel().orElse(null);
        if (file == null) {
            read(slice);
            return;
        }
        long end = slice.filePosition() + slice.sizeBytes();
        for (long position = slice.filePosition(); position < end; ) {
            long count = file.transferTo(position, end - position, nowhere);
            if (count <= 0) return;
            position += count;
        }
    }

    /// For a slice that begins in the file and ends in memory.
    private static void read(LogSlice slice) throws IOException {
        ByteBuffer scratch = ByteBuffer.allocate(Math.min(SCRATCH_BYTES, slice.sizeBytes()));
        for (int from = 0; from < slice.sizeBytes(); from += scratch.capacity()) slice.copyTo(from, scratch.clear());
    }
}
