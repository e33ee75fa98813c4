package io.chronik.queues.session;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.TopicImage;
import io.chronik.partitions.fetch.ReadPermissions;
import io.chronik.queues.runtime.PartitionId;
import org.apache.kafka.common.protocol.Errors;

/// Whether a partition exists, and a client may read it.
///
/// @param topic empty if the topic is unknown
record TopicAccess(String topic, Errors error) {
    static TopicAccess of(PartitionId id, ClusterImage image, ReadPermissions permissions) {
        TopicImage topic = image.topicsById().get(id.topicId());
        if (topic == null) return new TopicAccess("", Errors.UNKNOWN_TOPIC_ID);
        if (!permissions.test(topic.name())) return new TopicAccess(topic.name(), Errors.TOPIC_AUTHORIZATION_FAILED);
        boolean exists =
                id.partition() >= 0 && id.partition() < topic.partitions().size();
        return new TopicAccess(topic.name(), exists ? Errors.NONE : Errors.UNKNOWN_TOPIC_OR_PARTITION);
    }
}
