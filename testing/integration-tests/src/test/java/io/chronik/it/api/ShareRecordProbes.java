package io.chronik.it.api;

import static io.chronik.it.api.Probe.error;
import static io.chronik.it.api.Probe.shows;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.it.wire.RawKafka;
import io.chronik.it.wire.RawShareConsumer;
import io.chronik.it.wire.ShareGroupRequests;
import java.util.List;
import org.apache.kafka.common.message.AlterShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.ShareAcknowledgeResponseData;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.message.ShareFetchResponseData.AcquiredRecords;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/// Acquiring and acknowledging the records of a share group.
final class ShareRecordProbes {
    private ShareRecordProbes() {}

    static List<Probe> all() {
        return List.of(
                new Probe(
                        ApiKeys.SHARE_FETCH,
                        shows("acquires a record for its first delivery", ShareRecordProbes::acquire),
                        shows("epoch 1 without a session: SHARE_SESSION_NOT_FOUND", ShareRecordProbes::needsSession)),
                new Probe(
                        ApiKeys.SHARE_ACKNOWLEDGE,
                        shows("accepts an acquired record", ShareRecordProbes::accepts),
                        shows("another member's record: INVALID_RECORD_STATE", ShareRecordProbes::rejectsForeign)));
    }

    /// Returns the member that holds the only record of a new topic.
    private static RawShareConsumer acquire(RawKafka kafka, short version) {
        RawKafka.Topic topic = kafka.createTopic("queue", 1);
        kafka.append(topic, 0, "job");
        RawShareConsumer consumer = new RawShareConsumer(RawKafka.uniqueName("workers"), "ann", List.of(topic.id()));
        var start = ShareGroupRequests.alterOffsets(consumer.group(), List.of(topic.name()), 0);
        Errors started = GroupProbes.waitForCoordinator(() -> error(kafka.wire()
                .call(ApiKeys.ALTER_SHARE_GROUP_OFFSETS, 0, start, AlterShareGroupOffsetsResponseData.class)
                .errorCode()));
        assertThat(started).isEqualTo(Errors.NONE);
        var response = kafka.wire()
                .call(
                        ApiKeys.SHARE_FETCH,
                        version,
                        consumer.fetch(0).setMaxWaitMs(10_000),
                        ShareFetchResponseData.class);
        var partition = response.responses().iterator().next().partitions().getFirst();
        assertThat(partition.acquiredRecords()).containsExactly(new AcquiredRecords().setDeliveryCount((short) 1));
        assertThat(partition.records().sizeInBytes()).isPositive();
        return consumer;
    }

    private static void needsSession(RawKafka kafka, short version) {
        var request = new RawShareConsumer(RawKafka.uniqueName("workers"), "ann", List.of()).fetch(1);
        var response = kafka.wire().call(ApiKeys.SHARE_FETCH, version, request, ShareFetchResponseData.class);
        assertThat(error(response.errorCode())).isEqualTo(Errors.SHARE_SESSION_NOT_FOUND);
    }

    private static void accepts(RawKafka kafka, short version) {
        assertThat(accept(kafka, version, acquire(kafka, version))).isEqualTo(Errors.NONE);
    }

    private static void rejectsForeign(RawKafka kafka, short version) {
        RawShareConsumer holder = acquire(kafka, version);
        RawShareConsumer other = new RawShareConsumer(holder.group(), "bob", holder.topics());
        var _ = kafka.wire().call(ApiKeys.SHARE_FETCH, version, other.fetch(0), ShareFetchResponseData.class);
        assertThat(accept(kafka, version, other)).isEqualTo(Errors.INVALID_RECORD_STATE);
    }

    private static Errors accept(RawKafka kafka, short version, RawShareConsumer consumer) {
        var response = kafka.wire()
                .call(ApiKeys.SHARE_ACKNOWLEDGE, version, consumer.accept(1), ShareAcknowledgeResponseData.class);
        return error(
                response.responses().iterator().next().partitions().getFirst().errorCode());
    }
}
