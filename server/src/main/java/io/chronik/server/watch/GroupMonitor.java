package io.chronik.server.watch;

import io.chronik.groups.coordinator.GroupStatus;
import io.chronik.groups.coordinator.Groups;
import io.chronik.server.metrics.MetricsSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;

/// Holds the groups of this node against the ends of their partitions. Any thread; blocks.
final class GroupMonitor implements AutoCloseable {
    private static final long COORDINATOR_TIMEOUT_S = 5;

    private final Groups groups;
    private final GroupTimelines journals;
    private final PartitionEnds partitions;

    GroupMonitor(NodeWatch.Ground ground, GroupTimelines journals) {
        this.groups = ground.groups();
        this.journals = journals;
        this.partitions = new PartitionEnds(ground);
    }

    /// Tells each journal who is there, and the lag.
    void look() {
        long lookedMs = System.currentTimeMillis();
        Set<String> gone = new HashSet<>(journals.groups());
        List<GroupStatus> all = statuses().orElse(null);
        if (all == null) return;
        Map<TopicPartition, Long> ends = ends(all);
        for (GroupStatus group : all) {
            gone.remove(group.groupId());
            GroupTimeline journal = journals.of(group.groupId());
            journal.onSample(group.memberIds(), lookedMs, System.currentTimeMillis());
            if (group.offsets().stream().allMatch(at -> ends.containsKey(at.partition())))
                journal.onLag(
                        group.offsets().stream().mapToLong(at -> lag(at, ends)).sum(), lookedMs);
        }
        gone.forEach(journals::forget);
    }

    List<MetricsSource.Group> forScrape() {
        List<GroupStatus> all = statuses().orElse(List.of());
        Map<TopicPartition, Long> ends = ends(all);
        Map<GroupStatus.Offset, Long> lagSeconds = lagSeconds(
                offsets(all).filter(at -> lag(at, ends) > 0).distinct().toList(), ends);
        List<MetricsSource.Group> scraped = new ArrayList<>();
        for (GroupStatus group : all) {
            List<MetricsSource.Offset> offsets = new ArrayList<>();
            for (GroupStatus.Offset at : group.offsets()) {
                long end = ends.getOrDefault(at.partition(), -1L);
                long seconds = end >= 0 && lag(at, ends) == 0 ? 0 : lagSeconds.getOrDefault(at, -1L);
                offsets.add(new MetricsSource.Offset(
                        at.partition().topic(), at.partition().partition(), at.committedOffset(), end, seconds));
            }
            scraped.add(new MetricsSource.Group(
                    group.groupId(),
                    group.memberCount(),
                    offsets,
                    journals.find(group.groupId()).map(GroupTimeline::counts).orElse(Map.of())));
        }
        return scraped;
    }

    private static Stream<GroupStatus.Offset> offsets(List<GroupStatus> all) {
        return all.stream().flatMap(group -> group.offsets().stream());
    }

    private static long lag(GroupStatus.Offset at, Map<TopicPartition, Long> ends) {
        return Math.max(0, ends.getOrDefault(at.partition(), 0L) - at.committedOffset());
    }

    private synchronized Map<TopicPartition, Long> ends(List<GroupStatus> all) {
        return partitions.ends(offsets(all).map(GroupStatus.Offset::partition).collect(Collectors.toSet()));
    }

    private synchronized Map<GroupStatus.Offset, Long> lagSeconds(
            List<GroupStatus.Offset> behind, Map<TopicPartition, Long> ends) {
        return partitions.lagSeconds(behind, ends);
    }

    /// Empty while the coordinator loads.
    private Optional<List<GroupStatus>> statuses() {
        return groups.statuses()
                .thenApply(Optional::of)
                .orTimeout(COORDINATOR_TIMEOUT_S, TimeUnit.SECONDS)
                .exceptionally(_ -> Optional.empty())
                .join();
    }

    @Override
    public synchronized void close() {
        partitions.close();
    }
}
