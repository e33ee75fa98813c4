package io.chronik.sql.copies.node;

import io.chronik.admin.scan.PartitionRange;
import io.chronik.admin.scan.ScannedTopic;
import io.chronik.sql.copies.child.WrittenFile;
import java.nio.file.Path;

/// Writes one file; see `CopyCall`. Blocks, and throws a `Failure`.
interface CopyWriter {
    WrittenFile write(ScannedTopic topic, PartitionRange range, long maxBytes, Path path);

    /// The cause of a failure that a smaller file may avoid.
    final class OutOfMemory extends RuntimeException {
        private static final long serialVersionUID = 1;
    }
}
