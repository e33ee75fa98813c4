package io.chronik.iceberg.table;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// Chooses the files to merge. Only files of a similar size are, so a row is rarely written again. Pure.
final class Merges {
    private static final int MIN_FILES = 8;
    private static final int MAX_FILES = 64;
    private static final long TARGET_BYTES = 128 << 20;
    private static final List<Long> SIZE_CLASSES = List.of(64L << 10, 512L << 10, 4L << 20, 32L << 20);

    private final long targetBytes;

    /// @param maxFileBytes what the disk has room for
    Merges(long maxFileBytes) {
        targetBytes = Math.min(TARGET_BYTES, maxFileBytes);
    }

    /// A group has several files however small the target is, so each merge leaves fewer.
    boolean isCandidate(LiveFile file) {
        return isSparse(file) || (!file.isForeign() && file.data().fileSizeInBytes() < targetBytes / 4);
    }

    /// The groups to merge now, at most one of each size and partition.
    List<List<LiveFile>> due(List<LiveFile> candidates) {
        return candidates.stream()
                .collect(Collectors.groupingBy(file -> Map.entry(sizeClass(file), PartitionSpecs.keyOf(file.data()))))
                .values()
                .stream()
                .map(files -> files.size() >= MIN_FILES
                        ? files
                        : files.stream()
                                .filter(file -> isSparse(file) && sizeClass(file) > 0)
                                .toList())
                .flatMap(files -> groups(files).stream().limit(1))
                .toList();
    }

    /// Divides files into groups that each make one file, of one partition and neighbouring commits.
    List<List<LiveFile>> groups(List<LiveFile> files) {
        return files.stream()
                .collect(Collectors.groupingBy(file -> PartitionSpecs.keyOf(file.data())))
                .values()
                .stream()
                .flatMap(some -> neighbours(some).stream())
                .toList();
    }

    private List<List<LiveFile>> neighbours(List<LiveFile> files) {
        List<List<LiveFile>> groups = new ArrayList<>();
        long bytes = targetBytes;
        for (LiveFile file : files.stream()
                .sorted(Comparator.comparing(each -> each.data().dataSequenceNumber()))
                .toList()) {
            if (bytes >= targetBytes || groups.getLast().size() == MAX_FILES) {
                groups.add(new ArrayList<>());
                bytes = 0;
            }
            groups.getLast().add(file);
            bytes += file.data().fileSizeInBytes();
        }
        return groups;
    }

    private static boolean isSparse(LiveFile file) {
        return 3 * file.deletedRecords() >= file.data().recordCount();
    }

    private static long sizeClass(LiveFile file) {
        return SIZE_CLASSES.stream()
                .filter(limit -> file.data().fileSizeInBytes() >= limit)
                .count();
    }
}
