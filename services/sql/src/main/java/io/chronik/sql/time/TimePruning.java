package io.chronik.sql.time;

import io.chronik.admin.scan.PartitionRange;
import io.chronik.log.batch.TimeSpan;
import io.chronik.log.read.TimeOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/// Narrows a range of offsets to the parts that can have a timestamp from `firstMs` to `lastMs`, both inclusive.
record TimePruning(long firstMs, long lastMs) {
    interface Lookup {
        /// The offset of a record at or after `fromOffset` whose timestamp is at least `timestampMs`.
        OptionalLong find(long fromOffset, long timestampMs);
    }

    /// Offsets that are in no zone are kept.
    List<PartitionRange> narrow(PartitionRange range, List<TimeOrder.Zone> zones, Lookup lookup) {
        List<PartitionRange> kept = new ArrayList<>();
        PartitionRange rest = range;
        for (TimeOrder.Zone zone : zones) {
            if (zone.end() <= rest.start() || zone.start() >= rest.end()) continue;
            long skipFrom = wantedEnd(zone, lookup);
            if (skipFrom >= zone.end()) continue;
            kept.add(rest.before(skipFrom));
            rest = rest.from(zone.end());
        }
        kept.add(rest);
        kept.removeIf(PartitionRange::isEmpty);
        return kept;
    }

    private long wantedEnd(TimeOrder.Zone zone, Lookup lookup) {
        TimeSpan span = zone.span();
        if (span.minMs() > lastMs || span.maxMs() < firstMs) return zone.start();
        // After a record that is later than this, no record of the zone is old enough.
        long horizonMs = lastMs + span.latenessMs();
        if (span.latenessMs() == Long.MAX_VALUE || horizonMs < lastMs || horizonMs >= span.maxMs()) return zone.end();
        return lookup.find(zone.start(), Math.max(0, horizonMs + 1)).orElse(zone.end());
    }
}
