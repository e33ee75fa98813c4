package io.chronik.links.survey;

import static io.chronik.links.survey.SourceConnection.TIMEOUT_MS;

import io.chronik.links.offsets.SourceOffsets;
import io.chronik.links.source.SourceFailure;
import io.chronik.metadata.link.CopiedOffset;
import io.chronik.metadata.share.DelaySettings;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsOptions;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsSpec;
import org.apache.kafka.clients.admin.ListGroupsOptions;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsOptions;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;

/// Reads the groups of a link's source that its user may describe. Each method blocks, and throws [SourceProblem].
public record SourceGroups(SourceConnection source) {
    public static final String UNREADABLE =
            "The offsets are not copied, because the link's user lacks the permission Describe on the group.";

    private static final Set<GroupState> WITHOUT_MEMBERS =
            Set.of(GroupState.EMPTY, GroupState.DEAD, GroupState.UNKNOWN);

    /// The groups that can have committed offsets.
    public List<String> consumerGroups() {
        return names(group -> !isShareGroup(group));
    }

    /// The [#consumerGroups] that have members. A source older than Kafka 2.6 does not tell.
    public List<String> activeConsumerGroups() {
        return names(group -> !isShareGroup(group)
                && group.groupState()
                        .filter(state -> !WITHOUT_MEMBERS.contains(state))
                        .isPresent());
    }

    public List<String> shareGroups() {
        return names(SourceGroups::isShareGroup);
    }

    /// @param names the headers in which share groups read due times
    /// @param deniedGroups those whose settings the link's user may not describe
    public record DueHeaders(Set<String> names, SortedSet<String> deniedGroups) {}

    public DueHeaders dueHeaders() {
        DueHeaders headers = new DueHeaders(new HashSet<>(), new TreeSet<>());
        for (List<String> batch : SourceTopics.batches(shareGroups())) {
            var groups = batch.stream()
                    .map(group -> new ConfigResource(ConfigResource.Type.GROUP, group))
                    .toList();
            var described = source.admin().describeConfigs(groups, new DescribeConfigsOptions().timeoutMs(TIMEOUT_MS));
            for (var configs : described.values().entrySet()) {
                try {
                    DelaySettings.dueHeader(source.await(configs.getValue()).entries().stream()
                                    .filter(entry -> entry.value() != null)
                                    .collect(Collectors.toMap(ConfigEntry::name, ConfigEntry::value)))
                            .filter(header -> !header.isEmpty())
                            .ifPresent(headers.names::add);
                } catch (SourceProblem problem) {
                    if (problem.kind() != SourceProblem.Kind.DENIED) throw problem;
                    headers.deniedGroups.add(configs.getKey().name());
                }
            }
        }
        return headers;
    }

    /// The topics of `partitions` in which a share group may have progress. The group's own list is no proof: the
    /// admin client leaves out a partition that has an error, and earlier releases leave out an undeleted topic.
    /// So each partition is also requested by name, and counts unless the source says that it has no start offset.
    public Set<String> topicsOfShareGroup(String group, Set<TopicPartition> partitions) {
        var listed = shareOffsets(group, new ListShareGroupOffsetsSpec());
        var named = shareOffsets(group, new ListShareGroupOffsetsSpec().topicPartitions(partitions));
        return partitions.stream()
                .filter(partition ->
                        listed.containsKey(partition) || !named.containsKey(partition) || named.get(partition) != null)
                .map(TopicPartition::topic)
                .collect(Collectors.toSet());
    }

    /// A partition without a start offset has the value null.
    private Map<TopicPartition, ?> shareOffsets(String group, ListShareGroupOffsetsSpec spec) {
        var options = new ListShareGroupOffsetsOptions().timeoutMs(TIMEOUT_MS);
        return source.await(source.admin()
                .listShareGroupOffsets(Map.of(group, spec), options)
                .partitionsToOffsetInfo(group));
    }

    /// The committed offsets of `groups`. With `stableOnly`, an offset that an open transaction is about to replace is
    /// left out.
    public Map<String, Map<TopicPartition, OffsetAndMetadata>> offsets(List<String> groups, boolean stableOnly) {
        Map<String, Map<TopicPartition, OffsetAndMetadata>> offsets = new HashMap<>();
        for (List<String> batch : SourceTopics.batches(groups)) {
            var options = new ListConsumerGroupOffsetsOptions()
                    .requireStable(stableOnly)
                    .timeoutMs(TIMEOUT_MS);
            var result = source.admin().listConsumerGroupOffsets(allPartitionsOf(batch), options);
            for (String group : batch) {
                try {
                    offsets.put(group, source.await(result.partitionsToOffsetAndMetadata(group)));
                } catch (SourceProblem problem) {
                    // With Describe on the cluster, the source also lists groups that the user may not describe.
                    if (problem.kind() != SourceProblem.Kind.DENIED) throw problem;
                }
            }
        }
        return offsets;
    }

    /// Where the consumers of `groups` would go on in `partitions`. A group that the user may not describe is left out.
    public SourceOffsets positions(List<String> groups, Set<TopicPartition> partitions) {
        var offsets = offsets(groups, false);
        try {
            var placed = byKey(source.epochs().validated(offsets, partitions));
            Set<CopiedOffset.Key> unplaced = new HashSet<>(byKey(offsets).keySet());
            unplaced.removeAll(placed.keySet());
            Set<String> topics = partitions.stream().map(TopicPartition::topic).collect(Collectors.toSet());
            return new SourceOffsets(placed, unplaced, offsets.keySet(), topics);
        } catch (SourceFailure failure) {
            throw source.problem(failure);
        }
    }

    public static Map<CopiedOffset.Key, OffsetAndMetadata> byKey(
            Map<String, Map<TopicPartition, OffsetAndMetadata>> byGroup) {
        Map<CopiedOffset.Key, OffsetAndMetadata> byKey = new HashMap<>();
        byGroup.forEach((group, offsets) -> offsets.forEach((partition, offset) -> {
            if (offset != null)
                byKey.put(new CopiedOffset.Key(group, partition.topic(), partition.partition()), offset);
        }));
        return byKey;
    }

    public static Map<String, ListConsumerGroupOffsetsSpec> allPartitionsOf(Collection<String> groups) {
        Map<String, ListConsumerGroupOffsetsSpec> specs = new HashMap<>();
        for (String group : groups) specs.put(group, new ListConsumerGroupOffsetsSpec());
        return specs;
    }

    private static boolean isShareGroup(GroupListing group) {
        return group.type().equals(Optional.of(GroupType.SHARE));
    }

    private List<String> names(Predicate<GroupListing> isWanted) {
        var listed = source.admin().listGroups(new ListGroupsOptions().timeoutMs(TIMEOUT_MS));
        return source.await(listed.all()).stream()
                .filter(isWanted)
                .map(GroupListing::groupId)
                .sorted()
                .toList();
    }
}
