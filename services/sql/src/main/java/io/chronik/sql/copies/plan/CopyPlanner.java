package io.chronik.sql.copies.plan;

import io.chronik.admin.scan.PartitionRange;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// Decides which file of a partition to write next. Files are always sorted by offset, and do not overlap.
public final class CopyPlanner {
    static final int MIN_MERGED_FILES = 4;
    private static final long MAX_MERGED_RECORDS = 1 << 20;

    /// A file to write. It replaces the files that it overlaps.
    ///
    /// @param mayEndEarly whether the file may cover only the beginning of the range, to limit its size
    public record Write(PartitionRange range, boolean mayEndEarly) {}

    private CopyPlanner() {}

    /// @param files those that match the log
    /// @param due the offsets that should be copied now if no file has them
    /// @param maxMergedBytes of the log
    /// @param isOutdated whether a file should be written again
    public static Optional<Write> next(
            List<CopyFile> files,
            LeaderLog log,
            PartitionRange due,
            long maxMergedBytes,
            Predicate<CopyFile> isOutdated) {
        // Queries skip the deleted records, but they must also leave the disk.
        if (!files.isEmpty()
                && files.getFirst().start() < log.startOffset()
                && files.getFirst().end() <= log.stableOffset())
            return Optional.of(
                    replacing(log, log.startOffset(), files.getFirst().end()));
        return merge(files, log, maxMergedBytes)
                .or(() -> gaps(
                                files,
                                log.partition(),
                                Math.max(due.start(), log.startOffset()),
                                Math.min(due.end(), log.stableOffset()))
                        .stream()
                        .findFirst()
                        .map(gap -> new Write(gap, true)))
                .or(() -> files.stream()
                        .filter(file -> file.end() <= log.stableOffset() && isOutdated.test(file))
                        .findFirst()
                        .map(file -> replacing(log, file.start(), file.end())));
    }

    /// The committed offsets that no file covers.
    public static long lag(List<CopyFile> files, LeaderLog log) {
        return lag(files, log, 0);
    }

    /// The committed offsets from `start` on that no file covers.
    public static long lag(List<CopyFile> files, LeaderLog log, long start) {
        return gaps(files, log.partition(), Math.max(start, log.startOffset()), log.stableOffset()).stream()
                .mapToLong(gap -> gap.end() - gap.start())
                .sum();
    }

    /// The parts of [start, end) that no file covers.
    static List<PartitionRange> gaps(List<CopyFile> files, int partition, long start, long end) {
        List<PartitionRange> gaps = new ArrayList<>();
        PartitionRange rest = new PartitionRange(partition, start, end);
        for (CopyFile file : files) {
            if (!rest.before(file.start()).isEmpty()) gaps.add(rest.before(file.start()));
            rest = rest.from(file.end());
        }
        if (!rest.isEmpty()) gaps.add(rest);
        return gaps;
    }

    /// Finds adjacent small files of which none has more than half of their records. Each merge thus doubles the file
    /// that a record is in, so a record is rewritten only a logarithmic number of times.
    private static Optional<Write> merge(List<CopyFile> files, LeaderLog log, long maxBytes) {
        for (int first = 0; first < files.size(); first++) {
            long records = 0;
            long largest = 0;
            long bytes = 0;
            long end = -1;
            for (int last = first; last < files.size(); last++) {
                CopyFile file = files.get(last);
                if (last > first && file.start() != files.get(last - 1).end()) break;
                records += file.records();
                largest = Math.max(largest, file.records());
                bytes += file.logBytes();
                if (records > MAX_MERGED_RECORDS || bytes > maxBytes || file.end() > log.stableOffset()) break;
                if (last - first + 1 >= MIN_MERGED_FILES && 2 * largest <= records) end = file.end();
            }
            if (end >= 0) return Optional.of(replacing(log, files.get(first).start(), end));
        }
        return Optional.empty();
    }

    private static Write replacing(LeaderLog log, long start, long end) {
        return new Write(new PartitionRange(log.partition(), start, end), false);
    }
}
