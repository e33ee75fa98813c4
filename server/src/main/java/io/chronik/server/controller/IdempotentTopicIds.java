package io.chronik.server.controller;

import io.chronik.metadata.controller.topics.TopicIds;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.UUID;
import org.apache.kafka.common.Uuid;

/// Of a request that comes again when its answer was lost. Half of an id follows from the request's mark and the
/// name, by which the request knows its own topics. The other half is random: a topic that was deleted meanwhile
/// and is made again is another one.
record IdempotentTopicIds(Uuid mark) implements TopicIds {
    @Override
    public Uuid next(String topic) {
        return new Uuid(half(topic), UUID.randomUUID().getLeastSignificantBits());
    }

    @Override
    public boolean gave(String topic, Uuid id) {
        return id.getMostSignificantBits() == half(topic);
    }

    /// Positive, so that no id begins with a dash when it is printed, which tools take for an option.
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
