package io.chronik.log.read;

import io.chronik.log.batch.TimeSpan;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// How well the timestamps of a log are ordered, which lets a query stop reading after the last time that it wants.
/// The time index cannot tell that: it has only maximums, and any later record may be older
/// (`docs/design/queries.md`).
///
/// It is a list of zones, which may have gaps between them. A zone grows to an eighth of the zones before it, so there
/// are few of them, and a very late record affects only a small part of the log. Immutable.
public final class TimeOrder {
    public static final TimeOrder UNKNOWN = new TimeOrder(List.of(), 0, null);

    private static final long MIN_ZONE_BYTES = 1 << 20;
    private static final int GROWTH_DIVISOR = 8;

    private final List<Zone> closed;
    private final long closedBytes;
    private final @Nullable Zone last;

    /// The offsets [start, end). Removing records from it, as compaction does, keeps `span` true as a bound.
    public record Zone(long start, long end, long sizeBytes, TimeSpan span) {}

    private TimeOrder(List<Zone> closed, long closedBytes, @Nullable Zone last) {
        this.closed = closed;
        this.closedBytes = closedBytes;
        this.last = last;
    }

    /// The zones in the order of their offsets.
    public List<Zone> zones() {
        return last == null
                ? List.of()
                : Stream.concat(closed.stream(), Stream.of(last)).toList();
    }

    /// Adds records after all known ones, and forgets the zones below `logStartOffset`.
    public TimeOrder with(Zone added, long logStartOffset) {
        if (last != null
                && last.end == added.start
                && last.sizeBytes < Math.max(MIN_ZONE_BYTES, closedBytes / GROWTH_DIVISOR)) {
            var grown = new Zone(last.start, added.end, last.sizeBytes + added.sizeBytes, last.span.then(added.span));
            return new TimeOrder(closed, closedBytes, grown);
        }
        if (added.span.equals(TimeSpan.EMPTY) && (last == null || last.end != added.start)) return this;
        return of(zones().stream().filter(zone -> zone.end > logStartOffset).toList(), added);
    }

    /// Forgets the records at and after `endOffset`.
    public TimeOrder truncatedTo(long endOffset) {
        List<Zone> kept =
                zones().stream().filter(zone -> zone.start < endOffset).toList();
        if (kept.isEmpty()) return UNKNOWN;
        Zone cut = kept.getLast();
        return of(
                kept.subList(0, kept.size() - 1),
                new Zone(cut.start, Math.min(cut.end, endOffset), cut.sizeBytes, cut.span));
    }

    private static TimeOrder of(List<Zone> closed, Zone last) {
        return new TimeOrder(closed, closed.stream().mapToLong(Zone::sizeBytes).sum(), last);
    }
}
