package io.chronik.partitions.api.records;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.api.records.BatchCheck;
import io.chronik.metadata.ClusterImage;
import io.chronik.net.RecordedRequest;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProduceByIdTest {
    private final ProduceHandler handler = new ProduceHandler(
            new PartitionLookup(() -> ClusterImage.EMPTY, _ -> Optional.empty()),
            new LeaderHints(() -> ClusterImage.EMPTY, (_, _) -> Optional.empty()),
            NoTransactions.GATE,
            BatchCheck.Source.NONE,
            new SilentMeter());

    @ParameterizedTest
    @CsvSource({"12, UNKNOWN_TOPIC_OR_PARTITION", "13, UNKNOWN_TOPIC_ID"})
    void anEmptyNameIsUnknownAndSoIsTheZeroId(short version, Errors expected) {
        // Given
        ProduceRequestData request = new ProduceRequestData().setAcks((short) 1);
        request.topicData()
                .add(new TopicProduceData()
                        .setPartitionData(List.of(new PartitionProduceData().setRecords(MemoryRecords.EMPTY))));

        // When
        var answer = RecordedRequest.ask(handler, ApiKeys.PRODUCE, version, request);

        // Then
        assertThat(answer.errorCounts()).containsOnlyKeys(expected);
    }
}
