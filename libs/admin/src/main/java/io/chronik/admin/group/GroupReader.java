package io.chronik.admin.group;

import static java.util.Objects.requireNonNullElse;

import io.chronik.admin.cluster.Topics;
import io.chronik.admin.record.LeaderClient;
import io.chronik.protocol.AdminResults;
import io.chronik.protocol.Failure;
import io.chronik.protocol.NodeClient;
import io.chronik.protocol.NotFound;
import io.chronik.protocol.Offsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsSpec;
import org.apache.kafka.clients.admin.MemberDescription;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.OffsetNotAvailableException;
import org.jspecify.annotations.Nullable;

/// Computes the lag of consumer groups. Use an instance for one request only, because it caches offsets and
/// leaders.
public final class GroupReader {
    private final Admin admin;
    private final NodeClient nodeClient;
    private final long readBudgetMs;
    private final Map<TopicPartition, Node> leaders = new HashMap<>();
    private final Map<TopicPartition, Long> starts = new HashMap<>();
    private final Map<TopicPartition, Long> ends = new HashMap<>();
    private final Set<String> unreadable = new HashSet<>();
    private CommitPositions positions = new CommitPositions(Map.of());
    private long readingNs;

    /// Computing a lag in seconds means reading a record. Once such reads have taken `readBudgetMs` in total, the
    /// remaining lags in seconds stay unknown.
    public GroupReader(Admin admin, NodeClient nodeClient, long readBudgetMs) {
        this.admin = admin;
        this.nodeClient = nodeClient;
        this.readBudgetMs = readBudgetMs;
    }

    /// Describes a group, including the caller's authorized operations. A missing group causes a `Failure` that
    /// suggests similar names.
    public static ConsumerGroupDescription named(Admin admin, String group) {
        var responses = GroupDescriptions.of(admin, List.of(group));
        try {
            return AdminResults.await(AdminResults.resultFor(group, responses));
        } catch (Failure e) {
            throw e.getCause() == null ? e : NotFound.failure(admin, NotFound.Kind.group, group, e.getCause());
        }
    }

    public List<GroupDetails> details(List<ConsumerGroupDescription> groups) {
        return details(groups, true);
    }

    /// The trend takes a request for each group.
    public List<GroupDetails> details(List<ConsumerGroupDescription> groups, boolean withTrend) {
        Map<String, ListConsumerGroupOffsetsSpec> all = new HashMap<>();
        groups.forEach(group -> all.put(group.groupId(), new ListConsumerGroupOffsetsSpec()));
        var commits = AdminResults.await(admin.listConsumerGroupOffsets(all).all());
        Set<TopicPartition> partitions = new HashSet<>();
        commits.values().forEach(ofGroup -> partitions.addAll(ofGroup.keySet()));
        groups.forEach(group -> partitions.addAll(owners(group).keySet()));
        lookUpPartitions(partitions);
        positions = CommitPositions.of(admin, CommitPositions.through(nodeClient), commits.values());
        return groups.stream()
                .map(group -> detailsOf(group, present(AdminResults.resultFor(group.groupId(), commits)), withTrend))
                .toList();
    }

    /// Removes the nulls that the admin client returns for partitions without an offset.
    static Map<TopicPartition, OffsetAndMetadata> present(Map<TopicPartition, OffsetAndMetadata> commits) {
        Map<TopicPartition, OffsetAndMetadata> present = new HashMap<>(commits);
        present.values().removeIf(Objects::isNull);
        return present;
    }

    private static Map<TopicPartition, MemberDescription> owners(ConsumerGroupDescription group) {
        Map<TopicPartition, MemberDescription> owners = new HashMap<>();
        group.members().forEach(member -> member.assignment().topicPartitions().forEach(p -> owners.put(p, member)));
        return owners;
    }

    private void lookUpPartitions(Set<TopicPartition> partitions) {
        leaders.putAll(Topics.leaders(Topics.existing(
                admin, partitions.stream().map(TopicPartition::topic).distinct().toList())));
        leaders.keySet().retainAll(partitions);
        Offsets offsets = new Offsets(admin, IsolationLevel.READ_UNCOMMITTED);
        starts.putAll(offsets.lookUpEach(leaders.keySet(), OffsetSpec.earliest()));
        ends.putAll(offsets.lookUpEach(leaders.keySet(), OffsetSpec.latest()));
    }

