package io.chronik.it.requests;

import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.types.Type;
import org.jspecify.annotations.Nullable;

/// Chooses a value for each field of one request. Most values are consistent with the cluster and with each other;
/// the unusual ones come from [OddValues].
///
/// No value causes a long wait, creates more than a few partitions, or names an address other than the node's own.
final class FieldValues {
    /// Longer arrays have something twice.
    static final int MOST = 3;

    private static final int MAX_PARTITIONS = 8;

    private final ApiKeys key;
    private final short version;
    private final RequestRandom dice;
    private final Cluster cluster;
    private final Conversation conversation;
    private final ConfigValues configs;

    private int topic;
    private boolean byId;
    private int partition;
    private int nextMember;
    private int nextProtocol;
    private boolean answered = true;
    private long topics;
    private boolean repeats;

    FieldValues(ApiKeys key, short version, RequestRandom dice, Cluster cluster, Conversation conversation) {
        this.key = key;
        this.version = version;
        this.dice = dice;
        this.cluster = cluster;
        this.conversation = conversation;
        this.configs = new ConfigValues(dice, cluster);
        topic = dice.below(Cluster.TOPICS);
    }

    boolean answered() {
        return answered;
    }

    /// True when a topic came twice.
    boolean repeats() {
        return repeats;
    }

    /// A struct of this name begins; its fields speak of the same thing.
    void enter(String struct) {
        switch (struct) {
            case "topics", "topic_data", "topic_partitions", "forgotten_topics_data", "cursor" -> nextTopic();
            case "partitions", "partition_data" -> partition++;
            case "resources" -> {
                nextTopic();
                configs.nextResource(topic);
            }
            case "configs" -> configs.next(key);
            default -> {}
        }
    }

    private void nextTopic() {
        boolean existing = key != ApiKeys.CREATE_TOPICS;
        topic = (topic + 1) % Cluster.TOPICS;
        for (int tries = 0; tries < Cluster.TOPICS && cluster.exists(topic) != existing; tries++) {
            topic = (topic + 1) % Cluster.TOPICS;
        }
        repeats |= (topics & (1L << topic)) != 0;
        topics |= 1L << topic;
        byId = dice.below(2) == 0;
        partition = dice.below(cluster.partitions(topic)) - 1;
    }

    /// How many elements this array has; -1 for null.
    int length(String name, boolean nullable) {
        if (dice.odd()) {
            return nullable && dice.below(2) == 0 ? -1 : (int) dice.number(0, 0, 5, 30);
        }
        if (StreamsValues.isFor(key)) return new StreamsValues(dice, cluster).length(name);
        return switch (name) {
            case "assignments" -> assignments(nullable);
            case "forgotten_topics_data", "states_filter", "types_filter", "resource_types" -> dice.below(5) / 4;
            case "partitions", "partition_indexes", "partition_data" ->
                1 + dice.below(Math.min(MOST, cluster.partitions(topic)));
            case "acknowledgement_batches" -> new ShareRecordValues(dice, conversation).batchCount();
            case "acknowledge_types" -> 1;
            case "broker_ids", "resources", "members", "listeners", "replicas" -> 1;
            case "configuration_keys" -> nullable && dice.below(2) == 0 ? -1 : dice.below(3);
            case "configs" -> key == ApiKeys.CREATE_TOPICS ? dice.below(3) : 1 + dice.below(2);
            case "subscribed_topic_names", "topic_partitions" ->
                nullable && conversation.memberEpoch > 0 && dice.below(3) > 0 ? -1 : dice.below(3);
            case "topics" -> nullable && dice.below(20) == 0 ? -1 : 1 + dice.below(2);
            default -> 1 + dice.below(2);
        };
    }

    private int assignments(boolean nullable) {
        if (key == ApiKeys.SYNC_GROUP) {
            return conversation.leads ? conversation.members.size() : 0;
        }
        return nullable ? -1 : 0;
    }

    @Nullable
    Object value(Type type, String struct, String name) {
        String field = name.isEmpty() ? struct : name;
        String kind = type.toString();
        boolean createsPartitions = struct.equals("repartition_source_topics") && field.equals("partitions");
        boolean odd = dice.odd() && !createsPartitions && !field.equals("host") && !field.equals("port");
        if (kind.endsWith("RECORDS")) {
            return records(odd);
        }
        Object value = odd ? OddValues.of(kind, field, dice, cluster) : fitting(kind, struct, field);
        if (field.equals("acks") && value instanceof Number acks && acks.shortValue() == 0) {
            answered = false;
        }
        return OddValues.as(kind, value);
    }

