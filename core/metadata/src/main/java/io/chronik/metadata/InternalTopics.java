package io.chronik.metadata;

import static org.apache.kafka.common.internals.Topic.GROUP_METADATA_TOPIC_NAME;
import static org.apache.kafka.common.internals.Topic.SHARE_GROUP_STATE_TOPIC_NAME;
import static org.apache.kafka.common.internals.Topic.TRANSACTION_STATE_TOPIC_NAME;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;

/// Defines the topics that only nodes write to: Kafka's, the schema registry's, and the ledger of redrives.
public final class InternalTopics {
    /// The name is not `_schemas`, which an external registry may keep on this cluster.
    public static final String SCHEMAS = "__chronik_schemas";

    /// Which dead letters were returned to their share groups.
    public static final String REDRIVE = "__chronik_redrive";

    public static final List<String> NAMES = List.of(
            GROUP_METADATA_TOPIC_NAME, TRANSACTION_STATE_TOPIC_NAME, SHARE_GROUP_STATE_TOPIC_NAME, SCHEMAS, REDRIVE);

    /// The state of a share partition is a snapshot and all updates after it, so neither compaction nor retention may
    /// touch `__share_group_state`.
    public static final Map<String, String> SHARE_STATE_CONFIGS =
            Map.of("cleanup.policy", "delete", "retention.ms", "-1", "retention.bytes", "-1");

    private static final Map<String, String> COMPACTED = Map.of("cleanup.policy", "compact");
    private static final Map<String, String> STRICT = Map.of(
            "cleanup.policy", "compact", "compression.type", "uncompressed", "unclean.leader.election.enable", "false");

    private static final int MIB = 1 << 20;

    /// Room for the largest change of the schema registry.
    private static final int SCHEMAS_BATCH_BYTES = 16 * MIB;

    /// What a topic is created with. Its configs are its own, so that no default of the cluster can delete, delay or
    /// reject its records.
    ///
    /// @param replicationFactor a smaller cluster gets fewer replicas, and the controller adds more as nodes join
    /// @param level the [metadata version][MetadataVersions] that the cluster needs before the topic is used
    public record InternalTopic(
            String name, int partitionCount, short replicationFactor, Map<String, String> configs, short level) {
        public InternalTopic {
            configs = Map.copyOf(configs);
        }

        private InternalTopic with(String config, Object value) {
            Map<String, String> more = new HashMap<>(configs);
            more.put(config, value.toString());
            return new InternalTopic(name, partitionCount, replicationFactor, more, level);
        }
    }

    /// The node's settings for one topic, whose names start with `prefix`.
    private record Settings(Map<String, String> all, String prefix) {
        int number(String suffix, int unset) {
            String value = all.get(prefix + suffix);
            return value == null ? unset : Integer.parseInt(value.strip());
        }

        int partitionCount() {
            return number("num.partitions", 50);
        }

        InternalTopic topic(String name, int partitionCount, short level, Map<String, String> configs) {
            return new InternalTopic(name, partitionCount, (short) number("replication.factor", 3), configs, level);
        }

        /// Unless it is set, it follows from the number of replicas.
        InternalTopic withMinIsr(InternalTopic topic) {
            String minIsr = all.get(prefix + "min.isr");
            return minIsr == null ? topic : topic.with("min.insync.replicas", minIsr.strip());
        }
    }

    private InternalTopics() {}

    public static boolean contains(String topic) {
        return NAMES.contains(topic);
    }

    /// The topic with one of the [#NAMES]. `settings` are the static ones that the node has set, and valid.
    public static InternalTopic define(String name, Map<String, String> settings) {
        Settings ofOffsets = new Settings(settings, "offsets.topic.");
        return switch (name) {
            case GROUP_METADATA_TOPIC_NAME -> offsets(ofOffsets);
            case TRANSACTION_STATE_TOPIC_NAME -> transactions(new Settings(settings, "transaction.state.log."));
            case SHARE_GROUP_STATE_TOPIC_NAME -> shareState(new Settings(settings, "share.coordinator.state.topic."));
            case SCHEMAS -> schemas(ofOffsets);
            case REDRIVE -> redrive(ofOffsets);
            default -> throw new IllegalArgumentException(name + " is not an internal topic");
        };
    }

