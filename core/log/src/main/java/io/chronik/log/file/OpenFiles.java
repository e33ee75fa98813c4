package io.chronik.log.file;

import io.chronik.log.disk.Disk;
import io.chronik.log.disk.Disk.DiskFile;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Limits how many segment files of a data directory are open, and for how long. At the limit, and in a periodic
/// sweep, it closes the files that have not been used since the last check (second-chance eviction). Files in use
/// stay open even above the limit. Sweeps are scheduled only while files are open. Thread-safe; acquiring a file
/// that is already open takes no lock.
public final class OpenFiles {
    private static final Logger LOG = LoggerFactory.getLogger(OpenFiles.class);

    /// How many files one eviction examines, so that an open stays cheap even when thousands of files are in use.
    private static final int LOOKS = 16;

    private final Disk disk;
    private final int limit;
    private final Consumer<Runnable> afterPause;
    private final Set<SegmentFile> open = new LinkedHashSet<>();
    private boolean sweepScheduled;

    /// `afterPause` runs its argument once, after a delay.
    public OpenFiles(Disk disk, int limit, Consumer<Runnable> afterPause) {
        this.disk = disk;
        this.limit = limit;
        this.afterPause = afterPause;
    }

    public synchronized int count() {
        return open.size();
    }

    /// The disk is asked outside the lock, so that a slow open delays no other log. A file is marked as replaced before
    /// its path changes hands, so the second check tells whether the right one was opened.
    void open(SegmentFile file, boolean create) throws IOException {
        if (!makeRoomFor(file)) return;
        DiskFile opened = disk.open(file.path(), create);
        if (!adopt(file, opened)) closeQuietly(opened);
    }

    private synchronized boolean makeRoomFor(SegmentFile file) throws NoSuchFileException {
        if (file.isOpen()) return false;
        if (file.isReplaced()) throw new NoSuchFileException(file.path().toString());
        if (open.size() >= limit) evict();
        return true;
    }

    private synchronized boolean adopt(SegmentFile file, DiskFile opened) {
        if (file.isOpen() || file.isReplaced()) return false;
        file.onOpened(opened);
        open.add(file);
        scheduleSweep();
        return true;
    }

    private void scheduleSweep() {
        if (sweepScheduled || open.isEmpty()) return;
        sweepScheduled = true;
        afterPause.accept(this::sweep);
    }

    /// Closes the files that have not been used since the last sweep.
    public void sweep() {
        unusedSinceLastSweep().forEach(OpenFiles::closeQuietly);
    }

    private synchronized List<DiskFile> unusedSinceLastSweep() {
        List<DiskFile> unused = new ArrayList<>();
        for (var files = open.iterator(); files.hasNext(); ) {
            SegmentFile file = files.next();
            DiskFile idle = file.takeRecentlyUsed() ? null : file.closeIfUnused();
            if (idle == null) continue;
            files.remove();
            unused.add(idle);
        }
        sweepScheduled = false;
        scheduleSweep();
        return unused;
    }

    synchronized void close(SegmentFile file) {
        DiskFile unused = file.closeIfUnused();
        if (unused == null) return;
        open.remove(file);
        closeQuietly(unused);
    }

    synchronized void replace(SegmentFile file) {
        file.setReplaced();
    }

    private void evict() {
        int excess = open.size() - limit + 1;
        List<SegmentFile> spared = new ArrayList<>();
        int looks = LOOKS;
        for (var files = open.iterator(); files.hasNext() && excess > 0 && looks > 0; looks--) {
            SegmentFile file = files.next();
            DiskFile unused = file.takeRecentlyUsed() ? null : file.closeIfUnused();
            files.remove();
            if (unused == null) {
                spared.add(file);
            } else {
                closeQuietly(unused);
                excess--;
            }
        }
        open.addAll(spared);
    }

    private static void closeQuietly(DiskFile file) {
        try {
            file.close();
        } catch (IOException e) {
            LOG.atWarn().addKeyValue("file", file.path()).setCause(e).log("could not close a segment file");
        }
    }
}
