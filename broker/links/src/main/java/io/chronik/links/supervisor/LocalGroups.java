package io.chronik.links.supervisor;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toMap;
import static java.util.stream.Collectors.toSet;

import io.chronik.api.client.Impersonation;
import io.chronik.api.client.InternalClient;
import io.chronik.links.offsets.OffsetCopy.Usage;
import io.chronik.links.survey.SourceGroups;
import io.chronik.metadata.link.CopiedOffset;
import io.chronik.protocol.AdminResults;
import io.chronik.protocol.Failure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.GroupSubscribedToTopicException;
import org.apache.kafka.common.errors.UnknownMemberIdException;
import org.jspecify.annotations.Nullable;

/// The groups and offsets of this cluster, as a client sees them. The methods block, and throw `Failure`. One thread
/// uses it.
final class LocalGroups implements AutoCloseable {
    private static final int LOOKUP_MS = 3_000;

    private final InternalClient client;
    private Map<String, Object> properties = Map.of();
    private @Nullable Admin admin;

    LocalGroups(InternalClient client) {
        this.client = client;
    }

    /// A group that has had a member keeps its protocol when it becomes empty, whereas one that only got offsets has
    /// none. So no record of earlier use is needed.
    Map<String, Usage> usage() {
        Map<String, Usage> usage = new HashMap<>();
        for (GroupListing group : AdminResults.await(admin().listGroups().all())) {
            boolean isEmpty = group.groupState().equals(Optional.of(GroupState.EMPTY));
            usage.put(
                    group.groupId(), group.isSimpleConsumerGroup() ? Usage.NEVER : isEmpty ? Usage.EARLIER : Usage.NOW);
        }
        return usage;
    }

    /// The offsets of all groups that commit offsets.
    Map<CopiedOffset.Key, OffsetAndMetadata> allOffsets() {
        return offsets(AdminResults.await(admin().listGroups().all()).stream()
                .filter(group -> !group.type().equals(Optional.of(GroupType.SHARE)))
                .map(GroupListing::groupId)
                .toList());
    }

    Map<CopiedOffset.Key, OffsetAndMetadata> offsets(Collection<String> groups) {
        if (groups.isEmpty()) return Map.of();
        return SourceGroups.byKey(
                AdminResults.await(admin().listConsumerGroupOffsets(SourceGroups.allPartitionsOf(groups))
                        .all()));
    }

    /// Returns when all changes have ended, even if one fails. The coordinator rejects those for a group that has just
    /// got a member, which is no failure.
    void apply(Map<CopiedOffset.Key, OffsetAndMetadata> commits, Set<CopiedOffset.Key> deletions) {
        List<Future<Void>> changes = new ArrayList<>();
        commits.entrySet().stream()
                .collect(groupingBy(
                        commit -> commit.getKey().group(),
                        toMap(commit -> partitionOf(commit.getKey()), Map.Entry::getValue)))
                .forEach((group, offsets) -> changes.add(
                        admin().alterConsumerGroupOffsets(group, offsets).all()));
        deletions.stream()
                .collect(groupingBy(CopiedOffset.Key::group, mapping(LocalGroups::partitionOf, toSet())))
                .forEach((group, partitions) -> changes.add(
                        admin().deleteConsumerGroupOffsets(group, partitions).all()));
        Failure first = null;
        for (Future<Void> change : changes) {
            try {
                AdminResults.await(change);
            } catch (Failure failure) {
                boolean hasMember = failure.getCause() instanceof UnknownMemberIdException
                        || failure.getCause() instanceof GroupSubscribedToTopicException;
                if (first == null && !hasMember) first = failure;
            }
        }
        if (first != null) throw first;
    }

    /// The highest timestamp in each partition, or -1. A partition whose leader does not respond soon is left out.
    Map<TopicPartition, Long> newestTimestamps(List<TopicPartition> partitions) {
        Map<TopicPartition, Long> newest = new HashMap<>();
        if (partitions.isEmpty()) return newest;
        var result = admin().listOffsets(
                        partitions.stream().collect(toMap(partition -> partition, _ -> OffsetSpec.maxTimestamp())),
                        new ListOffsetsOptions().timeoutMs(LOOKUP_MS));
        for (TopicPartition partition : partitions) {
            try {
                newest.put(
                        partition,
                        AdminResults.await(result.partitionResult(partition)).timestamp());
            } catch (Failure _) {
                // A forced promotion must not depend on every leader.
            }
        }
        return newest;
    }

    static TopicPartition partitionOf(CopiedOffset.Key key) {
        return new TopicPartition(key.topic(), key.partition());
    }

    /// The properties change when the cluster begins to require TLS.
    private Admin admin() {
        Map<String, Object> current = client.clientProperties(Impersonation.OF_NODE);
        if (admin == null || !current.equals(properties)) {
            close();
            properties = current;
            admin = Admin.create(current);
        }
        return admin;
    }

    @Override
    public void close() {
        if (admin != null) admin.close(Duration.ZERO);
        admin = null;
    }
}
