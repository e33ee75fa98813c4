package io.chronik.it.requests;

import org.apache.kafka.common.protocol.ApiKeys;
import org.jspecify.annotations.Nullable;

/// The values that make a generated request of a streams group plausible. Most heartbeats try to join.
record StreamsValues(RequestRandom dice, Cluster cluster) {
    private static final int GROUPS = 40;
    private static final int INTERNAL_TOPICS = 4;

    static boolean isFor(ApiKeys key) {
        return key == ApiKeys.STREAMS_GROUP_HEARTBEAT
                || key == ApiKeys.STREAMS_GROUP_DESCRIBE
                || key == ApiKeys.STREAMS_GROUP_TOPOLOGY_DESCRIPTION_UPDATE;
    }

    int length(String name) {
        return switch (name) {
            case "active_tasks", "standby_tasks", "warmup_tasks", "source_topic_regex" -> dice.below(20) / 19;
            case "copartition_groups", "global_stores", "repartition_source_topics" -> dice.below(4) / 3;
            case "subtopologies", "source_topics", "nodes", "group_ids" -> 1 + dice.below(2);
            default -> dice.below(2);
        };
    }

    @Nullable
    String text(String field) {
        return switch (field) {
            case "group_id", "group_ids" -> "streams-" + dice.below(GROUPS);
            case "instance_id", "rack_id" -> dice.below(10) == 0 ? "i" + dice.below(2) : null;
            case "source_topics" -> cluster.topicName(dice.below(Cluster.TOPICS));
            case "name", "repartition_sink_topics" -> "streams-internal-" + dice.below(INTERNAL_TOPICS);
            case "key" -> "cleanup.policy";
            case "value" -> "compact";
            case "host" -> "127.0.0.1";
            default -> Integer.toString(dice.below(2));
        };
    }

    long number(String struct, String field) {
        return switch (field) {
            case "member_epoch" -> dice.number(0, 0, 0, 0, 0, 0, 1, 2, -1, -2);
            case "partitions" -> struct.equals("state_changelog_topics") ? 0 : dice.below(3);
            case "rebalance_timeout_ms" -> 1_000;
            case "node_type" -> 1 + dice.below(3);
            case "port" -> cluster.port();
            default -> dice.below(10) / 9;
        };
    }
}
