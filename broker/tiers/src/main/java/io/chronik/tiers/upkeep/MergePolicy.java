package io.chronik.tiers.upkeep;

import io.chronik.tiers.format.RemoteSegment;
import java.util.List;

/// Decides which of a copy's last segments an upload writes again, as a part of its own first object. Pure.
///
/// A segment is merged only into an object of at least four times its size, and only while it is small. So a record
/// is written again at most log4(small size / its first object's size) times, rounded up.
public final class MergePolicy {
    private static final int GROWTH = 4;
    private static final int MAX_SMALL_SIZES = 8;

    private MergePolicy() {}

    /// Returns a suffix of `segments`, which are the whole copy.
    ///
    /// @param lowestOffset the object must not begin below it
    /// @param addedBytes of the records that follow the copy in the new object
    public static List<RemoteSegment> merged(
            List<RemoteSegment> segments, long lowestOffset, long addedBytes, int smallBytes, int objectBytes) {
        if (addedBytes <= 0 || addedBytes >= smallBytes) return List.of();
        long maxBytes = Math.min(objectBytes, (long) MAX_SMALL_SIZES * smallBytes);
        int first = segments.size();
        long totalBytes = addedBytes;
        long largestBytes = 0;
        for (int index = segments.size() - 1; index >= 0; index--) {
            RemoteSegment segment = segments.get(index);
            totalBytes += segment.dataBytes();
            largestBytes = Math.max(largestBytes, segment.dataBytes());
            if (segment.baseOffset() < lowestOffset || largestBytes >= smallBytes || totalBytes > maxBytes) break;
            if (totalBytes >= GROWTH * largestBytes && beginsOutsideTransactions(segments, index)) first = index;
        }
        return segments.subList(first, segments.size());
    }

    /// Only the metadata lists the open transactions, and only those at the end of the copy.
    private static boolean beginsOutsideTransactions(List<RemoteSegment> segments, int index) {
        return index == 0
                ? segments.getFirst().baseOffset() == 0
                : segments.get(index - 1).openFrom() == RemoteSegment.NONE;
    }
}
