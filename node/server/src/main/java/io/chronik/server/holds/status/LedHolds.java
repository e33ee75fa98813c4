package io.chronik.server.holds.status;

import io.chronik.metadata.TopicImage;
import io.chronik.partitions.PartitionRegistry;
import io.chronik.partitions.holds.HeldBytes;
import io.chronik.partitions.holds.HoldReport;
import io.chronik.protocol.holds.TopicHolds;
import io.chronik.replication.PartitionView;
import io.chronik.replication.ReadOnlyReplica;
import io.chronik.replication.holds.Deleter;
import io.chronik.replication.holds.Deletion;
import io.chronik.replication.holds.Hold;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicIdPartition;

/// Lists the holds on the partitions of a topic that this node leads: those that have stopped a deleter, and those
/// that would. Blocks.
record LedHolds(PartitionRegistry replicas) {
    private static final long PATIENCE_MS = 2_500;

    /// The partitions that this node does not lead count as silent.
    TopicHolds of(TopicImage topic) {
        Map<ReadOnlyReplica, CompletableFuture<List<Hold>>> previews = new LinkedHashMap<>();
        List<Integer> silent = new ArrayList<>();
        for (int index = 0; index < topic.partitions().size(); index++) {
            Optional<ReadOnlyReplica> led = replicas.readOnly(new TopicIdPartition(topic.id(), index, topic.name()))
                    .filter(partition -> partition.view().leading());
            if (led.isPresent()) previews.put(led.get(), preview(led.get()));
            else silent.add(index);
        }
        var stops =
                replicas.holds().report().stops().stream().collect(Collectors.groupingBy(HoldReport.Stop::partition));
        List<TopicHolds.HeldRecords> held = new ArrayList<>();
        previews.forEach((partition, preview) ->
                held.addAll(rows(partition, stops.getOrDefault(partition, List.of()), preview.join())));
        return new TopicHolds(held, silent);
    }

    private CompletableFuture<List<Hold>> preview(ReadOnlyReplica partition) {
        PartitionView view = partition.view();
        return replicas.holds()
                .preview(partition, Deletion.of(Deleter.LOCAL_RETENTION, view.startOffset(), view.highWatermark()))
                .completeOnTimeout(List.of(Hold.unknown("")), PATIENCE_MS, TimeUnit.MILLISECONDS);
    }

    /// One for each kind and holder.
    private static Collection<TopicHolds.HeldRecords> rows(
            ReadOnlyReplica partition, List<HoldReport.Stop> stops, List<Hold> previewed) {
        PartitionView view = partition.view();
        long expiredEnd = stops.stream()
                .mapToLong(stop -> stop.wanted().endOffset())
                .max()
                .orElse(0);
        Map<List<String>, TopicHolds.HeldRecords> rows = new LinkedHashMap<>();
        Stream.concat(stops.stream().flatMap(stop -> stop.clearance().holding().stream()), previewed.stream())
                .sorted(Comparator.comparingLong(Hold::fromOffset))
                .forEachOrdered(hold -> rows.computeIfAbsent(List.of(hold.kind().label(), hold.holder()), _ -> {
                    long fromOffset = Math.max(hold.fromOffset(), view.startOffset());
                    return new TopicHolds.HeldRecords(
                            partition.id().partition(),
                            hold.kind().label(),
                            hold.holder(),
                            fromOffset,
                            sizeBytes(view, fromOffset, Long.MAX_VALUE),
                            sizeBytes(view, fromOffset, expiredEnd),
                            Optional.of(hold.untilMs()).filter(untilMs -> untilMs != Hold.NO_DEADLINE));
                }));
        return rows.values();
    }

    private static long sizeBytes(PartitionView view, long fromOffset, long endOffset) {
        return HeldBytes.local(view, fromOffset, endOffset) + HeldBytes.remote(view, fromOffset, endOffset);
    }
}
