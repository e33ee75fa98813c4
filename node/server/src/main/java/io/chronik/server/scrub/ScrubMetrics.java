package io.chronik.server.scrub;

import io.chronik.api.metrics.MetricFamilies;
import io.chronik.partitions.repair.RepairStatus;

/// The metrics of scrubs, repairs and abandoned compactions on this node.
final class ScrubMetrics {
    private ScrubMetrics() {}

    static void collect(MetricFamilies families, Scrubber scrubber, RepairStatus repairs, int abandonedCount) {
        families.localGauge("chronik_scrub_running", "1 while this node is scrubbing its replicas.")
                .add(scrubber.running().isPresent() ? 1 : 0);
        families.counter("chronik_scrub_read_bytes", "Bytes that scrubs have read and verified.")
                .add(scrubber.readBytes());
        families.localGauge(
                        "chronik_scrub_completed_timestamp_seconds",
                        "When the last scrub ended, or 0 before the first.")
                .add(Math.max(0, scrubber.state().completedMs()) / 1_000);
        families.localGauge("chronik_scrub_disputed_ranges", "Ranges in which replicas differ, with no majority.")
                .add(scrubber.disputes().size());
        families.localGauge(
                        "chronik_compaction_abandoned_partitions",
                        "Replicas whose last compaction was discarded because it violated an invariant.")
                .add(abandonedCount);
        families.localGauge("chronik_repair_damaged_ranges", "Ranges of offsets that are damaged on this node now.")
                .add(repairs.ranges().size());
        families.localGauge("chronik_repair_unrepairable_ranges", "Damaged ranges that have no intact copy.")
                .add(repairs.ranges().stream()
                        .filter(RepairStatus.Range::noIntactCopy)
                        .count());
        families.counter("chronik_repair_found_ranges", "Damaged ranges that were found on this node.")
                .add(repairs.foundCount());
        families.counter("chronik_repair_repaired_ranges", "Damaged ranges that were repaired, skipped or deleted.")
                .add(repairs.repairedCount());
        families.counter(
                        "chronik_repair_transferred_bytes",
                        "Bytes that repairs have fetched from replicas and the object store.")
                .add(repairs.transferredBytes());
    }
}
