package io.chronik.junit.hosted;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.TopicImage;
import java.util.HashSet;
import java.util.Set;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/// What some clients have used.
///
/// @param positioned the topics in which they have a position to lose, as consumers or transactional producers
record Usage(
        Set<String> clientIds,
        Set<String> topics,
        Set<String> positioned,
        Set<String> groups,
        Set<String> streamsGroups,
        Set<String> transactionalIds) {
    Usage() {
        this(new HashSet<>(), new HashSet<>(), new HashSet<>(), new HashSet<>(), new HashSet<>(), new HashSet<>());
    }

    void add(ApiMessage request, ClusterImage image) {
        if (request instanceof ProduceRequestData produce) {
            if (produce.transactionalId() != null) transactionalIds.add(produce.transactionalId());
            Set<String> written = produce.transactionalId() == null ? topics : positioned;
            produce.topicData().forEach(topic -> written.add(nameOf(topic.name(), topic.topicId(), image)));
        } else if (request instanceof FetchRequestData fetch) {
            fetch.topics().forEach(topic -> positioned.add(nameOf(topic.topic(), topic.topicId(), image)));
        } else if (request instanceof MetadataRequestData metadata && metadata.topics() != null) {
            metadata.topics().forEach(topic -> topics.add(nameOf(topic.name(), topic.topicId(), image)));
        } else if (request instanceof CreateTopicsRequestData creation) {
            creation.topics().forEach(topic -> topics.add(topic.name()));
        } else if (request instanceof OffsetCommitRequestData commit && !positioned.isEmpty()) {
            groups.add(commit.groupId());
        } else if (request instanceof JoinGroupRequestData join) {
            groups.add(join.groupId());
            if (join.protocols().find("stream") != null) streamsGroups.add(join.groupId());
        } else if (request instanceof ConsumerGroupHeartbeatRequestData heartbeat) {
            groups.add(heartbeat.groupId());
        } else if (request instanceof StreamsGroupHeartbeatRequestData heartbeat) {
            streamsGroups.add(heartbeat.groupId());
            groups.add(heartbeat.groupId());
        } else if (request instanceof TxnOffsetCommitRequestData commit) {
            groups.add(commit.groupId());
        } else if (request instanceof InitProducerIdRequestData init && init.transactionalId() != null) {
            transactionalIds.add(init.transactionalId());
        }
    }

    void addAll(Usage other) {
        clientIds.addAll(other.clientIds);
        topics.addAll(other.topics);
        positioned.addAll(other.positioned);
        groups.addAll(other.groups);
        streamsGroups.addAll(other.streamsGroups);
        transactionalIds.addAll(other.transactionalIds);
    }

    /// Whether a Streams application keeps state in the topic. Its group ID is the prefix of such topics.
    boolean isStreamsState(String topic) {
        return topic.matches(
                        ".*-(changelog|repartition|subscription-(registration|response)-topic|SUBSCRIPTION-.*-topic)")
                && streamsGroups.stream().anyMatch(group -> topic.startsWith(group + "-"));
    }

    /// A request identifies a topic by name or by ID, depending on its version. Empty for an unknown ID.
    static String nameOf(@Nullable String name, Uuid id, ClusterImage image) {
        return name != null && !name.isEmpty()
                ? name
                : image.topic(id).map(TopicImage::name).orElse("");
    }
}
