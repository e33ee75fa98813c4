package io.chronik.links.survey;

import static io.chronik.links.survey.SourceConnection.TIMEOUT_MS;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsOptions;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsSpec;
import org.apache.kafka.clients.admin.ListGroupsOptions;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.TopicPartition;

/// Reads the groups of a link's source that its user may describe. Each method blocks, and throws [SourceProblem].
public record SourceGroups(SourceConnection source) {
    public static final String UNREADABLE =
            "The offsets are not copied, because the link's user lacks the permission Describe on the group.";

    /// The groups that can have committed offsets.
    public List<String> consumerGroups() {
        return names(false);
    }

    public List<String> shareGroups() {
        return names(true);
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

    public static Map<String, ListConsumerGroupOffsetsSpec> allPartitionsOf(Collection<String> groups) {
        Map<String, ListConsumerGroupOffsetsSpec> specs = new HashMap<>();
        for (String group : groups) specs.put(group, new ListConsumerGroupOffsetsSpec());
        return specs;
    }

    private List<String> names(boolean ofShareGroups) {
        var listed = source.admin().listGroups(new ListGroupsOptions().timeoutMs(TIMEOUT_MS));
        return source.await(listed.all()).stream()
                .filter(group -> group.type().equals(Optional.of(GroupType.SHARE)) == ofShareGroups)
                .map(GroupListing::groupId)
                .sorted()
                .toList();
    }
}
