package io.chronik.it.api;

import static io.chronik.it.api.Probe.error;
import static io.chronik.it.api.Probe.shows;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.it.wire.RawKafka;
import io.chronik.it.wire.ShareGroupRequests;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.DeleteShareGroupStateRequestData;
import org.apache.kafka.common.message.DeleteShareGroupStateResponseData;
import org.apache.kafka.common.message.InitializeShareGroupStateRequestData;
import org.apache.kafka.common.message.InitializeShareGroupStateResponseData;
import org.apache.kafka.common.message.ReadShareGroupStateRequestData;
import org.apache.kafka.common.message.ReadShareGroupStateResponseData;
import org.apache.kafka.common.message.ReadShareGroupStateSummaryRequestData;
import org.apache.kafka.common.message.ReadShareGroupStateSummaryResponseData;
import org.apache.kafka.common.message.WriteShareGroupStateRequestData;
import org.apache.kafka.common.message.WriteShareGroupStateResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.awaitility.Awaitility;

/// The APIs of the share coordinator (KIP-932).
final class ShareStateProbes {
    private static final String GROUP = "stored";
    private static final int EPOCH = 3;

    private ShareStateProbes() {}

    static List<Probe> all() {
        return List.of(
                new Probe(
                        ApiKeys.INITIALIZE_SHARE_GROUP_STATE,
                        shows(
                                "sets the start offset",
                                (kafka, _) -> assertThat(startOffset(kafka, 1, initialized(kafka)))
                                        .isEqualTo(5)),
                        shows(
                                "an older state epoch: FENCED_STATE_EPOCH",
                                (kafka, version) -> assertThat(error(initialize(
                                                        kafka,
                                                        version,
                                                        ShareGroupRequests.initializeState(
                                                                GROUP, initialized(kafka), EPOCH - 1, 0))
                                                .errorCode()))
                                        .isEqualTo(Errors.FENCED_STATE_EPOCH))),
                new Probe(
                        ApiKeys.READ_SHARE_GROUP_STATE,
                        shows(
                                "returns the state epoch",
                                (kafka, version) -> assertThat(read(
                                                        kafka,
                                                        version,
                                                        ShareGroupRequests.readState(GROUP, initialized(kafka), 1))
                                                .stateEpoch())
                                        .isEqualTo(EPOCH)),
                        shows("an older leader: FENCED_LEADER_EPOCH", ShareStateProbes::fencesLeader)),
                new Probe(
                        ApiKeys.WRITE_SHARE_GROUP_STATE,
                        shows("moves the start offset", ShareStateProbes::writes),
                        shows(
                                "an older state epoch: FENCED_STATE_EPOCH",
                                (kafka, version) -> assertThat(error(write(
                                                        kafka,
                                                        version,
                                                        ShareGroupRequests.writeState(
                                                                GROUP, initialized(kafka), EPOCH - 1, 9))
                                                .errorCode()))
                                        .isEqualTo(Errors.FENCED_STATE_EPOCH))),
                new Probe(
                        ApiKeys.DELETE_SHARE_GROUP_STATE,
                        shows("removes the state", ShareStateProbes::deletes),
                        shows("an unknown topic: UNKNOWN_TOPIC_OR_PARTITION", (kafka, version) -> {
                            initialized(kafka);
                            assertThat(error(delete(
                                                    kafka,
                                                    version,
                                                    ShareGroupRequests.deleteState(GROUP, Uuid.randomUuid()))
                                            .errorCode()))
                                    .isEqualTo(Errors.UNKNOWN_TOPIC_OR_PARTITION);
                        })),
                new Probe(
                        ApiKeys.READ_SHARE_GROUP_STATE_SUMMARY,
                        shows(
                                "returns the start offset",
                                (kafka, version) -> assertThat(startOffset(kafka, version, initialized(kafka)))
                                        .isEqualTo(5)),
                        shows("an unknown topic: UNKNOWN_TOPIC_OR_PARTITION", (kafka, version) -> {
                            initialized(kafka);
                            assertThat(error(summary(
                                                    kafka,
                                                    version,
                                                    ShareGroupRequests.readSummary(GROUP, Uuid.randomUuid()))
                                            .errorCode()))
                                    .isEqualTo(Errors.UNKNOWN_TOPIC_OR_PARTITION);
                        })));
    }

