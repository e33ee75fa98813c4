package io.chronik.log.file;

import io.chronik.log.disk.Disk;
import java.io.IOException;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Remembers in an empty file that the partitions are on another file system than the data directory. A start
/// without that volume would take them for deleted, and discard their records in the commit journal.
public final class PartitionsVolume {
    private static final Logger LOG = LoggerFactory.getLogger(PartitionsVolume.class);
    private static final String MARKER = "partitions-volume";

    private PartitionsVolume() {}

    /// Throws if the volume is not mounted. The caller fsyncs `dataDir` afterwards.
    public static void check(Disk disk, Path dataDir, Path partitions) throws IOException {
        Path marker = dataDir.resolve(MARKER);
        if (!disk.areOnOneFileSystem(dataDir, partitions)) {
            disk.open(marker, true).close();
            LOG.atWarn()
                    .addKeyValue("directory", partitions)
                    .log("the partitions are on another file system than the data directory, so the node cannot watch"
                            + " their free space or quarantine them; put the whole data directory on one file system");
        } else if (disk.exists(marker)) {
            throw new IOException("the volume of " + partitions + " is not mounted; mount it, or delete " + marker
                    + " if the partitions have moved or are lost");
        }
    }
}
