package io.chronik.server.disk;

import io.chronik.api.metrics.MetricCollector;
import io.chronik.api.metrics.MetricFamilies;
import io.chronik.api.metrics.MetricFamilies.Family;
import io.chronik.log.space.DiskSpace;
import io.chronik.protocol.disk.DiskStatus.Disk;
import io.chronik.protocol.disk.DiskStatus.Forecast;
import io.chronik.protocol.disk.DiskStatus.Use;
import io.chronik.protocol.disk.DiskStatus.WaitingTask;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// What takes the disk, and when it will be full. Scrapes share a measurement for a while, and only the one that
/// starts it waits, briefly. A stalled disk has no samples.
final class DiskUseMetrics implements MetricCollector {
    private static final long TIMEOUT_MS = 500;
    private static final long MAX_AGE_NS = TimeUnit.SECONDS.toNanos(30);

    private final DiskSpace space;
    private final Supplier<CompletableFuture<Disk>> measure;
    private final Supplier<Optional<Forecast>> forecast;
    private @Nullable CompletableFuture<Optional<Disk>> reading;
    private long startedNs;

    DiskUseMetrics(DiskSpace space, Supplier<CompletableFuture<Disk>> measure, Supplier<Optional<Forecast>> forecast) {
        this.space = space;
        this.measure = measure;
        this.forecast = forecast;
    }

    @Override
    public void collect(MetricFamilies families) {
        Family fullIn = families.localGauge(
                "chronik_disk_full_in_seconds",
                "When the disk will be full at the present rate. Absent unless the disk is filling steadily, or full.");
        if (space.isFull()) fullIn.add(0);
        else forecast.get().filter(Forecast::firm).ifPresent(firm -> fullIn.add(firm.fullInMs() / 1e3));
        Optional<Disk> disk = read();
        collectUses(families, disk);
        Family writable = families.localGauge(
                "chronik_disk_writable_bytes", "What producers may still write: the free space less the reserves.");
        Family next = families.localGauge(
                "chronik_disk_next_yield_free_bytes",
                "The free space below which the node gives something up, with the kind that goes first.",
                "kind");
        Family needed = families.localGauge(
                "chronik_disk_needed_bytes",
                "How much more free space the largest waiting task needs. 0 if no task waits for room.");
        disk.ifPresent(known -> {
            writable.add(known.writableBytes());
            known.next().ifPresent(first -> next.add(first.belowFreeBytes(), first.kind()));
            needed.add(known.waiting().stream()
                    .mapToLong(WaitingTask::neededBytes)
                    .max()
                    .orElse(0));
        });
    }

    private static void collectUses(MetricFamilies families, Optional<Disk> disk) {
        Family used = families.localGauge(
                "chronik_disk_used_bytes",
                "What takes the disk. The kinds and the free space add up to its size.",
                "kind");
        Family yieldable = families.localGauge(
                "chronik_disk_yieldable_bytes",
                "What the node could give up for space. `uploaded`, `uncompacted` and `held` are parts of the logs.",
                "kind");
        disk.ifPresent(known -> {
            used.add(known.logsBytes(), "logs");
            for (Use use : known.uses()) {
                if (!use.partOfLogs()) used.add(use.sizeBytes(), use.kind());
                yieldable.add(use.yieldableBytes(), use.kind());
            }
            used.add(known.otherDataBytes(), "other_data");
            used.add(known.otherProgramsBytes(), "other_programs");
        });
    }

    /// A measurement that takes longer than a scrape waits is reported by the next scrape.
    private synchronized Optional<Disk> read() {
        if (reading != null && !reading.isDone()) return Optional.empty();
        if (reading != null && System.nanoTime() - startedNs < MAX_AGE_NS) return reading.join();
        Optional<Disk> previous = reading == null ? Optional.empty() : reading.join();
        startedNs = System.nanoTime();
        reading = measure.get().handle((disk, _) -> Optional.ofNullable(disk));
        return reading.copy()
                .completeOnTimeout(previous, TIMEOUT_MS, TimeUnit.MILLISECONDS)
                .join();
    }
}
