package io.chronik.partitions.lease;

import static org.apache.kafka.common.protocol.Errors.NONE;
import static org.apache.kafka.common.protocol.Errors.NOT_LEADER_OR_FOLLOWER;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.metadata.ClusterImage;
import java.util.List;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderTopicCollection;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.apache.kafka.common.requests.ListOffsetsResponse;
import org.apache.kafka.common.requests.OffsetsForLeaderEpochRequest;
import org.apache.kafka.common.requests.OffsetsForLeaderEpochResponse;
import org.apache.kafka.common.requests.ProduceRequest;
import org.apache.kafka.common.requests.ProduceResponse;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class StaleResponsesTest {
    private static KeptRoles roles(boolean confirmed) {
        return new KeptRoles(1, confirmed, ClusterImage.EMPTY, ClusterImage.EMPTY);
    }

    @ParameterizedTest
    @CsvSource({
        "false, -1, NONE, NONE",
        "false, 1, NONE, NOT_LEADER_OR_FOLLOWER",
        "false, -1, OUT_OF_ORDER_SEQUENCE_NUMBER, NOT_LEADER_OR_FOLLOWER",
        "false, 1, MESSAGE_TOO_LARGE, MESSAGE_TOO_LARGE",
        "true, 1, NONE, NONE",
        "true, -1, OUT_OF_ORDER_SEQUENCE_NUMBER, OUT_OF_ORDER_SEQUENCE_NUMBER"
    })
    void withoutItsRoleANodeTellsAProducerOnlyWhatAnyLeaderWould(
            boolean confirmed, short acks, Errors found, Errors sent) {
        var partition = new ProduceResponseData.PartitionProduceResponse().setErrorCode(found.code());
        var response = new ProduceResponseData();
        response.responses()
                .add(new ProduceResponseData.TopicProduceResponse()
                        .setName("t")
                        .setPartitionResponses(List.of(partition)));
        var request = new ProduceRequest(new ProduceRequestData().setAcks(acks), (short) 9);

        assertThat(StaleResponses.corrected(request, new ProduceResponse(response), roles(confirmed))
                        .errorCounts())
                .containsOnlyKeys(sent);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void offsetsAreGivenOnlyWithAConfirmedRole(boolean confirmed) {
        var listed = new ListOffsetsResponseData.ListOffsetsPartitionResponse().setOffset(5);
        var offsets = new ListOffsetsResponse(new ListOffsetsResponseData()
                .setTopics(List.of(new ListOffsetsResponseData.ListOffsetsTopicResponse()
                        .setName("t")
                        .setPartitions(List.of(listed)))));
        var end = new OffsetForLeaderEpochResponseData.EpochEndOffset().setEndOffset(5);
        var epochs = new OffsetsForLeaderEpochResponse(new OffsetForLeaderEpochResponseData());
        epochs.data()
                .topics()
                .add(new OffsetForLeaderEpochResponseData.OffsetForLeaderTopicResult()
                        .setTopic("t")
                        .setPartitions(List.of(end)));
        var listRequest = ListOffsetsRequest.Builder.forConsumer(false, IsolationLevel.READ_UNCOMMITTED)
                .build();
        var epochRequest = OffsetsForLeaderEpochRequest.Builder.forConsumer(new OffsetForLeaderTopicCollection())
                .build();

        assertThat(List.of(
                        StaleResponses.corrected(listRequest, offsets, roles(confirmed)),
                        StaleResponses.corrected(epochRequest, epochs, roles(confirmed))))
                .allSatisfy(sent ->
                        assertThat(sent.errorCounts()).containsOnlyKeys(confirmed ? NONE : NOT_LEADER_OR_FOLLOWER));
        assertThat(List.of(listed.offset(), end.endOffset())).containsOnly(confirmed ? 5L : -1L);
    }
}
