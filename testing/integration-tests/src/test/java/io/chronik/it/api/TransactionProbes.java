package io.chronik.it.api;

import static io.chronik.it.api.Probe.error;
import static io.chronik.it.api.Probe.shows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.chronik.it.wire.RawKafka;
import io.chronik.it.wire.RawKafka.Topic;
import io.chronik.it.wire.RawTransactions;
import io.chronik.it.wire.RawTransactions.Answer;
import io.chronik.it.wire.RawTransactions.Producer;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.DescribeTransactionsRequestData;
import org.apache.kafka.common.message.DescribeTransactionsResponseData;
import org.apache.kafka.common.message.DescribeTransactionsResponseData.TransactionState;
import org.apache.kafka.common.message.ListTransactionsRequestData;
import org.apache.kafka.common.message.ListTransactionsResponseData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestPartition;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestTopic;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/// The requests of a transaction from its first partition to its end, and those that describe transactions.
final class TransactionProbes {
    private static final short FIRST_OF_NODES = 4;
    private static final short FIRST_RAISING = 5;

    /// Offsets of topics by their ids.
    private static final short FIRST_BY_ID = 6;
    private static final short CLASSIC_END = 4;

    private TransactionProbes() {}

    static List<Probe> all() {
        return List.of(
                new Probe(
                        ApiKeys.ADD_PARTITIONS_TO_TXN,
                        shows("a partition becomes part of the transaction", TransactionProbes::addsPartition),
                        shows(
                                "the wrong producer id: INVALID_PRODUCER_ID_MAPPING",
                                TransactionProbes::refusesPartition)),
                new Probe(
                        ApiKeys.ADD_OFFSETS_TO_TXN,
                        shows("a group's offsets become part of the transaction", TransactionProbes::addsOffsets),
                        shows(
                                "a later epoch: INVALID_PRODUCER_EPOCH, from v2 PRODUCER_FENCED",
                                TransactionProbes::refusesOffsets)),
                new Probe(
                        ApiKeys.END_TXN,
                        shows("a commit; from v5 with the next epoch", TransactionProbes::commits),
                        shows("a commit of nothing: INVALID_TXN_STATE", TransactionProbes::refusesCommit)),
                new Probe(
                        ApiKeys.WRITE_TXN_MARKERS,
                        shows("the end of a transaction in one partition", TransactionProbes::writesMarker),
                        shows("an unknown partition: UNKNOWN_TOPIC_OR_PARTITION", TransactionProbes::refusesMarker)),
                new Probe(
                        ApiKeys.TXN_OFFSET_COMMIT,
                        shows("offsets that take effect on commit", TransactionProbes::commitsOffsets),
                        shows(
                                "an unknown topic: UNKNOWN_TOPIC_OR_PARTITION, from v6 UNKNOWN_TOPIC_ID",
                                TransactionProbes::refusesOffsetCommit)),
                new Probe(
                        ApiKeys.DESCRIBE_TRANSACTIONS,
                        shows("an open transaction with its partition", TransactionProbes::describes),
                        shows("an unknown id: TRANSACTIONAL_ID_NOT_FOUND", TransactionProbes::refusesDescription)),
                new Probe(
                        ApiKeys.LIST_TRANSACTIONS,
                        shows("the open transaction is listed", TransactionProbes::lists),
                        shows(
                                "an unknown state is named; from v2 a broken pattern: INVALID_REGULAR_EXPRESSION",
                                TransactionProbes::refusesList)));
    }

    // ---- Partitions and offsets ----

    private static void addsPartition(RawKafka kafka, short version) {
        RawTransactions transactions = new RawTransactions(kafka);
        Topic topic = kafka.createTopic("add", 1);
        Producer producer = transactions.begin(topic.name());
        Errors added = version < FIRST_OF_NODES
                ? transactions.add(version, producer, topic, 0)
                : transactions.askAsNode(version, producer, topic, 0, false);
        assertThat(added).isEqualTo(Errors.NONE);
        assertThat(transactions.askAsNode(FIRST_OF_NODES, producer, topic, 0, true))
                .isEqualTo(Errors.NONE);
    }

