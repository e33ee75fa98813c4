package io.chronik.admin.group;

import io.chronik.base.Cap;
import io.chronik.protocol.AdminResults;
import io.chronik.protocol.NotFound;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsSpec;
import org.apache.kafka.clients.admin.ListGroupsOptions;

/// Finds consumer groups and streams groups. Kafka's protocol has no lookup by topic, so that means examining every
/// group.
public final class TopicGroups {
    /// Bounds the descriptions and offsets that are in memory at once.
    private static final Cap GROUPS_PER_REQUEST = Cap.of("admin.groups.page", 200, 1);

    /// A group that only has committed offsets has no protocol type.
    private static final Set<String> PROTOCOL_TYPES = Set.of("", "consumer", "streams");

    private TopicGroups() {}

    public static Stream<String> allNames(Admin admin) {
        return AdminResults.await(admin.listGroups(new ListGroupsOptions().withProtocolTypes(PROTOCOL_TYPES))
                        .all())
                .stream()
                .map(GroupListing::groupId);
    }

    /// Omits a group that was just deleted, or that the user may list but not describe.
    public static List<ConsumerGroupDescription> describe(Admin admin, Collection<String> names) {
        return NotFound.awaitFound(names, GroupDescriptions.of(admin, names));
    }

    /// The groups that have a committed offset or an assigned partition in the topic.
    public static Stream<String> namesOf(Admin admin, String topic) {
        return GROUPS_PER_REQUEST.split(allNames(admin).toList()).stream()
                .flatMap(names -> consuming(admin, describe(admin, names), topic));
    }

    private static Stream<String> consuming(Admin admin, List<ConsumerGroupDescription> groups, String topic) {
        Map<String, ListConsumerGroupOffsetsSpec> all = new HashMap<>();
        groups.forEach(group -> all.put(group.groupId(), new ListConsumerGroupOffsetsSpec()));
        var commits = AdminResults.await(admin.listConsumerGroupOffsets(all).all());
        return groups.stream()
                .filter(group -> Stream.concat(
                                GroupReader.present(AdminResults.resultFor(group.groupId(), commits)).keySet().stream(),
                                group.members().stream()
                                        .flatMap(member -> member.assignment().topicPartitions().stream()))
                        .anyMatch(partition -> partition.topic().equals(topic)))
                .map(ConsumerGroupDescription::groupId);
    }
}
