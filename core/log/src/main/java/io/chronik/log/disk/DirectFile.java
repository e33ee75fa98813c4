package io.chronik.log.disk;

import io.chronik.log.disk.Disk.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A file that is written with direct I/O, and falls back to buffered I/O after the first failed write. Some file
/// systems accept `O_DIRECT` on open but reject the writes, or need a larger alignment. Thread-safe.
final class DirectFile implements DiskFile {
    private static final Logger LOG = LoggerFactory.getLogger(DirectFile.class);

    interface Opener {
        DiskFile open() throws IOException;
    }

    private final Opener cached;

    /// Stays open after a failure, because another thread may be writing to it.
    private final DiskFile direct;

    private final WrittenSectors written = new WrittenSectors();

    private volatile DiskFile file;
    private volatile boolean isDirect = true;

    /// Linux reports a failed write-back to only one fsync. Guarded by the monitor.
    private @Nullable IOException syncFailure;

    DirectFile(DiskFile direct, Opener cached) {
        this.direct = direct;
        this.file = direct;
        this.cached = cached;
    }

    @Override
    public void write(ByteBuffer source, long position) throws IOException {
        int begin = source.position();
        if (isDirect) {
            try {
                direct.write(source, position);
                written.onWritten(position, position + source.position() - begin);
                return;
            } catch (IOException e) {
                fallBackToPageCache(e);
            }
        }
        file.write(source.position(begin), position);
    }

    private synchronized void fallBackToPageCache(IOException cause) throws IOException {
        if (!isDirect) return;
        file = cached.open();
        isDirect = false;
        LOG.atInfo()
                .addKeyValue("file", path())
                .addKeyValue("cause", cause.getMessage())
                .log("direct I/O failed for this file; writing it through the page cache");
    }

    @Override
    public boolean isDirect() {
        return isDirect;
    }

    @Override
    public int alignmentBytes() {
        return file.alignmentBytes();
    }

    @Override
    public Path path() {
        return file.path();
    }

    @Override
    public long size() throws IOException {
        return file.size();
    }

    @Override
    public int read(ByteBuffer target, long position) throws IOException {
        return file.read(target, position);
    }

    @Override
    public void truncate(long sizeBytes) throws IOException {
        file.truncate(sizeBytes);
        written.onTruncated();
    }

    @Override
    public void sync() throws IOException {
        if (isDirect) syncDirect();
        else syncCached();
    }

    private void syncDirect() throws IOException {
        long changes = written.changes();
        if (written.isSynced(changes)) {
            direct.syncOverwrites();
        } else {
            direct.sync();
            written.onSynced(changes);
        }
    }

    private synchronized void syncCached() throws IOException {
        if (syncFailure != null) throw new IOException("an earlier fsync failed", syncFailure);
        try {
            file.sync();
        } catch (IOException e) {
            syncFailure = e;
            throw e;
        }
    }

    @Override
    public void close() throws IOException {
        try (direct) {
            if (!isDirect) file.close();
        }
    }
}