    private static void refusesPartition(RawKafka kafka, short version) {
        RawTransactions transactions = new RawTransactions(kafka);
        Topic topic = kafka.createTopic("add", 1);
        Producer other = transactions.begin(topic.name()).withProducerId(1L << 40);
        Errors added = version < FIRST_OF_NODES
                ? transactions.add(version, other, topic, 0)
                : transactions.askAsNode(version, other, topic, 0, false);
        assertThat(added).isEqualTo(Errors.INVALID_PRODUCER_ID_MAPPING);
    }

    private static void addsOffsets(RawKafka kafka, short version) {
        RawTransactions transactions = new RawTransactions(kafka);
        Producer producer = transactions.begin(RawKafka.uniqueName("offsets"));
        assertThat(transactions.addOffsets(version, producer, producer.id())).isEqualTo(Errors.NONE);
    }

    private static void refusesOffsets(RawKafka kafka, short version) {
        RawTransactions transactions = new RawTransactions(kafka);
        Producer producer = transactions.begin(RawKafka.uniqueName("offsets"));
        assertThat(transactions.addOffsets(version, producer.withEpoch(producer.epoch() + 1), producer.id()))
                .isEqualTo(version < 2 ? Errors.INVALID_PRODUCER_EPOCH : Errors.PRODUCER_FENCED);
    }

    private static void commitsOffsets(RawKafka kafka, short version) {
        RawTransactions transactions = new RawTransactions(kafka);
        Topic topic = kafka.createTopic("offsets", 1);
        Producer producer = transactions.begin(topic.name());
        if (version < FIRST_RAISING) {
            assertThat(transactions.addOffsets((short) 4, producer, topic.name()))
                    .isEqualTo(Errors.NONE);
        }
        assertThat(commit(kafka, version, producer, topic)).isEqualTo(Errors.NONE);
        short end = version < FIRST_RAISING ? CLASSIC_END : FIRST_RAISING;
        assertThat(transactions.end(end, producer, true).error()).isEqualTo(Errors.NONE);
        // The end is answered when it is decided; the group hears of it then.
        await().until(() -> GroupProbes.committed(kafka, (short) 9, topic.name(), topic) == 17);
    }

    private static void refusesOffsetCommit(RawKafka kafka, short version) {
        Producer producer = new RawTransactions(kafka).begin(RawKafka.uniqueName("offsets"));
        assertThat(commit(kafka, version, producer, new Topic(RawKafka.uniqueName("unknown"), Uuid.randomUuid())))
                .isEqualTo(version < FIRST_BY_ID ? Errors.UNKNOWN_TOPIC_OR_PARTITION : Errors.UNKNOWN_TOPIC_ID);
    }

    private static Errors commit(RawKafka kafka, short version, Producer producer, Topic topic) {
        TxnOffsetCommitRequestTopic offsets = new TxnOffsetCommitRequestTopic();
        if (version < FIRST_BY_ID) offsets.setName(topic.name());
        else offsets.setTopicId(topic.id());
        var request = new TxnOffsetCommitRequestData()
                .setTransactionalId(producer.id())
                .setProducerId(producer.producerId())
                .setProducerEpoch(producer.epoch())
                .setGroupId(topic.name())
                .setTopics(List.of(offsets.setPartitions(List.of(new TxnOffsetCommitRequestPartition()
                        .setPartitionIndex(0)
                        .setCommittedOffset(17)
                        .setCommittedMetadata("")))));
        return GroupProbes.waitForCoordinator(() -> error(kafka.wire()
                .call(ApiKeys.TXN_OFFSET_COMMIT, version, request, TxnOffsetCommitResponseData.class)
                .topics()
                .getFirst()
                .partitions()
                .getFirst()
                .errorCode()));
    }

    // ---- Ends ----

    private static void commits(RawKafka kafka, short version) {
        RawTransactions transactions = new RawTransactions(kafka);
        Topic topic = kafka.createTopic("end", 1);
        Producer producer = open(transactions, topic);
        Answer end = transactions.end(version, producer, true);
        assertThat(end.error()).isEqualTo(Errors.NONE);
        assertThat(end.next()).isEqualTo(version < FIRST_RAISING ? producer : producer.withEpoch(producer.epoch() + 1));
    }

    private static void refusesCommit(RawKafka kafka, short version) {
        RawTransactions transactions = new RawTransactions(kafka);
        Producer producer = transactions.begin(RawKafka.uniqueName("end"));
        assertThat(transactions.end(version, producer, true).error()).isEqualTo(Errors.INVALID_TXN_STATE);
    }

