package io.chronik.cli.apply;

import io.chronik.admin.cluster.Topics;
import io.chronik.commands.output.Counted;
import io.chronik.metadata.share.DelaySettings;
import io.chronik.protocol.AdminResults;
import io.chronik.protocol.holds.HoldsRequest;
import io.chronik.protocol.holds.TopicHolds;
import io.chronik.protocol.identity.IdentityResponse.Identity;
import io.chronik.protocol.identity.IdentityResponse.Rule;
import io.chronik.security.acl.AclPolicy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.SharePartitionOffsetInfo;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourceType;

/// Counts the jobs that a share group no longer keeps from retention after a change of its settings.
record EndedHolds(ClusterClients clients, String group, Set<JobHold> ended, boolean hadDelays) {
    static List<Risk> risks(ClusterClients clients, Change.Configure change) {
        if (change.resource().type() != ConfigResource.Type.GROUP) return List.of();
        Set<JobHold> ended = JobHold.ended(change.before(), OwnSettings.after(change.before(), change.values()));
        if (ended.isEmpty()) return List.of();
        boolean hadDelays = DelaySettings.dueHeader(change.before()).isPresent();
        return new EndedHolds(clients, change.resource().name(), ended, hadDelays).risks();
    }

    private List<Risk> risks() {
        var listed = clients.admin()
                .listShareGroupOffsets(Map.of(group, new ListShareGroupOffsetsSpec()))
                .partitionsToOffsetInfo(group);
        if (AdminResults.errorOf(listed)
                .filter(GroupIdNotFoundException.class::isInstance)
                .isPresent()) return List.of();
        Map<TopicPartition, SharePartitionOffsetInfo> offsets = AdminResults.await(listed);
        Set<String> topics =
                offsets.keySet().stream().map(TopicPartition::topic).collect(Collectors.toSet());
        List<Risk> risks = new ArrayList<>();
        for (TopicDescription topic : Topics.existing(clients.admin(), topics)) {
            long records = recordsFrom(firstHeld(topic, offsets));
            if (records > 0) risks.add(risk(topic.name(), records, "up to " + Counted.of(records, "record")));
        }
        // The offsets silently leave out the topics that the caller may not describe.
        if (!clients.identities()
                .findIdentity(Optional.empty())
                .map(EndedHolds::describesAllTopics)
                .orElse(true))
            risks.add(risk(Risk.OF_GROUP + group, Risk.UNKNOWN, "records in any topic that you may not describe"));
        return risks;
    }

    private Risk risk(String topic, long records, String what) {
        return new Risk(
                topic,
                records,
                "changing group " + group + " ends the hold on its unfinished jobs, so retention can delete " + what,
                Risk.DATA_LOSS);
    }

    private Map<TopicPartition, Long> firstHeld(
            TopicDescription topic, Map<TopicPartition, SharePartitionOffsetInfo> offsets) {
        Map<TopicPartition, Long> firsts = new HashMap<>();
        TopicHolds holds = StateReader.ifAvailable(
                        () -> clients.extensions().send(HoldsRequest.extension(), new HoldsRequest(topic.name())))
                .orElse(new TopicHolds(List.of(), List.of()));
        holds.silentPartitions().forEach(partition -> firsts.put(new TopicPartition(topic.name(), partition), 0L));
        for (TopicHolds.HeldRecords held : holds.holds())
            if (held.holder().equals(group)
                    && ended.stream().anyMatch(kind -> kind.label().equals(held.kind())))
                firsts.merge(new TopicPartition(topic.name(), held.partition()), held.fromOffset(), Math::min);
        // A node lists only the delayed jobs that are near the group's start offset.
        if (hadDelays && ended.contains(JobHold.DELAYED_JOBS))
            for (int index = 0; index < topic.partitions().size(); index++) {
                TopicPartition partition = new TopicPartition(topic.name(), index);
                SharePartitionOffsetInfo start = offsets.get(partition);
                firsts.merge(partition, start == null ? 0 : start.startOffset(), Math::min);
            }
        return firsts;
    }

    private long recordsFrom(Map<TopicPartition, Long> firsts) {
        Map<TopicPartition, Long> starts = offsets(firsts.keySet(), OffsetSpec.earliest());
        firsts.forEach((partition, first) -> starts.merge(partition, first, Math::max));
        return offsets(firsts.keySet(), OffsetSpec.latest()).entrySet().stream()
                .mapToLong(end -> Math.max(0, end.getValue() - starts.getOrDefault(end.getKey(), 0L)))
                .sum();
    }

    private Map<TopicPartition, Long> offsets(Set<TopicPartition> partitions, OffsetSpec spec) {
        Map<TopicPartition, Long> offsets = new HashMap<>();
        if (partitions.isEmpty()) return offsets;
        var request = partitions.stream().collect(Collectors.toMap(each -> each, _ -> spec));
        AdminResults.await(clients.admin().listOffsets(request).all())
                .forEach((partition, found) -> offsets.put(partition, found.offset()));
        return offsets;
    }

    /// False if in doubt.
    private static boolean describesAllTopics(Identity caller) {
        if (!caller.isAuthorizationEnabled() || caller.superUserAs().isPresent()) return true;
        List<Rule> rules = caller.acls().stream()
                .filter(rule -> rule.resourceType() == ResourceType.TOPIC
                        && AclPolicy.covers(rule.binding().entry(), AclOperation.DESCRIBE))
                .toList();
        return rules.stream().allMatch(rule -> rule.permission() == AclPermissionType.ALLOW)
                && rules.stream()
                        .anyMatch(rule -> rule.patternType() == PatternType.LITERAL
                                && rule.resourceName().equals("*")
                                && rule.host().equals("*"));
    }
}
