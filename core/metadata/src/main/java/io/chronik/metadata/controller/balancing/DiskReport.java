package io.chronik.metadata.controller.balancing;

import io.chronik.metadata.Rebalance.PartitionKey;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// What a node reports to the controller about its disk.
///
/// @param fileSystem equal for nodes whose data directories are on the same file system of one machine
/// @param largest the sizes of its largest replicas, in bytes
/// @param otherBytes the mean size of its other replicas
public record DiskReport(
        String fileSystem, long totalBytes, long usableBytes, Map<PartitionKey, Long> largest, long otherBytes) {
    /// Keeps a report small enough for a heartbeat.
    public static final int MAX_LISTED = 2_000;

    public DiskReport {
        largest = Map.copyOf(largest);
    }

    /// `sizes` has the replicas that are not empty, of `replicaCount` in all.
    public static DiskReport of(
            String fileSystem, long totalBytes, long usableBytes, Map<PartitionKey, Long> sizes, int replicaCount) {
        if (sizes.size() <= MAX_LISTED) return new DiskReport(fileSystem, totalBytes, usableBytes, sizes, 0);
        List<Map.Entry<PartitionKey, Long>> sorted = new ArrayList<>(sizes.entrySet());
        sorted.sort(Map.Entry.comparingByValue(Comparator.reverseOrder()));
        Map<PartitionKey, Long> largest = new HashMap<>();
        long restBytes = 0;
        for (Map.Entry<PartitionKey, Long> size : sorted) {
            if (largest.size() < MAX_LISTED) largest.put(size.getKey(), size.getValue());
            else restBytes += size.getValue();
        }
        return new DiskReport(fileSystem, totalBytes, usableBytes, largest, restBytes / (replicaCount - MAX_LISTED));
    }

    /// Counts `bytes` as usable, because the node frees them when it needs the space.
    public DiskReport withReclaimable(long bytes) {
        return new DiskReport(fileSystem, totalBytes, Math.min(totalBytes, usableBytes + bytes), largest, otherBytes);
    }

    public long usedBytes() {
        return totalBytes - usableBytes;
    }

    public int usedPercent() {
        return (int) (100.0 * usedBytes() / Math.max(1, totalBytes));
    }

    long bytesAt(int percent) {
        return (long) (totalBytes * (percent / 100.0));
    }
}
