package io.chronik.log.disk;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.UserDefinedFileAttributeView;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// Detects that ext4 has aborted its journal. An fsync returns success if the transaction that it needs has already
/// ended, even if an abort ended it, and the data is then gone at the next mount (`docs/design/log.md`).
///
/// Only a call that joins a new transaction notices the abort. Removing an extended attribute that does not exist is
/// such a call, and it changes nothing. Thread-safe.
public final class Ext4Abort {
    private static final boolean IS_LINUX = System.getProperty("os.name", "").equals("Linux");

    /// An overlay passes the call on to the file system below it.
    private static final Set<String> AFFECTED = Set.of("ext4", "ext3", "overlay");

    private static final String ABSENT_ATTRIBUTE = "chronik.absent";
    private static final Map<Object, Boolean> AFFECTED_BY_DEVICE = new ConcurrentHashMap<>();

    private Ext4Abort() {}

    /// Call after a successful fsync of `directory`, or of a file in it. Throws if that fsync cannot be trusted.
    public static void check(Path directory) throws IOException {
        if (!IS_LINUX) return;
        try {
            var _ = DescriptorWait.around(() -> {
                joinTransaction(directory);
                return directory;
            });
        } catch (NoSuchFileException renamed) {
            checkParentOf(directory);
        } catch (IOException e) {
            // Other errors, such as a missing permission, say nothing about the journal.
            if (SystemError.IO_ERROR.isCauseOf(e) || SystemError.READ_ONLY.isCauseOf(e))
                throw new IOException(
                        "the file system of " + directory + " has failed, so recent writes may not be durable;"
                                + " see the kernel log",
                        e);
        }
    }

    /// The call locks its inode, which on the file itself would delay appends.
    static void checkParentOf(Path path) throws IOException {
        Path parent = path.toAbsolutePath().getParent();
        if (parent != null) check(parent);
    }

    private static void joinTransaction(Path directory) throws IOException {
        try {
            if (isAffected(directory))
                Files.getFileAttributeView(directory, UserDefinedFileAttributeView.class)
                        .delete(ABSENT_ATTRIBUTE);
        } catch (IOException e) {
            if (SystemError.NO_DATA.isCauseOf(e)) return;
            if (!SystemError.isOutOfDescriptors(e)) throw e;
            // This needs no descriptor. It is the second choice because linking it would delay each start.
            LinuxCalls.here().orElseThrow(() -> e).removeAttribute(directory, "user." + ABSENT_ATTRIBUTE);
        }
    }

    private static boolean isAffected(Path directory) throws IOException {
        Object device = Files.getAttribute(directory, "unix:dev");
        Boolean affected = AFFECTED_BY_DEVICE.get(device);
        if (affected == null) {
            affected = AFFECTED.contains(MountTable.fileSystemOf(directory));
            AFFECTED_BY_DEVICE.put(device, affected);
        }
        return affected;
    }
}
