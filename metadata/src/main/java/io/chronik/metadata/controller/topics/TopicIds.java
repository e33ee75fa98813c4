package io.chronik.metadata.controller.topics;

import org.apache.kafka.common.Uuid;

/// The ids that one request gives to the topics it makes.
@FunctionalInterface
public interface TopicIds {
    /// Another one each time.
    Uuid next(String topic);

    /// Whether this request, carried out before, made the topic of this name that has this id.
    default boolean gave(String topic, Uuid id) {
        return false;
    }
}
