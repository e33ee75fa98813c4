package io.chronik.log.disk;

import io.chronik.log.disk.Disk.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A file whose writes pass by the page cache as long as its file system takes them. Some open a file so and refuse
/// its writes, or want them in larger blocks than ours: those go through the cache, and the sync tells whether they
/// arrived. One thread at a time.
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
            leaveDirect(e);
            file.write(source.position(begin), position);
        }
    }

    private void leaveDirect(IOException refused) throws IOException {
        DiskFile next = cached.open();
        LOG.atInfo()
                .addKeyValue("file", path())
                .addKeyValue("cause", refused.getMessage())
                .log("no direct writes here: they go through the page cache");
        file.close();
        file = next;
        direct = false;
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
