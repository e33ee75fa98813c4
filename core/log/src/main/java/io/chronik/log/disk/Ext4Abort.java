package io.chronik.log.disk;

import io.chronik.log.disk.linux.MountTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Makes an fsync fail if ext4 has aborted its journal. By itself, it returns success if the transaction that it needs
/// has already ended, even if an abort ended it (`docs/design/log.md`). Thread-safe.
public final class Ext4Abort {
    private static final Logger LOG = LoggerFactory.getLogger(Ext4Abort.class);
    private static final boolean IS_LINUX = System.getProperty("os.name", "").equals("Linux");

    /// The last two may have ext4 below them.
    private static final Set<String> AFFECTED = Set.of("ext4", "ext3", "overlay", MountTable.UNKNOWN);

    private static final int SAME_OWNER = -1;
    private static final Map<Object, Boolean> AFFECTED_BY_DEVICE = new ConcurrentHashMap<>();
    private static final AtomicBoolean WARNED = new AtomicBoolean();

    private Ext4Abort() {}

    /// Runs `sync`, an fsync of `directory` or of a file in it, once or twice.
    public static void detectIn(Path directory, FsyncFailure.Sync sync) throws IOException {
        if (IS_LINUX) syncAndProbe(sync, () -> probe(directory));
        else sync.run();
    }

    static void syncAndProbe(FsyncFailure.Sync sync, FsyncFailure.Sync probe) throws IOException {
        sync.run();
        try {
            probe.run();
        } catch (IOException suspicion) {
            // The cause may be harmless, such as a read-only bind mount. An abort that ext4 has noticed fails this too.
            // A forbidden call has not reached ext4, so a second fsync would find nothing new.
            if (!SystemError.isForbidden(suspicion)) sync.run();
            if (!WARNED.getAndSet(true))
                LOG.atWarn()
                        .addKeyValue("cause", SystemError.describe(suspicion))
                        .log("cannot check for an aborted ext4 journal, so a device error could lose acknowledged"
                                + " records; allow the chown system call in the data directory");
        }
    }

    /// The first `chown` joins a transaction, so that ext4 notices an abort, and the second then fails. They need
    /// neither a descriptor nor ownership. They lock the inode, which on the file itself would delay appends.
    private static void probe(Path directory) throws IOException {
        try {
            if (!isAffected(directory)) return;
            Files.setAttribute(directory, "unix:uid", SAME_OWNER);
            Files.setAttribute(directory, "unix:uid", SAME_OWNER);
        } catch (NoSuchFileException renamed) {
            Path parent = directory.toAbsolutePath().getParent();
            if (parent == null) throw renamed;
            probe(parent);
        }
    }

    private static boolean isAffected(Path directory) throws IOException {
        Object device = MountTable.deviceOf(directory);
        Boolean affected = AFFECTED_BY_DEVICE.get(device);
        if (affected == null) {
            affected = AFFECTED.contains(MountTable.fileSystemOf(directory));
            AFFECTED_BY_DEVICE.put(device, affected);
        }
        return affected;
    }
}
