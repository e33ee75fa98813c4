package io.chronik.log.disk.linux;

import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Decides whether `syncfs(2)` reports failed writes on a given kernel and file system. Where it does not, it
/// returns success for lost data, so each file is fsynced instead.
public final class SyncfsSupport {
    /// These record write-back errors for the whole file system. An overlayfs syncs the file system below it but
    /// ignores that one's errors, and most FUSE and network file systems never see the call. A tmpfs has no
    /// write-back.
    private static final Set<String> REPORTING = Set.of("ext4", "ext3", "xfs", "btrfs", "tmpfs");

    /// The first Linux version whose `syncfs` reports all errors. From 5.8 on it reported failed writes of data, but
    /// dropped the file system's own error, such as a failed commit of its journal.
    private static final int MAJOR = 5;

    private static final int MINOR = 17;
    private static final Pattern RELEASE = Pattern.compile("(\\d{1,4})\\.(\\d{1,4}).*");

    private SyncfsSupport() {}

    /// The reason why `syncfs` is unreliable, or empty if it is reliable. `kernelRelease` is the output of
    /// `uname -r`.
    public static Optional<String> whyNot(String kernelRelease, String fileSystem) {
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
