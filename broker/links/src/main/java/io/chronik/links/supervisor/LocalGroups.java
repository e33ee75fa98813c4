package io.chronik.links.supervisor;

import io.chronik.api.client.Impersonation;
import io.chronik.api.client.InternalClient;
import io.chronik.links.supervisor.OffsetCopy.Usage;
import io.chronik.links.survey.SourceGroups;
import io.chronik.protocol.AdminResults;
import io.chronik.protocol.Failure;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.UnknownMemberIdException;
import org.jspecify.annotations.Nullable;

/// The groups of this cluster, as a client sees them. The methods block, and throw `Failure`. One thread uses it.
final class LocalGroups implements AutoCloseable {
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

    Map<String, Map<TopicPartition, OffsetAndMetadata>> offsets(Collection<String> groups) {
        return AdminResults.await(admin().listConsumerGroupOffsets(SourceGroups.allPartitionsOf(groups))
                .all());
    }

    /// Returns when all commits have ended, even if one fails. The coordinator rejects the commit for a group that
    /// has just got a member, which is no failure.
    void commit(Map<String, Map<TopicPartition, OffsetAndMetadata>> offsets) {
        Map<String, Future<Void>> commits = new HashMap<>();
        offsets.forEach((group, ofGroup) -> commits.put(
                group, admin().alterConsumerGroupOffsets(group, ofGroup).all()));
        Failure first = null;
        for (Future<Void> commit : commits.values()) {
            try {
                AdminResults.await(commit);
            } catch (Failure failure) {
                if (first == null && !(failure.getCause() instanceof UnknownMemberIdException)) first = failure;
            }
        }
        if (first != null) throw first;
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
