package io.chronik.it.authorization;

import io.chronik.it.wire.WireClient;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTopic;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.awaitility.Awaitility;

/// The resources that the samples refer to: topics, groups with offsets, groups with members, and open
/// transactions. Each exists once as `open` and once as `hidden`. The administrator creates them.
final class Fixtures {
    static final List<String> TOPICS = List.of("open", "hidden");

    /// With ids that no topic has: a random one, and zero.
    static final List<String> WITH_UNKNOWN = List.of("open", "hidden", "unknown", "zero");

    private final WireClient administrator;
    private final Map<String, Uuid> ids = new HashMap<>();
    private final Map<String, String> names = new HashMap<>();
    private int fresh;

    private Fixtures(WireClient administrator) {
        this.administrator = administrator;
    }

    static Fixtures create(int port) {
        return create(WireClient.connect(port));
    }

    static Fixtures create(WireClient administrator) {
        Fixtures world = new Fixtures(administrator);
        TOPICS.forEach(world::createTopic);
        world.ids.put("unknown", Uuid.randomUuid());
        world.names.put(world.id("unknown").toString(), "unknown");
        for (String name : TOPICS) {
            world.coordinator(0, name + "-group");
            world.coordinator(1, name + "-txn");
            world.commit(name + "-group");
            world.join(name + "-consumers", name);
            world.begin(name + "-txn");
        }
        StreamsSamples.createGroup(world.administrator);
        return world;
    }

    WireClient administrator() {
        return administrator;
    }

    Uuid id(String topic) {
        return ids.getOrDefault(topic, Uuid.ZERO_UUID);
    }

    /// Maps ids and generated names to stable names.
    Map<String, String> names() {
        return names;
    }

    /// An unused name, which digests show only as fresh.
    String fresh() {
        String name = "fresh-" + fresh++;
        names.put(name, "fresh");
        return name;
    }

    String freshTopic() {
        String name = fresh();
        createTopic(name);
        names.put(id(name).toString(), "fresh");
        return name;
    }

    private void createTopic(String name) {
        CreateTopicsRequestData request = new CreateTopicsRequestData().setTimeoutMs(30_000);
        request.topics()
                .add(new CreatableTopic().setName(name).setNumPartitions(1).setReplicationFactor((short) 1));
        var created = administrator
                .call(ApiKeys.CREATE_TOPICS, 7, request, CreateTopicsResponseData.class)
                .topics()
                .iterator()
                .next();
        check("create " + name, created.errorCode());
        ids.put(name, created.topicId());
        names.put(created.topicId().toString(), name);
    }

    private void coordinator(int type, String key) {
        var request = new FindCoordinatorRequestData().setKeyType((byte) type).setCoordinatorKeys(List.of(key));
        Awaitility.await("coordinator of " + key)
                .until(() -> administrator
                                .call(ApiKeys.FIND_COORDINATOR, 4, request, FindCoordinatorResponseData.class)
                                .coordinators()
                                .getFirst()
                                .errorCode()
                        == 0);
    }

    private void commit(String group) {
        OffsetCommitRequestData request = new OffsetCommitRequestData()
                .setGroupId(group)
                .setTopics(TOPICS.stream()
                        .map(topic -> new OffsetCommitRequestTopic()
                                .setName(topic)
                                .setPartitions(List.of(new OffsetCommitRequestPartition())))
                        .toList());
        Awaitility.await("offsets of " + group)
                .until(() -> administrator
                                .call(ApiKeys.OFFSET_COMMIT, 8, request, OffsetCommitResponseData.class)
                                .topics()
                                .getFirst()
                                .partitions()
                                .getFirst()
                                .errorCode()
                        == 0);
    }

    /// Until the member has the topic's partition.
    private void join(String group, String topic) {
        var join = new ConsumerGroupHeartbeatRequestData()
                .setGroupId(group)
                .setMemberId(Uuid.randomUuid().toString())
                .setRebalanceTimeoutMs(600_000)
                .setSubscribedTopicNames(List.of(topic))
                .setTopicPartitions(List.of());
        var joined =
                administrator.call(ApiKeys.CONSUMER_GROUP_HEARTBEAT, 1, join, ConsumerGroupHeartbeatResponseData.class);
        check("join " + group, joined.errorCode());
    }

    private void begin(String transaction) {
        InitProducerIdRequestData init =
                new InitProducerIdRequestData().setTransactionalId(transaction).setTransactionTimeoutMs(900_000);
        var producer = Awaitility.await("producer of " + transaction)
                .until(
                        () -> administrator.call(ApiKeys.INIT_PRODUCER_ID, 4, init, InitProducerIdResponseData.class),
                        answer -> answer.errorCode() == 0);
        AddPartitionsToTxnRequestData add = new AddPartitionsToTxnRequestData()
                .setV3AndBelowTransactionalId(transaction)
                .setV3AndBelowProducerId(producer.producerId())
                .setV3AndBelowProducerEpoch(producer.producerEpoch());
        TOPICS.forEach(topic -> add.v3AndBelowTopics()
                .add(new AddPartitionsToTxnTopic().setName(topic).setPartitions(List.of(0))));
        var added = administrator.call(ApiKeys.ADD_PARTITIONS_TO_TXN, 3, add, AddPartitionsToTxnResponseData.class);
        check(
                "add partitions",
                added.resultsByTopicV3AndBelow()
                        .iterator()
                        .next()
                        .resultsByPartition()
                        .iterator()
                        .next()
                        .partitionErrorCode());
    }

    private static void check(String what, short error) {
        if (error != 0) {
            throw new AssertionError(what + ": " + Errors.forCode(error));
        }
    }
}
