package io.chronik.links.fetch;

import org.apache.kafka.common.protocol.Errors;

/// Explains the error codes that the source returns for a topic or partition. Pure.
final class PartitionErrors {
    static final String NO_LEADER = "the partition has no leader at the source; check the source's brokers";
    static final String LEADER_CHANGING = "the partition's leader at the source is changing";

    private PartitionErrors() {}

    static String describe(Errors error, String topic) {
        return switch (error) {
            case TOPIC_AUTHORIZATION_FAILED ->
                "the source denies access to topic " + topic + "; allow the link's user to Read and Describe it";
            case UNKNOWN_TOPIC_OR_PARTITION, UNKNOWN_TOPIC_ID, INCONSISTENT_TOPIC_ID ->
                "the source does not know this partition of topic " + topic + "; the topic may have been deleted";
            case LEADER_NOT_AVAILABLE -> NO_LEADER;
            case NOT_LEADER_OR_FOLLOWER, FENCED_LEADER_EPOCH, UNKNOWN_LEADER_EPOCH, OFFSET_NOT_AVAILABLE ->
                LEADER_CHANGING;
            default -> "the source returned " + error.name() + " for topic " + topic + ": " + error.message();
        };
    }
}