    private byte @Nullable [] records(boolean odd) {
        int shown = Math.floorMod(partition, Cluster.PARTITIONS);
        return odd ? OddBatches.of(dice) : Batches.good(dice, conversation, topic, shown);
    }

    private @Nullable Object fitting(String kind, String struct, String field) {
        return switch (kind) {
            case "BOOLEAN" -> flag(field);
            case "UUID" -> uuid(field);
            case "STRING", "COMPACT_STRING", "NULLABLE_STRING", "COMPACT_NULLABLE_STRING" -> text(struct, field);
            case "BYTES", "COMPACT_BYTES", "NULLABLE_BYTES", "COMPACT_NULLABLE_BYTES" -> new byte[dice.below(20)];
            default -> number(struct, field);
        };
    }

    private boolean flag(String field) {
        return switch (field) {
            case "validate_only" -> dice.below(5) == 0;
            case "allow_auto_topic_creation" -> dice.below(10) == 0;
            default -> dice.below(2) == 0;
        };
    }

    private Uuid uuid(String field) {
        return switch (field) {
            case "client_instance_id" -> dice.below(4) == 0 ? Uuid.ZERO_UUID : conversation.instanceId;
            case "topic_id" -> named() ? Uuid.ZERO_UUID : cluster.topicId(topic);
            default -> Uuid.ZERO_UUID;
        };
    }

    /// Where a topic may be asked for by name or by id, one of them is left out.
    private boolean named() {
        return (key == ApiKeys.METADATA && (version < 12 || !byId)) || (key == ApiKeys.DELETE_TOPICS && !byId);
    }

    private boolean mayBeNameless() {
        return key == ApiKeys.METADATA || (key == ApiKeys.DELETE_TOPICS && version >= 6);
    }

    private @Nullable String text(String struct, String field) {
        if (StreamsValues.isFor(key)) return new StreamsValues(dice, cluster).text(field);
        return switch (field) {
            case "name" -> name(struct);
            case "topic", "topic_name" -> topicName();
            case "topic_names", "subscribed_topic_names" -> {
                nextTopic();
                yield topicName();
            }
            case "group_id", "group_ids", "groups", "groups_names", "key", "coordinator_keys" -> group();
            case "member_id" -> member(struct);
            case "group_instance_id", "instance_id" -> dice.below(20) == 0 ? "i" + dice.below(3) : null;
            case "protocol_type" -> "consumer";
            case "protocol_name" -> "range";
            case "client_software_name", "client_software_version" -> "generator-1.0";
            case "cluster_id" -> dice.below(2) == 0 ? null : cluster.clusterId();
            case "states_filter" -> dice.one("Stable", "Empty", "stable", "Dead");
            case "types_filter" -> dice.one("classic", "consumer", "Consumer");
            case "feature" -> dice.one("group.version", "metadata.version", "kraft.version", "transaction.version");
            case "resource_name" -> configs.resourceName();
            case "configuration_keys" -> configs.randomName();
            case "value" -> configs.value();
            case "server_assignor" -> dice.below(2) == 0 ? null : dice.one("uniform", "range");
            case "committed_metadata" -> dice.below(2) == 0 ? null : dice.one("", "metadata");
            case "host" -> "127.0.0.1";
            case "rack_id" -> "";
            default -> null;
        };
    }

    private @Nullable String name(String struct) {
        return switch (struct) {
            case "configs" -> configs.name();
            case "protocols" -> nextProtocol++ == 0 ? "range" : "roundrobin";
            case "listeners" -> "CONTROLLER";
            default -> mayBeNameless() && !named() ? null : topicName();
        };
    }

    private String topicName() {
        return dice.below(300) == 0 ? Cluster.OFFSETS_TOPIC : cluster.topicName(topic);
    }

    private String group() {
        if (dice.below(10) == 0) {
            return cluster.groupName(dice.below(Cluster.GROUPS));
        }
        // A share group has a name of its own, or it would keep the other types from being created.
        if (isOfShareGroups()) return "shares-" + conversation.consumerGroup();
        return cluster.groupName(consumerProtocol() ? conversation.consumerGroup() : conversation.classicGroup());
    }

    private boolean isOfShareGroups() {
        return key.name().contains("SHARE_");
    }

