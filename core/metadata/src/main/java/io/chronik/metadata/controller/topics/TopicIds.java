package io.chronik.metadata.controller.topics;

import org.apache.kafka.common.Uuid;

/// Generates the ids of the topics that one request creates.
@FunctionalInterface
public interface TopicIds {
    /// Returns a new id on each call.
    Uuid next(String topic);

    /// Whether an earlier attempt of this request created the topic with this name and id.
    default boolean gave(String topic, Uuid id) {
        return false;
    }
}
