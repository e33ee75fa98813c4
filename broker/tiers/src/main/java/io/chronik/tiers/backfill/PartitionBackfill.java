package io.chronik.tiers.backfill;

import static java.util.Objects.requireNonNull;

import io.chronik.log.config.LogSettings;
import io.chronik.log.epoch.LeaderEpochHistory;
import io.chronik.log.repair.LogPrefix;
import io.chronik.metadata.tier.RemoteLog;
import io.chronik.partitions.RemoteParts;
import io.chronik.replication.PartitionView;
import io.chronik.replication.ReplicaLoading;
import io.chronik.tiers.format.RemoteSegment;
import io.chronik.tiers.restore.load.CopyReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// Downloads what one replica lacks of its restored copy, a segment at a time and the newest first. Blocks.
record PartitionBackfill(ReplicaLoading partition, CopyReader reader, BooleanSupplier isWanted) {
    interface Room {
        /// @throws IOException if the disk should not take that much more
        void require(long sizeBytes) throws IOException;
    }

    /// Whether the replica reads records from the store although its topic is not tiered.
    static boolean isDue(PartitionView view) {
        RemoteLog log = RemoteParts.logOf(view);
        long localStart = view.log().startOffset();
        return log.mode() == RemoteLog.Mode.RESTORED && log.startOffset() < localStart && localStart <= log.endOffset();
    }

    /// Returns when the replica has everything, or cannot go on at the moment.
    void run(Room room) throws IOException {
        List<RemoteSegment> segments = List.of();
        LeaderEpochHistory epochs = LeaderEpochHistory.EMPTY;
        // If retention deletes a segment again, the copy is about to lose it too.
        for (long reached = Long.MAX_VALUE; isWanted.getAsBoolean() && isDue(partition.view()); ) {
            try (LogPrefix prefix = onLane(partition::preparePrefix).orElse(null)) {
                if (prefix == null
                        || prefix.endOffset() >= reached
                        || prefix.settings().tiering().enabled()) return;
                reached = prefix.endOffset();
                RemoteLog log = RemoteParts.logOf(partition.view());
                if (segments.isEmpty()) {
                    segments = reader.segments(log, log.startOffset());
                    if (segments.isEmpty()) return;
                    epochs = reader.manifest(log).epochs();
                }
                segments = segments.stream()
                        .filter(segment ->
                                segment.baseOffset() < prefix.endOffset() && segment.endOffset() > log.startOffset())
                        .toList();
                room.require(
                        segments.stream().mapToLong(RemoteSegment::dataBytes).sum());
                fill(prefix, newest(segments, prefix.settings()), epochs);
                if (!onLane(() -> partition.prepend(prefix))) return;
            }
        }
    }

    /// As many segments as make one local segment, so that retention stays as fine as the topic asks for.
    private static List<RemoteSegment> newest(List<RemoteSegment> segments, LogSettings settings) {
        long leftBytes = Math.min(settings.segment().bytes(), RemoteSegment.MAX_BYTES);
        int first = segments.size();
        for (; first > 0; first--) {
            RemoteSegment next = segments.get(first - 1);
            leftBytes -= next.dataBytes();
            boolean fits = leftBytes >= 0
                    && segments.getLast().newestMs() - next.newestMs()
                            <= settings.segment().ms()
                    && segments.getLast().endOffset() - next.baseOffset() < Integer.MAX_VALUE;
            if (!fits && first < segments.size()) break;
        }
        return segments.subList(first, segments.size());
    }

    private void fill(LogPrefix prefix, List<RemoteSegment> segments, LeaderEpochHistory epochs) throws IOException {
        // Where each segment begins, and where the blocks so far have ended.
        NavigableSet<Long> bounds =
                segments.stream().map(RemoteSegment::baseOffset).collect(Collectors.toCollection(TreeSet::new));
        reader.read(segments, 0, (batches, endOffset) -> {
            if (!isWanted.getAsBoolean()) throw new CancellationException();
            try {
                prefix.add(
                        batches,
                        requireNonNull(bounds.lower(endOffset)),
                        endOffset,
                        epochs,
                        segments.getLast().newestMs());
                bounds.add(endOffset);
            } catch (IOException e) {
                throw new UncheckedIOException(e.getMessage(), e);
            }
            return endOffset < prefix.endOffset();
        });
        prefix.finish();
    }

    private <T> T onLane(Supplier<T> work) {
        return CompletableFuture.supplyAsync(work, partition.lane()::execute).join();
    }
}
