package io.chronik.sql.copies.plan;

import io.chronik.admin.scan.PartitionRange;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;

/// Decides the next change to a partition's objects, so that they follow the leader's local files, and
/// the log itself below the [cache start][CachePlanner].
///
/// An object store cannot replace several objects at once. Objects are therefore deleted before their replacement is
/// uploaded: a reader can miss records for a moment, but never sees one twice. The objects of an earlier leader are
/// kept, although they start and end at other offsets than this leader's files.
public final class BucketPlanner {
    /// A new object replaces those that it overlaps.
    public sealed interface Step {}

    public record Delete(List<CopyFile> objects) implements Step {}

    /// @param range that of a local file, or a part of it for which a file must be written first
    public record Upload(PartitionRange range) implements Step {}

    /// An object to write from the log.
    public record Copy(CopyPlanner.Write write) implements Step {}

    /// The offsets below `end`, which the leader's cache may lack.
    ///
    /// @param maxMergedBytes of the log
    /// @param isOutdated whether an object should be written again for its columns
    public record Evicted(long end, long maxMergedBytes, Predicate<CopyFile> isOutdated) {}

    private BucketPlanner() {}

    /// @param objects sorted by start offset
    /// @param files the local files that match the log
    /// @param layout that of a file that is written now, if it is known
    public static Optional<Step> next(
            List<CopyFile> objects, List<CopyFile> files, LeaderLog log, OptionalLong layout, Evicted evicted) {
        List<CopyFile> wrong = wrong(objects, log);
        if (!wrong.isEmpty()) return Optional.of(new Delete(wrong));
        return CopyPlanner.next(
                        overlapping(objects, 0, evicted.end()),
                        log,
                        new PartitionRange(log.partition(), 0, evicted.end()),
                        evicted.maxMergedBytes(),
                        evicted.isOutdated().or(object -> !log.matches(object)))
                .<Step>map(Copy::new)
                .or(() -> nextUpload(objects, files, log, layout));
    }

    private static Optional<Step> nextUpload(
            List<CopyFile> objects, List<CopyFile> files, LeaderLog log, OptionalLong layout) {
        for (CopyFile file : files) {
            if (file.start() < log.startOffset() || file.end() > log.stableOffset()) continue;
            List<CopyFile> current = overlapping(objects, file.start(), file.end()).stream()
                    .filter(object -> isCurrent(object, log))
                    .filter(object ->
                            object.layout() == file.layout() || layout.equals(OptionalLong.of(object.layout())))
                    .toList();
            long start = file.start();
            long end = file.end();
            for (CopyFile object : current) {
                if (object.start() < file.start()) start = object.end();
                if (object.end() > file.end()) end = object.start();
            }
            if (start >= end) continue;
            List<CopyFile> inside = overlapping(current, start, end);
            boolean isCovered =
                    CopyPlanner.gaps(inside, log.partition(), start, end).isEmpty();
            if (!isCovered || inside.size() >= CopyPlanner.MIN_MERGED_FILES)
                return Optional.of(new Upload(new PartitionRange(log.partition(), start, end)));
        }
        return Optional.empty();
    }

    /// The committed offsets that no up-to-date object covers.
    public static long lag(List<CopyFile> objects, LeaderLog log) {
        return CopyPlanner.lag(
                objects.stream().filter(each -> isCurrent(each, log)).toList(), log);
    }

    /// An object that is only outdated stays until its replacement is ready.
    private static List<CopyFile> wrong(List<CopyFile> objects, LeaderLog log) {
        List<CopyFile> wrong = new ArrayList<>();
        long end = 0;
        for (CopyFile object : objects) {
            // An overlap comes from an upload that completed after its node had lost the leadership.
            if (!log.hasRecordsOf(object) || object.start() < end) wrong.add(object);
            else end = object.end();
        }
        return wrong;
    }

    private static boolean isCurrent(CopyFile object, LeaderLog log) {
        return log.matches(object) && object.start() >= log.startOffset();
    }

    public static List<CopyFile> overlapping(List<CopyFile> objects, long start, long end) {
        return objects.stream().filter(each -> each.overlaps(start, end)).toList();
    }
}