    private static InternalTopic offsets(Settings settings) {
        return settings.topic(GROUP_METADATA_TOPIC_NAME, settings.partitionCount(), MetadataVersions.FIRST, COMPACTED)
                .with("compression.type", "producer")
                .with("segment.bytes", settings.number("segment.bytes", 100 * MIB));
    }

    private static InternalTopic transactions(Settings settings) {
        return settings.withMinIsr(settings.topic(
                        TRANSACTION_STATE_TOPIC_NAME, settings.partitionCount(), MetadataVersions.TRANSACTIONS, STRICT))
                .with("segment.bytes", settings.number("segment.bytes", 100 * MIB));
    }

    /// Deleting it would leave every share group without its position, so it is protected. A snapshot is one record,
    /// whose limit does not follow `message.max.bytes`, which is meant for clients.
    private static InternalTopic shareState(Settings settings) {
        int segmentBytes = Math.max(MIB, settings.number("segment.bytes", 8 * MIB));
        return settings.withMinIsr(settings.topic(
                        SHARE_GROUP_STATE_TOPIC_NAME,
                        settings.partitionCount(),
                        MetadataVersions.QUEUES,
                        SHARE_STATE_CONFIGS))
                .with("chronik.deletion.protection", true)
                .with("compression.type", "producer")
                .with("max.message.bytes", Math.min(segmentBytes, 4 * MIB))
                .with("segment.bytes", segmentBytes);
    }

    private static InternalTopic schemas(Settings settings) {
        return settings.topic(SCHEMAS, 1, MetadataVersions.SCHEMA_REGISTRY, STRICT)
                .with("chronik.durability", "fsync")
                .with("delete.retention.ms", Duration.ofDays(1).toMillis())
                .with("max.message.bytes", SCHEMAS_BATCH_BYTES)
                .with("segment.bytes", 32 * MIB);
    }

    /// Without this topic, waiting records would be forgotten and finished ones redriven again, so it is protected.
    private static InternalTopic redrive(Settings settings) {
        return settings.topic(REDRIVE, 1, MetadataVersions.QUEUES, STRICT)
                .with("chronik.deletion.protection", true)
                .with("max.message.bytes", 8 * MIB)
                .with("segment.bytes", 16 * MIB);
    }

    /// Passes the records of `batches` from `fromOffset` on to a state that has no transactions. Returns the offset
    /// after the last batch, or `endOffset` if there is none.
    public static long replay(MemoryRecords batches, long fromOffset, long endOffset, Consumer<Record> state) {
        long nextOffset = endOffset;
        for (RecordBatch batch : batches.batches()) {
            batch.ensureValid();
            nextOffset = batch.nextOffset();
            if (batch.isControlBatch()) continue; // WriteTxnMarkers can put a marker into any topic.
            for (Record record : batch) if (record.offset() >= fromOffset) state.accept(record);
        }
        return nextOffset;
    }

    /// A default that is meant for the clients' topics must not take fsync from the cluster's own state.
    public static boolean ignoresNodeDefault(String topic, String setting) {
        return setting.equals("chronik.durability") && contains(topic);
    }

    /// Rejects topic configs under which a topic's state could be lost. `configs` are the topic's own, and valid.
    public static void checkConfigs(String topic, Map<String, String> configs) {
        if (topic.equals(SCHEMAS)) checkSchemas(configs);
        if (topic.equals(SHARE_GROUP_STATE_TOPIC_NAME)) checkShareState(configs);
        boolean isCompacted = TopicConfig.CLEANUP_POLICY_COMPACT.equals(configs.get(TopicConfig.CLEANUP_POLICY_CONFIG));
        if (topic.equals(REDRIVE) && !isCompacted) {
            throw new InvalidConfigurationException("The topic " + REDRIVE
                    + " records which dead letters were redriven, so it must have cleanup.policy=compact.");
        }
    }

    private static void checkShareState(Map<String, String> configs) {
        if (configs.entrySet().containsAll(SHARE_STATE_CONFIGS.entrySet())) return;
        throw new InvalidConfigurationException("The topic " + SHARE_GROUP_STATE_TOPIC_NAME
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
