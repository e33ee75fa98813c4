package io.chronik.partitions.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.log.checkpoint.CompactionLevel;
import io.chronik.log.checkpoint.LogHistory;
import io.chronik.log.checkpoint.LogStart;
import io.chronik.log.config.StateFormat;
import io.chronik.log.epoch.LeaderEpochHistory;
import io.chronik.log.producer.ProducerSnapshot;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.MessageUtil;
import org.junit.jupiter.api.Test;

class HistoryFieldsTest {
    @Test
    void aHistoryReachesTheFollowerBesideTheOtherFields() {
        // Given
        LogHistory history = new LogHistory(
                LeaderEpochHistory.EMPTY.begin(1, 4).begin(7, 5_000_000_000L),
                new CompactionLevel(3, 9, 12),
                Optional.of(new ProducerSnapshot(4, List.of())));
        PartitionData sent = LogStartField.add(new PartitionData(), new LogStart(4, 2));
        short version = ApiKeys.FETCH.latestVersion();

        // When
        HistoryFields.add(sent, history, StateFormat.CURRENT);
        PartitionData received = new PartitionData(MessageUtil.toByteBufferAccessor(sent, version), version);

        // Then
        assertThat(HistoryFields.in(received)).isEqualTo(history);
        assertThat(LogStartField.in(received)).isEqualTo(new LogStart(4, 2));
    }
}
