package io.chronik.log.disk;

import io.chronik.log.disk.Disk.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A file that is written with direct I/O, and falls back to buffered I/O after the first failed write. Some file
/// systems accept `O_DIRECT` on open but reject the writes, or need a larger alignment. Not thread-safe.
final class DirectFile implements DiskFile {
    private static final Logger LOG = LoggerFactory.getLogger(DirectFile.class);

    interface Opener {
        DiskFile open() throws IOException;
    }

    private final Opener cached;
    private DiskFile file;
    private boolean direct = true;

    DirectFile(DiskFile direct, Opener cached) {
        this.file = direct;
        this.cached = cached;
    }

    @Override
    public void write(ByteBuffer source, long position) throws IOException {
        int begin = source.position();
        try {
            file.write(source, position);
        } catch (IOException e) {
            if (!direct) throw e;
            fallBackToPageCache(e);
            file.write(source.position(begin), position);
        }
    }

    private void fallBackToPageCache(IOException cause) throws IOException {
        DiskFile next = cached.open();
        LOG.atInfo()
                .addKeyValue("file", path())
                .addKeyValue("cause", cause.getMessage())
                .log("direct I/O failed for this file; writing it through the page cache");
        file.close();
        file = next;
        direct = false;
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
    }

    @Override
    public void sync() throws IOException {
        file.sync();
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
