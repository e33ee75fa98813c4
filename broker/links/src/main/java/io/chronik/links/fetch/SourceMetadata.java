package io.chronik.links.fetch;

import io.chronik.host.config.HostPort;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponsePartition;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.MetadataResponse;

/// One Metadata response of the source. Immutable.
final class SourceMetadata {
    private static final int MAX_PORT = 65_535;

    /// Where a partition is.
    sealed interface Location {
        record Found(SourceLeader leader) implements Location {}

        /// The topic's name now has another id.
        record Recreated(Uuid topicId) implements Location {}

        record Missing(String problem) implements Location {}
    }

    private final MetadataResponse response;
    private final Map<Integer, HostPort> brokers = new HashMap<>();
    private final Map<TopicPartition, MetadataResponsePartition> partitions = new HashMap<>();

    SourceMetadata(MetadataResponse response) {
        this.response = response;
        for (var broker : response.data().brokers()) {
            if (!broker.host().isEmpty() && broker.port() > 0 && broker.port() <= MAX_PORT)
                brokers.put(broker.nodeId(), new HostPort(broker.host(), broker.port()));
        }
        for (MetadataResponseTopic topic : response.data().topics()) {
            for (MetadataResponsePartition partition : topic.partitions())
                partitions.put(new TopicPartition(topic.name(), partition.partitionIndex()), partition);
        }
    }

    List<HostPort> brokers() {
        return List.copyOf(brokers.values());
    }

    /// False only if both ids are known and differ.
    boolean isOfCluster(String clusterId) {
        return clusterId.isEmpty() || response.clusterId() == null || clusterId.equals(response.clusterId());
    }

    /// `expectedTopicId` is `ZERO_UUID` if the source had no topic ids when the mirror was created.
    Location locate(TopicPartition name, Uuid expectedTopicId) {
        MetadataResponseTopic topic = response.data().topics().find(name.topic());
        Errors error = topic == null ? Errors.UNKNOWN_TOPIC_OR_PARTITION : Errors.forCode(topic.errorCode());
        if (topic == null || error != Errors.NONE)
            return new Location.Missing(PartitionErrors.describe(error, name.topic()));
        Uuid topicId = topic.topicId();
        if (!topicId.equals(expectedTopicId)
                && !topicId.equals(Uuid.ZERO_UUID)
                && !expectedTopicId.equals(Uuid.ZERO_UUID)) return new Location.Recreated(topicId);
        MetadataResponsePartition partition = partitions.get(name);
        if (partition == null)
            return new Location.Missing(PartitionErrors.describe(Errors.UNKNOWN_TOPIC_OR_PARTITION, name.topic()));
        HostPort broker = brokers.get(partition.leaderId());
        if (broker == null) return new Location.Missing(PartitionErrors.NO_LEADER);
        Optional<Integer> epoch = response.hasReliableLeaderEpochs() && partition.leaderEpoch() >= 0
                ? Optional.of(partition.leaderEpoch())
                : Optional.empty();
        return new Location.Found(new SourceLeader(broker, epoch, topicId));
    }
}
