package io.chronik.quorum.controller;

import io.chronik.metadata.controller.topics.TopicIds;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.UUID;
import org.apache.kafka.common.Uuid;

/// Generates topic ids by which a retried CreateTopics recognizes the topics that it has already created. Half of
/// an id is derived from the request's idempotency key and the topic name. The other half is random, so a topic
/// that was deleted in between and is created again gets a different id.
record IdempotentTopicIds(Uuid mark) implements TopicIds {
    @Override
    public Uuid next(String topic) {
        return new Uuid(half(topic), UUID.randomUUID().getLeastSignificantBits());
    }

    @Override
    public boolean gave(String topic, Uuid id) {
        return id.getMostSignificantBits() == half(topic);
    }

    /// Positive, so that no printed id starts with a dash, which tools would take for an option.
    private long half(String topic) {
        byte[] name = topic.getBytes(StandardCharsets.UTF_8);
        byte[] both = ByteBuffer.allocate(2 * Long.BYTES + name.length)
                .putLong(mark.getMostSignificantBits())
                .putLong(mark.getLeastSignificantBits())
                .put(name)
                .array();
        return UUID.nameUUIDFromBytes(both).getMostSignificantBits() & Long.MAX_VALUE;
    }
}