    private static void fencesLeader(RawKafka kafka, short version) {
        Uuid topic = initialized(kafka);
        read(kafka, version, ShareGroupRequests.readState(GROUP, topic, 2));
        assertThat(error(read(kafka, version, ShareGroupRequests.readState(GROUP, topic, 1))
                        .errorCode()))
                .isEqualTo(Errors.FENCED_LEADER_EPOCH);
    }

    private static void writes(RawKafka kafka, short version) {
        Uuid topic = initialized(kafka);
        write(kafka, version, ShareGroupRequests.writeState(GROUP, topic, EPOCH, 9));
        assertThat(startOffset(kafka, 1, topic)).isEqualTo(9);
    }

    private static void deletes(RawKafka kafka, short version) {
        Uuid topic = initialized(kafka);
        delete(kafka, version, ShareGroupRequests.deleteState(GROUP, topic));
        assertThat(startOffset(kafka, 1, topic)).isEqualTo(-1);
    }

    /// A new topic, whose state starts at offset 5.
    private static Uuid initialized(RawKafka kafka) {
        Uuid topic = kafka.createTopic("state", 1).id();
        Awaitility.await("the share coordinator")
                .pollInSameThread()
                .pollDelay(Duration.ZERO)
                .until(() -> initialize(kafka, 0, ShareGroupRequests.initializeState(GROUP, topic, EPOCH, 5))
                                .errorCode()
                        == 0);
        return topic;
    }

    private static long startOffset(RawKafka kafka, int version, Uuid topic) {
        return summary(kafka, version, ShareGroupRequests.readSummary(GROUP, topic))
                .startOffset();
    }

    private static InitializeShareGroupStateResponseData.PartitionResult initialize(
            RawKafka kafka, int version, InitializeShareGroupStateRequestData request) {
        return kafka.wire()
                .call(
                        ApiKeys.INITIALIZE_SHARE_GROUP_STATE,
                        version,
                        request,
                        InitializeShareGroupStateResponseData.class)
                .results()
                .getFirst()
                .partitions()
                .getFirst();
    }

    private static ReadShareGroupStateResponseData.PartitionResult read(
            RawKafka kafka, int version, ReadShareGroupStateRequestData request) {
        return kafka.wire()
                .call(ApiKeys.READ_SHARE_GROUP_STATE, version, request, ReadShareGroupStateResponseData.class)
                .results()
                .getFirst()
                .partitions()
                .getFirst();
    }

    private static WriteShareGroupStateResponseData.PartitionResult write(
            RawKafka kafka, int version, WriteShareGroupStateRequestData request) {
        return kafka.wire()
                .call(ApiKeys.WRITE_SHARE_GROUP_STATE, version, request, WriteShareGroupStateResponseData.class)
                .results()
                .getFirst()
                .partitions()
                .getFirst();
    }

    private static DeleteShareGroupStateResponseData.PartitionResult delete(
            RawKafka kafka, int version, DeleteShareGroupStateRequestData request) {
        return kafka.wire()
                .call(ApiKeys.DELETE_SHARE_GROUP_STATE, version, request, DeleteShareGroupStateResponseData.class)
                .results()
                .getFirst()
                .partitions()
                .getFirst();
    }

    private static ReadShareGroupStateSummaryResponseData.PartitionResult summary(
            RawKafka kafka, int version, ReadShareGroupStateSummaryRequestData request) {
        return kafka.wire()
                .call(
                        ApiKeys.READ_SHARE_GROUP_STATE_SUMMARY,
                        version,
                        request,
                        ReadShareGroupStateSummaryResponseData.class)
                .results()
                .getFirst()
                .partitions()
                .getFirst();
    }
}
