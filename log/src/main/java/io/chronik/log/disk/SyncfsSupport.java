package io.chronik.log.disk;

import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Where `syncfs(2)` tells of writes that have failed. Elsewhere it answers "done" for what is lost, so files are
/// synced one by one there.
final class SyncfsSupport {
    /// These note a failed write for the whole file system. An overlayfs has the one below it written, but does not
    /// look at what that has noted; FUSE and network file systems mostly do not hear of the call. A tmpfs writes
    /// nothing.
    private static final Set<String> REPORTING = Set.of("ext4", "ext3", "xfs", "btrfs", "tmpfs");

    /// The first Linux that keeps such notes.
    private static final int MAJOR = 5;

    private static final int MINOR = 8;
    private static final Pattern RELEASE = Pattern.compile("(\\d{1,4})\\.(\\d{1,4}).*");

    private SyncfsSupport() {}

    /// Why the call can't be relied on; empty where it can. `kernelRelease` is as uname has it.
    static Optional<String> whyNot(String kernelRelease, String fileSystem) {
        Matcher release = RELEASE.matcher(kernelRelease);
        if (!release.matches()) return Optional.of("the kernel " + kernelRelease + " is unknown");
        int major = Integer.parseInt(release.group(1));
        int minor = Integer.parseInt(release.group(2));
        if (major < MAJOR || (major == MAJOR && minor < MINOR)) {
            return Optional.of("syncfs does not report failed writes before Linux " + MAJOR + "." + MINOR);
        }
        if (REPORTING.contains(fileSystem)) return Optional.empty();
        return Optional.of("syncfs is not known to report failed writes on " + fileSystem);
    }
}
