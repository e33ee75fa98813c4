package io.chronik.groups.monitoring;

import io.chronik.api.metrics.MetricCollector;
import io.chronik.api.metrics.MetricFamilies;
import io.chronik.api.metrics.SeriesLimit;
import io.chronik.groups.coordinator.GroupStatus;
import io.chronik.groups.coordinator.Groups;
import io.chronik.metadata.ClusterImage;
import io.chronik.server.feature.ClusterContext;
import io.chronik.server.history.Sampler;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;

/// Compares the committed offsets of this node's groups with the ends of their partitions: periodically for the
/// timelines, and on each scrape for the metrics. Any thread; blocks.
public final class GroupMonitor implements Sampler.Probe, MetricCollector {
    private static final long COORDINATOR_TIMEOUT_S = 5;
    /// For each so many groups, one sampling interval is skipped after a sample.
    private static final int GROUPS_PER_INTERVAL = 500;

    private final Groups groups;
    private final Supplier<ClusterImage> images;
    private final GroupTimelines timelines;
    private final PartitionEnds partitions;
    private long interval;
    /// The number of groups at the last sample, including those without a timeline.
    private int groupCount;

    public GroupMonitor(ClusterContext cluster, Groups groups, GroupTimelines timelines) {
        this.groups = groups;
        this.images = cluster.metadata()::image;
        this.timelines = timelines;
        this.partitions = new PartitionEnds(cluster);
    }

    /// Records each group's current members and total lag, and drops the timelines of groups that are gone.
    @Override
    public void sample() {
        if (interval++ % (1 + groupCount / GROUPS_PER_INTERVAL) != 0) return;
        Set<String> gone = new HashSet<>(timelines.groups());
        long sampledMs = System.currentTimeMillis();
        List<GroupStatus> all = statuses().orElse(null);
        if (all == null) return;
        groupCount = all.size();
        Map<TopicPartition, Long> ends = ends(all);
        for (GroupStatus group : all) {
            gone.remove(group.groupId());
            GroupTimeline timeline = timelines.of(group.groupId());
            timeline.onSample(group.memberIds(), sampledMs, System.currentTimeMillis());
            if (group.offsets().stream().allMatch(at -> ends.containsKey(at.partition())))
                timeline.onLag(
                        group.offsets().stream().mapToLong(at -> lag(at, ends)).sum(), sampledMs);
        }
        gone.forEach(timelines::forget);
    }

    @Override
    public void collect(MetricFamilies families) {
        Optional<List<GroupStatus>> known = statuses();
        List<GroupStatus> all = known.orElse(List.of());
        families.omit("group_coordinator", known.isPresent() ? 0 : 1);
        families.omit("group_events", (long) all.size() - GroupTimelines.MAX_GROUPS);
        Map<TopicPartition, Long> ends = families.isCutOff() ? Map.of() : ends(all);
        Map<GroupStatus.Offset, Long> lagSeconds = families.isCutOff()
                ? Map.of()
                : lagSeconds(
                        offsets(all).filter(at -> lag(at, ends) > 0).distinct().toList(), ends);
        GroupMetrics.collect(
                all.stream().map(group -> metrics(group, ends, lagSeconds)).toList(),
                families,
                SeriesLimit.OFFSETS.count());
    }

    private GroupMetrics metrics(
            GroupStatus group, Map<TopicPartition, Long> ends, Map<GroupStatus.Offset, Long> lagSeconds) {
        List<GroupMetrics.Offset> offsets = new ArrayList<>();
        for (GroupStatus.Offset at : group.offsets()) {
            long end = ends.getOrDefault(at.partition(), -1L);
            long seconds = end >= 0 && lag(at, ends) == 0 ? 0 : lagSeconds.getOrDefault(at, -1L);
            offsets.add(new GroupMetrics.Offset(
                    at.partition().topic(), at.partition().partition(), at.committedOffset(), end, seconds));
        }
        Map<String, Long> events =
                timelines.find(group.groupId()).map(GroupTimeline::counts).orElse(Map.of());
        return new GroupMetrics(group.groupId(), group.memberCount(), offsets, events);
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

    /// Empty while the coordinator is loading, and after it has closed.
    private Optional<List<GroupStatus>> statuses() {
        return groups.statuses(images.get())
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
