package io.chronik.quorum.directory;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.ImageDelta;
import io.chronik.metadata.source.ImageListener;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Restricts the metadata directory to its owner as soon as the cluster has a SCRAM user or a link. SCRAM
/// credentials would allow an offline attack on passwords, and a link's are in plain text.
public final class MetadataDirectoryPermissions implements ImageListener {
    private static final Logger LOG = LoggerFactory.getLogger(MetadataDirectoryPermissions.class);

    private final Path directory;
    private boolean closed;

    public MetadataDirectoryPermissions(Path directory) {
        this.directory = directory;
    }

    @Override
    public void onImage(ImageDelta delta) {
        ClusterImage image = delta.after();
        if (closed
                || (image.security().credentials().isEmpty()
                        && image.links().links().isEmpty())) return;
        closed = true;
        try {
            Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx------"));
        } catch (UnsupportedOperationException _) {
            // The file system has no POSIX permissions.
        } catch (IOException e) {
            LOG.atWarn()
                    .addKeyValue("directory", directory)
                    .addKeyValue("reason", e.toString())
                    .log("failed to restrict the permissions of the metadata directory; other users of this"
                            + " machine can read the stored credentials");
        }
    }
}
