package io.chronik.metadata;

import java.util.Map;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.internals.Topic;

/// The topics that only nodes write to: Kafka's, the schema registry's, and the ledger of redrives.
public final class InternalTopics {
    /// Not `_schemas`, which an external registry may keep on this cluster.
    public static final String SCHEMAS = "__chronik_schemas";

    /// Room for the largest change of the schema registry.
    public static final int SCHEMAS_BATCH_BYTES = 16 << 20;

    /// The state of a share partition is a snapshot and all updates after it, so neither compaction nor retention may
    /// touch `__share_group_state`.
    public static final Map<String, String> SHARE_STATE_CONFIGS = Map.of(
            TopicConfig.CLEANUP_POLICY_CONFIG,
            TopicConfig.CLEANUP_POLICY_DELETE,
            TopicConfig.RETENTION_MS_CONFIG,
            "-1",
            TopicConfig.RETENTION_BYTES_CONFIG,
            "-1");

    /// Which dead letters were returned to their share groups.
    public static final String REDRIVE = "__chronik_redrive";

    private InternalTopics() {}

    public static boolean contains(String topic) {
        return Topic.isInternal(topic) || SCHEMAS.equals(topic) || REDRIVE.equals(topic);
    }

    /// A default that is meant for the clients' topics must not take fsync from the cluster's own state.
    public static boolean ignoresNodeDefault(String topic, String setting) {
        return setting.equals("chronik.durability") && contains(topic);
    }

    /// Rejects topic configs under which a topic's state could be lost. `configs` are the topic's own, and valid.
    public static void checkConfigs(String topic, Map<String, String> configs) {
        if (topic.equals(SCHEMAS)) checkSchemas(configs);
        if (topic.equals(Topic.SHARE_GROUP_STATE_TOPIC_NAME)) checkShareState(configs);
        boolean isCompacted = TopicConfig.CLEANUP_POLICY_COMPACT.equals(configs.get(TopicConfig.CLEANUP_POLICY_CONFIG));
        if (topic.equals(REDRIVE) && !isCompacted) {
            throw new InvalidConfigurationException("The topic " + REDRIVE
                    + " records which dead letters were redriven, so it must have cleanup.policy=compact.");
        }
    }

    private static void checkShareState(Map<String, String> configs) {
        if (configs.entrySet().containsAll(SHARE_STATE_CONFIGS.entrySet())) return;
        throw new InvalidConfigurationException("The topic " + Topic.SHARE_GROUP_STATE_TOPIC_NAME
                + " holds the progress of share groups, and only its coordinator may remove records. It must have"
                + " cleanup.policy=delete, retention.ms=-1 and retention.bytes=-1.");
    }

    private static void checkSchemas(Map<String, String> configs) {
        require(
                TopicConfig.CLEANUP_POLICY_COMPACT.equals(configs.get(TopicConfig.CLEANUP_POLICY_CONFIG)),
                "cleanup.policy=compact");
        require(configs.getOrDefault("chronik.durability", "fsync").equals("fsync"), "chronik.durability=fsync");
        require(
                "false".equals(configs.get(TopicConfig.UNCLEAN_LEADER_ELECTION_ENABLE_CONFIG)),
                "unclean.leader.election.enable=false");
        int maxBytes = Integer.parseInt(
                configs.getOrDefault(TopicConfig.MAX_MESSAGE_BYTES_CONFIG, "0").strip());
        require(maxBytes >= SCHEMAS_BATCH_BYTES, "max.message.bytes of at least " + SCHEMAS_BATCH_BYTES);
    }

    private static void require(boolean isMet, String config) {
        if (!isMet) {
            throw new InvalidConfigurationException(
                    "The topic " + SCHEMAS + " holds the schema registry, so it must have " + config + ".");
        }
    }
}
