package io.chronik.admin.holds;

import io.chronik.admin.extension.Extension;

/// Asks what holds the records of a topic.
public record HoldsRequest(String topic) {
    public static final int TAG = 30_161;

    public static Extension<HoldsRequest, TopicHolds> extension() {
        return new Extension<>(TAG, "holds", HoldsRequest.class, TopicHolds.class);
    }
}