    private boolean consumerProtocol() {
        return key == ApiKeys.CONSUMER_GROUP_HEARTBEAT || key == ApiKeys.CONSUMER_GROUP_DESCRIBE;
    }

    private String member(String struct) {
        if (isOfShareGroups()) return new ShareRecordValues(dice, conversation).member();
        if (struct.equals("assignments") && !conversation.members.isEmpty()) {
            return conversation.members.get(nextMember++ % conversation.members.size());
        }
        return consumerProtocol() ? conversation.consumerMember : conversation.classicMember;
    }

    private long number(String struct, String field) {
        if (StreamsValues.isFor(key)) return new StreamsValues(dice, cluster).number(struct, field);
        return switch (field) {
            case "partition_index", "partition", "index" -> partitionIndex(struct);
            case "partitions", "partition_indexes" -> {
                partition++;
                yield partitionIndex(struct);
            }
            case "num_partitions" -> dice.number(-1, 1, 1, 2, 4);
            case "count" -> Math.min(MAX_PARTITIONS, cluster.partitions(topic) + 1 + dice.below(2));
            case "replication_factor" -> dice.number(-1, 1);
            case "broker_ids", "replicas", "voter_id" -> cluster.nodeId();
            case "broker_id" -> 77;
            case "port" -> cluster.port();
            case "acks" -> dice.number(-1, -1, -1, -1, -1, 1, 1, 1, 0);
            case "max_wait_ms" -> dice.below(8) == 0 ? dice.below(20) : 0;
            case "min_bytes" -> dice.number(0, 1, 1, 100_000);
            case "max_bytes", "partition_max_bytes" -> dice.number(1, 4_096, 65_536, 1 << 20);
            case "session_timeout_ms" -> 1_000 + dice.below(1_000);
            case "rebalance_timeout_ms" -> 5 + dice.below(20);
            case "timeout_ms", "transaction_timeout_ms" -> key == ApiKeys.ADD_RAFT_VOTER ? 500 : 30_000;
            case "session_id" -> conversation.sessionId;
            case "session_epoch" -> sessionEpoch();
            case "fetch_offset", "offset", "committed_offset" ->
                dice.below((int) Math.min(Integer.MAX_VALUE - 1, cluster.end(topic, partition)) + 1);
            case "timestamp" -> dice.number(-1L, -2L, -3L, -4L, -5L, 0L, 1_700_000_000_000L);
            case "generation_id" -> conversation.generation;
            case "generation_id_or_member_epoch" -> conversation.generation;
            case "member_epoch" ->
                isOfShareGroups() ? dice.number(0, 0, 2, 3, -1, -1) : consumerProtocol() ? memberEpoch() : -1;
            case "state_epoch", "start_offset", "delivery_state", "delivery_count" -> dice.below(5);
            case "producer_id" -> dice.below(4) == 0 ? conversation.producerId : -1;
            case "producer_epoch" -> -1;
            case "subscription_id" -> conversation.subscriptionId;
            case "compression_type" -> dice.below(5);
            case "resource_type" -> configs.resourceType();
            case "resource_types" -> dice.number(2, 4, 8, 16, 32);
            case "config_operation" -> dice.number(0, 0, 0, 1, 2, 3);
            case "max_version_level", "upgrade_type", "endpoint_type" -> 1;
            case "key_type", "election_type", "isolation_level", "leader_epoch" -> dice.below(8) / 7;
            case "share_session_epoch" -> new ShareRecordValues(dice, conversation).sessionEpoch();
            case "max_records", "batch_size" -> dice.number(1, 3, 500);
            case "share_acquire_mode" -> dice.below(2);
            case "acknowledge_types" -> dice.below(5);
            case "first_offset", "last_offset" -> dice.below(3) + (field.equals("last_offset") ? 2 : 0);
            case "response_partition_limit" -> 1 + dice.below(100);
            default -> -1; // The epochs and ids that a client does not know.
        };
    }

    private long partitionIndex(String struct) {
        return struct.equals("assignments") ? partition : Math.floorMod(partition, cluster.partitions(topic));
    }

    private int sessionEpoch() {
        return dice.below(4) == 0 ? -1 : conversation.sessionEpoch++;
    }

    /// Now and then it leaves.
    private long memberEpoch() {
        return dice.below(20) == 0 ? dice.number(-1, -2) : conversation.memberEpoch;
    }
}
