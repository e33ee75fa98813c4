package io.chronik.server.feature;

import io.chronik.api.authorization.ClientPermissions;
import io.chronik.metadata.ClusterImage;
import io.chronik.protocol.cost.Cost;
import io.chronik.protocol.cost.Proposal;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import org.apache.kafka.common.resource.ResourceType;

/// What a feature knows about the cost of a change, apart from its holds. Thread-safe.
public interface CostSource {
    /// @param after `before` with the proposed settings
    record Proposed(List<Proposal> proposals, ClusterImage before, ClusterImage after) {}

    /// Someone who depends on a topic.
    ///
    /// @param type with `name`, the resource that a client must be able to describe to learn who it is
    /// @param user such as `group billing`
    /// @param use continues `user`, such as `reads it`
    /// @param isState whether the topic has an application's state
    record TopicUser(String topic, ResourceType type, String name, String user, String use, boolean isState) {
        private static final Pattern OF_STREAMS =
                Pattern.compile(".+-(changelog|repartition|subscription-(registration|response)-topic)"
                        + "|.*KTABLE-FK-JOIN-SUBSCRIPTION-.+-topic");

        /// Kafka Streams names its own topics after its group, and commits no offsets for a changelog.
        ///
        /// @param name with or without the group's prefix
        public static boolean isNamedByStreams(String name) {
            return OF_STREAMS.matcher(name).matches();
        }
    }

    /// Asked on the node that has the request. It may block, and leaves out what the client may not know.
    default List<Cost> costs(Proposed change, ClientPermissions permissions) {
        return List.of();
    }

    /// The users that this node knows of. Every node is asked.
    default CompletableFuture<List<TopicUser>> usersOf(Set<String> topics) {
        return CompletableFuture.completedFuture(List.of());
    }
}
