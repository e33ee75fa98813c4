package io.chronik.sql.copies.child;

import io.chronik.sql.copies.disk.FileContents;
import io.chronik.sql.copies.plan.CopyFile;
import io.chronik.sql.copies.plan.Origin;

/// @param end the offset at which the file ends
public record WrittenFile(
        long end, long layout, long records, long logBytes, long sizeBytes, int crc32c, FileContents contents) {
    public CopyFile describe(long start, Origin origin) {
        return new CopyFile(start, end, origin, layout, records, logBytes, sizeBytes, crc32c);
    }
}
