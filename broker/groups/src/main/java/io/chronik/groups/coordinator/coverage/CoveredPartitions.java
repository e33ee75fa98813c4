package io.chronik.groups.coordinator.coverage;

import io.chronik.metadata.TopicImage;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.coordinator.common.runtime.CoordinatorMetadataImage.TopicMetadata;
import org.apache.kafka.coordinator.common.runtime.CoordinatorRecord;
import org.apache.kafka.coordinator.group.GroupCoordinatorRecordHelpers;
import org.apache.kafka.coordinator.group.GroupMetadataManager;
import org.apache.kafka.coordinator.group.modern.share.ShareGroup;
import org.apache.kafka.coordinator.group.modern.share.ShareGroup.InitMapValue;
import org.apache.kafka.coordinator.group.modern.share.ShareGroup.ShareGroupStatePartitionMetadataInfo;

/// Which partitions the share groups of one shard lack a state for, and where those start. It follows from the groups'
/// stored records alone, so every coordinator decides the same. Use it within an operation of the shard only.
///
/// Kafka's record lists a group's partitions as initializing or initialized. When a group takes up a topic, all
/// partitions of that moment are listed as initializing, and start as `share.auto.offset.reset` says. Any other
/// partition of a listed or subscribed topic has appeared since, and starts at 0.
///
/// @param listings Kafka's records, by group
public record CoveredPartitions(
        GroupMetadataManager groups, Map<String, ShareGroupStatePartitionMetadataInfo> listings) {
    /// The partition's leader applies `share.auto.offset.reset`.
    private static final long BY_SETTING = -1;

    private static final ShareGroupStatePartitionMetadataInfo UNLISTED =
            new ShareGroupStatePartitionMetadataInfo(Map.of(), Map.of(), Set.of());

    /// A topic whose listing is incomplete.
    ///
    /// @param startOffsets of the partitions that are not initialized. Empty if only a failed reset has left some
    ///     listed twice.
    public record Gap(Uuid topicId, String topic, int groupEpoch, Map<Integer, Long> startOffsets) {}

    public Optional<ShareGroup> group(String groupId) {
        try {
            return groups.group(groupId) instanceof ShareGroup group ? Optional.of(group) : Optional.empty();
        } catch (GroupIdNotFoundException _) {
            return Optional.empty();
        }
    }

    /// The record with which the group takes up those of `topics` that are new to it, if there are any.
    public List<CoordinatorRecord> takeUp(String groupId, Collection<TopicImage> topics) {
        Optional<ShareGroup> group = group(groupId);
        Map<Uuid, InitMapValue> added = new HashMap<>();
        for (TopicImage topic : topics) {
            boolean isSubscribed = group.filter(known -> known.isSubscribedToTopic(topic.name()))
                    .isPresent();
            if (isSubscribed || isListed(listing(groupId), topic.id())) continue;
            Set<Integer> all =
                    IntStream.range(0, topic.partitions().size()).boxed().collect(Collectors.toSet());
            added.put(topic.id(), new InitMapValue(topic.name(), all, 0));
        }
        return withInitializing(groupId, added);
    }

    /// Whether Kafka's coordinator would accept a reset of the group.
    boolean mayReset(String groupId) {
        try {
            return groups.group(groupId) instanceof ShareGroup group && group.isEmpty();
        } catch (GroupIdNotFoundException _) {
            return true;
        }
    }

    /// The groups with gaps, among those that list a topic or are subscribed to one of `topics`.
    List<String> groupsWithGaps(Set<String> topics) {
        Set<String> candidates = new HashSet<>(listings.keySet());
        topics.forEach(topic -> candidates.addAll(groups.groupsSubscribedToTopic(topic)));
        return candidates.stream().filter(id -> !gaps(id).isEmpty()).sorted().toList();
    }

    public List<Gap> gaps(String groupId) {
        ShareGroup group = group(groupId).orElse(null);
        if (group == null) return List.of();
        var listing = listing(groupId);
        Set<Uuid> topicIds = new TreeSet<>(listing.initializedTopics().keySet());
        topicIds.addAll(listing.initializingTopics().keySet());
        topicIds.removeIf(id -> !isListed(listing, id));
        for (String name : group.subscribedTopicNames().keySet())
            groups.image().topicMetadata(name).ifPresent(topic -> topicIds.add(topic.id()));
        List<Gap> gaps = new ArrayList<>();
        for (Uuid id : topicIds) {
            TopicMetadata topic = groups.image().topicMetadata(id).orElse(null);
            if (topic == null) continue;
            Set<Integer> initialized = partitions(listing.initializedTopics(), id);
            Set<Integer> initializing = partitions(listing.initializingTopics(), id);
            if (initialized.size() < topic.partitionCount()
                    || initializing.stream().anyMatch(index -> index < topic.partitionCount()))
                gaps.add(new Gap(id, topic.name(), group.groupEpoch(), startOffsets(topic, initialized, initializing)));
        }
        return List.copyOf(gaps);
    }

    /// Partition 0 is never added, so only a partial reset by an earlier release can have left it out.
    private static Map<Integer, Long> startOffsets(
            TopicMetadata topic, Set<Integer> initialized, Set<Integer> initializing) {
        Map<Integer, Long> starts = new HashMap<>();
        for (int partition = 0; partition < topic.partitionCount(); partition++) {
            boolean isOriginal = initialized.isEmpty() ? initializing.contains(partition) : !initialized.contains(0);
            if (!initialized.contains(partition)) starts.put(partition, isOriginal ? BY_SETTING : 0);
        }
        return starts;
    }

    /// The record that precedes the creation of states, so that deleting the group finds them. It leaves out the
    /// topics with nothing initialized, in which it would change the start offsets.
    List<CoordinatorRecord> beforeCreation(String groupId, List<Gap> gaps) {
        var listing = listing(groupId);
        Map<Uuid, InitMapValue> added = new HashMap<>();
        for (Gap gap : gaps) {
            Set<Integer> missing = gap.startOffsets.keySet();
            if (!partitions(listing.initializedTopics(), gap.topicId).isEmpty()
                    && !partitions(listing.initializingTopics(), gap.topicId).containsAll(missing))
                added.put(gap.topicId, new InitMapValue(gap.topic, missing, 0));
        }
        return withInitializing(groupId, added);
    }

    /// Whether the group is gone, or is being deleted with the topic of `gap`.
    boolean isAbandoned(String groupId, Gap gap) {
        return group(groupId)
                .map(group ->
                        group.isEmpty() && listing(groupId).deletingTopics().contains(gap.topicId))
                .orElse(true);
    }

    /// The record that lists the partitions of `gaps` as initialized.
    List<CoordinatorRecord> afterCreation(String groupId, List<Gap> gaps) {
        Map<Uuid, Set<Integer>> created = new HashMap<>();
        for (Gap gap : gaps) {
            if (isAbandoned(groupId, gap)
                    || groups.image().topicMetadata(gap.topicId).isEmpty()) continue;
            Set<Integer> all = new HashSet<>(partitions(listing(groupId).initializedTopics(), gap.topicId));
            all.addAll(gap.startOffsets.keySet());
            created.put(gap.topicId, all);
        }
        return groups.initializeShareGroupState(groupId, created).records();
    }

    private List<CoordinatorRecord> withInitializing(String groupId, Map<Uuid, InitMapValue> added) {
        if (added.isEmpty()) return List.of();
        var listing = listing(groupId);
        Map<Uuid, InitMapValue> initializing = new HashMap<>(listing.initializingTopics());
        initializing.putAll(added);
        Map<Uuid, String> deleting = new HashMap<>();
        for (Uuid id : listing.deletingTopics()) {
            if (!added.containsKey(id))
                deleting.put(
                        id,
                        groups.image()
                                .topicMetadata(id)
                                .map(TopicMetadata::name)
                                .orElse(""));
        }
        return List.of(GroupCoordinatorRecordHelpers.newShareGroupStatePartitionMetadataRecord(
                groupId, initializing, listing.initializedTopics(), deleting));
    }

    private ShareGroupStatePartitionMetadataInfo listing(String groupId) {
        return listings.getOrDefault(groupId, UNLISTED);
    }

    /// A reset that names only unknown partitions lists their topic with none.
    private static boolean isListed(ShareGroupStatePartitionMetadataInfo listing, Uuid topicId) {
        return !partitions(listing.initializedTopics(), topicId).isEmpty()
                || !partitions(listing.initializingTopics(), topicId).isEmpty();
    }

    private static Set<Integer> partitions(Map<Uuid, InitMapValue> topics, Uuid topicId) {
        InitMapValue listed = topics.get(topicId);
        return listed == null ? Set.of() : listed.partitions();
    }
}
