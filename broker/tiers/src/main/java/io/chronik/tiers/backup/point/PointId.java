package io.chronik.tiers.backup.point;

import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The name of a backup point. Points are ordered by the state that they hold and not by a clock, so the late point of
/// a deposed controller sorts before those of its successor.
///
/// @param generation of the claim on the store, which also grows when another cluster takes the store over
/// @param index of the metadata log
/// @param writer a hash of the cluster id
/// @param complete whether the point has a recovery point
public record PointId(long generation, long index, long timeMs, int writer, boolean complete)
        implements Comparable<PointId> {
    static final String PREFIX = "backups/points/";

    private static final Pattern KEY =
            Pattern.compile(PREFIX + "(\\d{18})-(\\d{18})-(\\d{18})-([0-9a-f]{8})(-partial)?\\.point");
    private static final Comparator<PointId> ORDER = Comparator.comparingLong(PointId::generation)
            .thenComparingLong(PointId::index)
            .thenComparingLong(PointId::timeMs)
            .thenComparingInt(PointId::writer)
            .thenComparing(PointId::complete);

    public String key() {
        return String.format(
                Locale.ROOT,
                "%s%018d-%018d-%018d-%08x%s.point",
                PREFIX,
                generation,
                index,
                timeMs,
                writer,
                complete ? "" : "-partial");
    }

    public boolean isOf(String clusterId) {
        return writer == clusterId.hashCode();
    }

    /// Empty for any other object.
    public static Optional<PointId> ofKey(String key) {
        Matcher parts = KEY.matcher(key);
        if (!parts.matches()) return Optional.empty();
        return Optional.of(new PointId(
                Long.parseLong(parts.group(1)),
                Long.parseLong(parts.group(2)),
                Long.parseLong(parts.group(3)),
                Integer.parseUnsignedInt(parts.group(4), 16),
                parts.group(5) == null));
    }

    @Override
    public int compareTo(PointId other) {
        return ORDER.compare(this, other);
    }
}
