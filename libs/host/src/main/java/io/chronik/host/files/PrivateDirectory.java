package io.chronik.host.files;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.slf4j.LoggerFactory;

/// Keeps other users of the machine out of a data directory. That also covers the files of earlier releases, without
/// visiting them. The launcher's umask covers new files.
public final class PrivateDirectory {
    private static final String MODE = "unix:mode";
    private static final String UID = "unix:uid";
    private static final int GROUP_AND_OTHERS = 0b000_111_111;
    private static final int STICKY = 1 << 9;

    private PrivateDirectory() {}

    /// If the directory has another owner than `ownFile`, as a Kubernetes volume has, its entries are restricted
    /// instead. A failure is only logged, since some file systems have fixed modes.
    public static void restrict(Path directory, Path ownFile) {
        try {
            int mode = (int) Files.getAttribute(directory, MODE);
            // A sticky directory, such as /tmp, has the files of other programs.
            if ((mode & GROUP_AND_OTHERS) == 0 || (mode & STICKY) != 0) return;
            Object user = Files.getAttribute(ownFile, UID);
            if (Files.getAttribute(directory, UID).equals(user)) close(directory);
            else closeEntries(directory, user);
        } catch (UnsupportedOperationException _) {
            // The file system has no POSIX permissions.
        } catch (IOException e) {
            LoggerFactory.getLogger(PrivateDirectory.class)
                    .atWarn()
                    .addKeyValue("directory", directory)
                    .addKeyValue("reason", e.toString())
                    .log("other users of this machine may be able to read the data directory; give it mode 700");
        }
    }

    static void closeEntries(Path directory, Object user) throws IOException {
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(directory)) {
            for (Path entry : entries) {
                try {
                    if (!Files.isSymbolicLink(entry)
                            && Files.getAttribute(entry, UID).equals(user)) close(entry);
                } catch (NoSuchFileException _) {
                    // Deleted meanwhile.
                }
            }
        }
    }

    private static void close(Path path) throws IOException {
        int mode = (int) Files.getAttribute(path, MODE);
        if ((mode & GROUP_AND_OTHERS) != 0) Files.setAttribute(path, MODE, mode & ~GROUP_AND_OTHERS);
    }
}
