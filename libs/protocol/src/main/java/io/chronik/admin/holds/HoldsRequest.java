package io.chronik.admin.holds;

import io.chronik.admin.extension.Extension;
import io.chronik.base.Tags;

/// Asks what holds the records of a topic.
public record HoldsRequest(String topic) {
    public static Extension<HoldsRequest, TopicHolds> extension() {
        return new Extension<>(Tags.HOLDS, "holds", HoldsRequest.class, TopicHolds.class);
    }
}
