package io.chronik.search.index;

import io.chronik.search.protocol.DiskRoom;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/// What is left of the [DiskRoom] that all indexes of a node share. Thread-safe.
final class IndexRoom {
    /// An estimate. The next grant corrects it.
    private static final int INDEX_BYTES_PER_LOG_BYTE = 2;

    /// A small segment is written twice, the second time as a compound file.
    private static final int ROOM_PER_MERGED_BYTE = 2;

    /// The size of the segments that are being merged, by index.
    private final Map<Path, Long> merging = new HashMap<>();

    private DiskRoom granted = DiskRoom.UNLIMITED;
    private long growthBytes = granted.growthBytes();
    private long mergeBytes = granted.mergeBytes();
    private long refusedBytes;

    /// Returns the room for the largest merge that the previous grant has refused, or 0.
    synchronized long grant(DiskRoom room) {
        granted = room;
        growthBytes = room.growthBytes();
        mergeBytes = room.mergeBytes()
                - ROOM_PER_MERGED_BYTE
                        * merging.values().stream().mapToLong(Long::longValue).sum();
        long neededBytes = refusedBytes;
        refusedBytes = 0;
        return neededBytes;
    }

    synchronized DiskRoom granted() {
        return granted;
    }

    synchronized boolean mayGrow() {
        return growthBytes > 0;
    }

    synchronized void onIndexed(long logBytes) {
        growthBytes -= INDEX_BYTES_PER_LOG_BYTE * logBytes;
    }

    /// Takes the room to merge segments of this size, if it is there.
    synchronized boolean startMerge(Path index, long bytes) {
        if (ROOM_PER_MERGED_BYTE * bytes > mergeBytes) {
            refusedBytes = Math.max(refusedBytes, ROOM_PER_MERGED_BYTE * bytes);
            return false;
        }
        mergeBytes -= ROOM_PER_MERGED_BYTE * bytes;
        merging.merge(index, bytes, Long::sum);
        return true;
    }

    /// The index is now merging segments of this size.
    synchronized void onMerging(Path index, long bytes) {
        if (bytes == 0) merging.remove(index);
        else merging.put(index, bytes);
    }
}
