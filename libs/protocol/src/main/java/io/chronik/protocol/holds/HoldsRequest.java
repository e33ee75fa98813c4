package io.chronik.protocol.holds;

import io.chronik.base.Tags;
import io.chronik.protocol.extension.Extension;

/// Asks what holds the records of a topic.
public record HoldsRequest(String topic) {
    public static Extension<HoldsRequest, TopicHolds> extension() {
        return new Extension<>(Tags.HOLDS, "holds", HoldsRequest.class, TopicHolds.class);
    }
}
