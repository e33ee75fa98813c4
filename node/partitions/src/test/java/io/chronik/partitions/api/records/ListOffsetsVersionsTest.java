package io.chronik.partitions.api.records;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.host.lane.VirtualTime;
import io.chronik.metadata.ClusterImage;
import io.chronik.net.RecordedRequest;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ListOffsetsVersionsTest {
    private final ListOffsetsHandler handler = new ListOffsetsHandler(
            new PartitionLookup(() -> ClusterImage.EMPTY, _ -> Optional.empty()),
            Runnable::run,
            new VirtualTime().pausableLane());

    /// The question is looked at before the topic, which does not exist here.
    @ParameterizedTest
    @CsvSource({"-1, 1", "-2, 1", "-3, 7", "-4, 8", "-5, 9", "-6, 11", "0, 1", "-7, 99"})
    void eachQuestionCameWithAVersion(long timestamp, int firstVersion) {
        for (short version = 1; version <= ApiKeys.LIST_OFFSETS.latestVersion(false); version++) {
            ListOffsetsRequestData request = new ListOffsetsRequestData()
                    .setReplicaId(-1)
                    .setTopics(List.of(new ListOffsetsTopic()
                            .setName("unknown")
                            .setPartitions(List.of(new ListOffsetsPartition().setTimestamp(timestamp)))));
            Errors expected = version < firstVersion ? Errors.UNSUPPORTED_VERSION : Errors.UNKNOWN_TOPIC_OR_PARTITION;
            assertThat(RecordedRequest.ask(handler, ApiKeys.LIST_OFFSETS, version, request)
                            .errorCounts())
                    .as("version %d", version)
                    .containsOnlyKeys(expected);
        }
    }

    @Test
    void anUnknownIsolationLevelIsTheClientsMistake() {
        for (byte level : new byte[] {-1, 2, Byte.MAX_VALUE}) {
            ListOffsetsRequestData request = new ListOffsetsRequestData().setIsolationLevel(level);
            assertThatThrownBy(() -> RecordedRequest.ask(handler, ApiKeys.LIST_OFFSETS, (short) 2, request))
                    .isInstanceOf(InvalidRequestException.class);
        }
    }
}
