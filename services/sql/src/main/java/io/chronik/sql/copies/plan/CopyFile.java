package io.chronik.sql.copies.plan;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A Parquet file with the committed records of the offsets [start, end) of a partition. Its name holds all of this,
/// so one rename or upload publishes a file together with its description.
///
/// @param layout a hash of the table's columns when the file was written
/// @param logBytes how much of the log was read for it
public record CopyFile(
        long start, long end, Origin origin, long layout, long records, long logBytes, long sizeBytes, int crc32c) {
    /// A file of another version is replaced.
    private static final String VERSION = "v2";

    private static final Pattern NAME = Pattern.compile("(\\d{19})-(\\d{19})-" + VERSION
            + "-(\\d+)-(\\d+)-([0-9a-f]+)-([0-9a-f]+)-(\\d+)-(\\d+)-(\\d+)-([0-9a-f]+)(?:-l(\\d+))?\\.parquet");

    /// Empty unless `name` is exactly what [#name] returns for some file.
    public static Optional<CopyFile> parse(String name) {
        Matcher parts = NAME.matcher(name);
        if (!parts.matches()) return Optional.empty();
        try {
            CopyFile file = new CopyFile(
                    Long.parseLong(parts.group(1)),
                    Long.parseLong(parts.group(2)),
                    Origin.of(
                            Long.parseLong(parts.group(3)),
                            Integer.parseInt(parts.group(4)) - 1,
                            Long.parseUnsignedLong(parts.group(5), 16),
                            parts.group(11) == null ? 0 : Integer.parseInt(parts.group(11))),
                    Long.parseUnsignedLong(parts.group(6), 16),
                    Long.parseLong(parts.group(7)),
                    Long.parseLong(parts.group(8)),
                    Long.parseLong(parts.group(9)),
                    Integer.parseUnsignedInt(parts.group(10), 16));
            return file.start < file.end && file.name().equals(name) ? Optional.of(file) : Optional.empty();
        } catch (NumberFormatException tooLarge) {
            return Optional.empty();
        }
    }

    /// Losses are recorded from metadata version 10 on, so no earlier release meets a name with their count.
    public String name() {
        return String.format(
                Locale.ROOT,
                "%019d-%019d-%s-%d-%d-%x-%x-%d-%d-%d-%x%s.parquet",
                start,
                end,
                VERSION,
                origin.lastOffset(),
                origin.leaderEpoch() + 1,
                origin.compaction(),
                layout,
                records,
                logBytes,
                sizeBytes,
                crc32c,
                origin.lossCount() == 0 ? "" : "-l" + origin.lossCount());
    }

    public boolean overlaps(long otherStart, long otherEnd) {
        return start < otherEnd && otherStart < end;
    }
}
