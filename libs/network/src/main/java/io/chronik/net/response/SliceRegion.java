package io.chronik.net.response;

import io.chronik.log.read.LogSlice;
import io.netty.channel.DefaultFileRegion;
import java.nio.channels.FileChannel;

/// Sends a slice of a segment file with sendfile. The slice is closed at the end, whether or not it was sent. The
/// segment's channel belongs to the log and stays open.
final class SliceRegion extends DefaultFileRegion {
    private final LogSlice slice;

    SliceRegion(FileChannel channel, LogSlice slice) {
        super(channel, slice.filePosition(), slice.sizeBytes());
        this.slice = slice;
    }

    @Override
    protected void deallocate() {
        slice.close();
    }
}