    private GroupDetails detailsOf(
            ConsumerGroupDescription group, Map<TopicPartition, OffsetAndMetadata> commits, boolean withTrend) {
        Map<TopicPartition, MemberDescription> owners = owners(group);
        // A task may have no partition in some inputs of its subtopology.
        if (group instanceof StreamsAsConsumerGroup)
            owners.keySet().removeIf(partition -> !leaders.containsKey(partition) && !commits.containsKey(partition));
        Map<TopicPartition, NextRecord> next = new HashMap<>();
        commits.forEach((partition, commit) -> {
            Long end = ends.get(partition);
            if (end != null) next.put(partition, nextRecord(partition, positions.of(partition, commit), end));
        });
        boolean caughtUp =
                next.size() == commits.size() && next.values().stream().allMatch(NextRecord::isAbsent);
        List<GroupDetails.Row> rows = Stream.concat(owners.keySet().stream(), commits.keySet().stream())
                .distinct()
                .sorted(GroupDetails.BY_NAME)
                .map(partition -> row(partition, commits.get(partition), owners.get(partition), next.get(partition)))
                .toList();
        long lag = 0;
        Long seconds = 0L;
        for (GroupDetails.Row row : rows) {
            if (row.currentOffset() == null) continue;
            lag += requireNonNullElse(row.lag(), 0L);
            seconds = seconds == null || row.lagSeconds() == null
                    ? null
                    : Long.valueOf(Math.max(seconds, row.lagSeconds()));
        }
        Node coordinator = group.coordinator();
        return new GroupDetails(
                group.groupId(),
                coordinator == null ? null : coordinator.host() + ":" + coordinator.port(),
                coordinator == null ? null : coordinator.id(),
                group.type().toString(),
                group.groupState().toString(),
                group.partitionAssignor(),
                group.members().size(),
                lag,
                rows,
                seconds,
                withTrend ? trend(group, caughtUp) : null,
                ResetMark.undo(commits).isPresent(),
                group instanceof StreamsAsConsumerGroup streams ? streams.streamsMembers() : List.of());
    }

    /// Aborted records add to the lag in records, but a group that has nothing else left is not falling behind.
    private @Nullable Trend trend(ConsumerGroupDescription group, boolean caughtUp) {
        try {
            return GroupHistory.of(nodeClient, group)
                    .flatMap(history -> Trend.of(history.lags()))
                    .map(trend -> caughtUp ? Trend.steady : trend)
                    .orElse(null);
        } catch (Failure unanswered) {
            return null;
        }
    }

    private GroupDetails.Row row(
            TopicPartition partition,
            @Nullable OffsetAndMetadata commit,
            @Nullable MemberDescription owner,
            @Nullable NextRecord next) {
        Long end = ends.get(partition);
        return new GroupDetails.Row(
                partition.topic(),
                partition.partition(),
                commit == null ? null : commit.offset(),
                starts.get(partition),
                end,
                commit == null || end == null ? null : Math.max(0, end - positions.of(partition, commit)),
                owner == null ? null : owner.consumerId(),
                owner == null ? null : owner.groupInstanceId().orElse(null),
                owner == null ? null : owner.clientId(),
                owner == null ? null : owner.host(),
                next == null ? null : next.ageSeconds(System.currentTimeMillis()));
    }

    /// The search stays unfinished if the topic cannot be read or the read budget is used up.
    private NextRecord nextRecord(TopicPartition partition, long committed, long end) {
        NextRecord next = new NextRecord(committed);
        long beginNs = System.nanoTime();
        BooleanSupplier hasTime =
                () -> TimeUnit.NANOSECONDS.toMillis(readingNs + System.nanoTime() - beginNs) <= readBudgetMs;
        if (committed < end && (unreadable.contains(partition.topic()) || !hasTime.getAsBoolean())) return next;
        try {
            next.search(
                    isolation -> new LeaderClient(nodeClient, AdminResults.resultFor(partition, leaders), isolation)
                            .log(partition, Duration.ZERO),
                    end,
                    hasTime);
        } catch (Failure refused) {
            if (!(refused.getCause() instanceof OffsetNotAvailableException)) unreadable.add(partition.topic());
        }
        readingNs += System.nanoTime() - beginNs;
        return next;
    }
}