    private static Producer open(RawTransactions transactions, Topic topic) {
        Producer producer = transactions.begin(topic.name());
        assertThat(transactions.add(RawTransactions.NEWEST_CLASSIC_ADD, producer, topic, 0))
                .isEqualTo(Errors.NONE);
        assertThat(transactions.write(true, producer, topic, 0, 0)).isEqualTo(Errors.NONE);
        return producer;
    }

    private static void writesMarker(RawKafka kafka, short version) {
        RawTransactions transactions = new RawTransactions(kafka);
        Topic topic = kafka.createTopic("marker", 1);
        Producer producer = open(transactions, topic);
        assertThat(transactions.mark(version, producer, 0, false, topic.name(), 0))
                .isEqualTo(Errors.NONE);
        assertThat(kafka.endOffset(topic, 0)).isEqualTo(2);
    }

    private static void refusesMarker(RawKafka kafka, short version) {
        assertThat(new RawTransactions(kafka)
                        .mark(version, new Producer("", 1L << 40, (short) 0), 0, false, RawKafka.uniqueName("none"), 0))
                .isEqualTo(Errors.UNKNOWN_TOPIC_OR_PARTITION);
    }

    // ---- Administrators ----

    private static void describes(RawKafka kafka, short version) {
        RawTransactions transactions = new RawTransactions(kafka);
        Topic topic = kafka.createTopic("describe", 1);
        Producer producer = open(transactions, topic);
        TransactionState state = describe(kafka, version, producer.id());
        assertThat(error(state.errorCode())).isEqualTo(Errors.NONE);
        assertThat(state.transactionState()).isEqualTo("Ongoing");
        assertThat(state.producerId()).isEqualTo(producer.producerId());
        assertThat(state.transactionTimeoutMs()).isEqualTo(60_000);
        assertThat(state.topics().iterator().next().topic()).isEqualTo(topic.name());
    }

    private static void refusesDescription(RawKafka kafka, short version) {
        new RawTransactions(kafka).begin(RawKafka.uniqueName("describe")); // So that there is a coordinator.
        assertThat(error(describe(kafka, version, RawKafka.uniqueName("none")).errorCode()))
                .isEqualTo(Errors.TRANSACTIONAL_ID_NOT_FOUND);
    }

    private static TransactionState describe(RawKafka kafka, short version, String id) {
        return kafka.wire()
                .call(
                        ApiKeys.DESCRIBE_TRANSACTIONS,
                        version,
                        new DescribeTransactionsRequestData().setTransactionalIds(List.of(id)),
                        DescribeTransactionsResponseData.class)
                .transactionStates()
                .getFirst();
    }

    private static void lists(RawKafka kafka, short version) {
        RawTransactions transactions = new RawTransactions(kafka);
        Topic topic = kafka.createTopic("list", 1);
        Producer producer = open(transactions, topic);
        ListTransactionsRequestData request = new ListTransactionsRequestData()
                .setStateFilters(List.of("Ongoing"))
                .setProducerIdFilters(List.of(producer.producerId()));
        if (version >= 2) request.setTransactionalIdPattern("list-.*");
        ListTransactionsResponseData listed = list(kafka, version, request);
        assertThat(error(listed.errorCode())).isEqualTo(Errors.NONE);
        assertThat(listed.transactionStates()).singleElement().satisfies(state -> {
            assertThat(state.transactionalId()).isEqualTo(producer.id());
            assertThat(state.transactionState()).isEqualTo("Ongoing");
        });
    }

    private static void refusesList(RawKafka kafka, short version) {
        new RawTransactions(kafka).begin(RawKafka.uniqueName("list"));
        ListTransactionsResponseData listed =
                list(kafka, version, new ListTransactionsRequestData().setStateFilters(List.of("Sleeping")));
        assertThat(listed.unknownStateFilters()).containsExactly("Sleeping");
        assertThat(listed.transactionStates()).isEmpty();
        if (version < 2) return;
        assertThat(error(list(kafka, version, new ListTransactionsRequestData().setTransactionalIdPattern("("))
                        .errorCode()))
                .isEqualTo(Errors.INVALID_REGULAR_EXPRESSION);
    }

    private static ListTransactionsResponseData list(
            RawKafka kafka, short version, ListTransactionsRequestData request) {
        return kafka.wire().call(ApiKeys.LIST_TRANSACTIONS, version, request, ListTransactionsResponseData.class);
    }
}
