package io.chronik.metadata.controller.balancing;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.NodeImage;
import io.chronik.metadata.Rebalance.PartitionKey;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/// The nodes' disks as they last reported them, and the space that planned moves will take on them.
///
/// Three marks keep replicas from moving back and forth. With the default setting, moves off a disk start at 80 %
/// and stop at 70 %, and no move takes a disk beyond 75 %. Space that a move will free is not counted, because the
/// copy comes first.
public final class DiskUsage {
    private static final int TARGET_MARGIN_PERCENT = 5;
    private static final int RELIEF_MARGIN_PERCENT = 10;

    private final SortedMap<Integer, DiskReport> reports = new TreeMap<>();
    private final int fillingPercent;

    /// Keyed by file system.
    private final Map<String, Long> reservedBytes = new HashMap<>();

    public DiskUsage(ClusterImage image, Map<Integer, DiskReport> reported, BalancerSettings settings) {
        reported.forEach((node, report) -> {
            if (image.node(node).filter(NodeImage::takesReplicas).isPresent()) reports.put(node, report);
        });
        this.fillingPercent = settings.diskPercent();
    }

    /// The nodes whose disks have reached the limit while another disk has room.
    public List<Integer> filling() {
        return reports.keySet().stream()
                .filter(node -> usedPercent(node) >= fillingPercent)
                .filter(node -> reports.keySet().stream().anyMatch(other -> relieves(node, other, 1)))
                .toList();
    }

    public Optional<DiskReport> of(int node) {
        return Optional.ofNullable(reports.get(node));
    }

    /// The size of the partition's largest replica, or 0 if none has been reported.
    long sizeBytes(PartitionKey key, List<Integer> replicas) {
        long sizeBytes = 0;
        for (int node : replicas) {
            DiskReport report = reports.get(node);
            if (report != null) {
                sizeBytes = Math.max(sizeBytes, report.largest().getOrDefault(key, report.otherBytes()));
            }
        }
        return sizeBytes;
    }

    /// Whether `to` has room for a replica of `from`. A node that has not reported is assumed to have it. Within one
    /// file system, the copy takes space only until the original is deleted.
    boolean fits(int from, int to, long sizeBytes) {
        DiskReport target = reports.get(to);
        if (target == null) return true;
        if (isShared(from, to)) return sizeBytes <= target.usableBytes() / 2;
        return plannedBytes(target) + sizeBytes <= target.bytesAt(fillingPercent - TARGET_MARGIN_PERCENT);
    }

    /// Whether the move would free space, and is known to fit.
    boolean relieves(int from, int to, long sizeBytes) {
        return reports.containsKey(to) && !isShared(from, to) && fits(from, to, sizeBytes);
    }

    /// Plans `sizeBytes` more on the node's disk, or fewer if it is negative.
    void reserve(int node, long sizeBytes) {
        of(node).ifPresent(report -> reservedBytes.merge(report.fileSystem(), sizeBytes, Long::sum));
    }

    /// How much must leave the disk of a [filling][#filling] node.
    long excessBytes(int node) {
        DiskReport report = of(node).orElseThrow();
        return report.usedBytes() - report.bytesAt(fillingPercent - RELIEF_MARGIN_PERCENT);
    }

    /// The share of a reported disk that is used or reserved.
    double plannedShare(int node) {
        DiskReport report = of(node).orElseThrow();
        return (double) plannedBytes(report) / Math.max(1, report.totalBytes());
    }

    /// The space that is reserved on the disk of a node that has reported.
    long reservedBytes(int node) {
        return reservedBytes.getOrDefault(of(node).orElseThrow().fileSystem(), 0L);
    }

    boolean isShared(int one, int other) {
        DiskReport first = reports.get(one);
        DiskReport second = reports.get(other);
        return first != null && second != null && first.fileSystem().equals(second.fileSystem());
    }

    private int usedPercent(int node) {
        return of(node).orElseThrow().usedPercent();
    }

    private long plannedBytes(DiskReport report) {
        return report.usedBytes() + reservedBytes.getOrDefault(report.fileSystem(), 0L);
    }
}
