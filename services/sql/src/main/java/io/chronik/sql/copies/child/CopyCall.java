package io.chronik.sql.copies.child;

import io.chronik.admin.scan.PartitionRange;
import io.chronik.admin.scan.ScannedTopic;
import io.chronik.api.child.ChildAccess;
import io.chronik.api.child.ChildProtocol;

/// A request to the child: write the records of `range` to the file `path`.
///
/// @param range if it is empty, the file has only the topic's current columns
/// @param maxBytes the file ends after about this many bytes of the log
public record CopyCall(
        ChildAccess access, ScannedTopic topic, PartitionRange range, long maxBytes, long bytesPerSecond, String path) {
    public static final ChildProtocol<CopyCall, WrittenFile> PROTOCOL =
            new ChildProtocol<>(CopyCall.class, WrittenFile.class);
}
