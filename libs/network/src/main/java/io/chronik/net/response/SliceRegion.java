package io.chronik.net.response;

import io.netty.channel.DefaultFileRegion;
import java.nio.channels.FileChannel;

/// Sends a part of a segment file with sendfile. `onEnded` runs at the end, whether or not it was sent. The segment's
/// channel belongs to the log and stays open.
final class SliceRegion extends DefaultFileRegion {
    private final Runnable onEnded;

    SliceRegion(FileChannel channel, long position, int sizeBytes, Runnable onEnded) {
        super(channel, position, sizeBytes);
        this.onEnded = onEnded;
    }

    @Override
    protected void deallocate() {
        onEnded.run();
    }
}
