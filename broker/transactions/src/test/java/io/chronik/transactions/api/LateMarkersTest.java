package io.chronik.transactions.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.requests.TransactionResult;
import org.apache.kafka.common.requests.WriteTxnMarkersRequest;
import org.apache.kafka.common.requests.WriteTxnMarkersRequest.TxnMarkerEntry;
import org.junit.jupiter.api.Test;

class LateMarkersTest {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 3);

    private final LateMarkers late = new LateMarkers();

    private boolean admitsInEpoch4(long sender, long givenUp, int leaderEpoch) {
        return late.admits(new MarkerStamp(sender, givenUp, Map.of(ORDERS, leaderEpoch)), ORDERS, 4);
    }

    @Test
    void aMarkerCountsInTheLeaderEpochThatItWasSentTo() {
        assertThat(admitsInEpoch4(1, 0, 2)).isFalse();
        assertThat(admitsInEpoch4(1, 0, 5)).isFalse();
        assertThat(admitsInEpoch4(1, 0, 4)).isTrue();
    }

    @Test
    void aRepetitionShutsOutWhatItsSenderSentBeforeAndNothingElse() {
        assertThat(admitsInEpoch4(1, 7, 4)).isTrue();

        assertThat(admitsInEpoch4(1, 6, 4)).isFalse();
        assertThat(admitsInEpoch4(1, 7, 4)).isTrue();
        assertThat(admitsInEpoch4(2, 0, 4)).isTrue();
    }

    @Test
    void aStampComesThroughTheWire() {
        // Given
        var epochs = Map.of(ORDERS, 4, new TopicPartition("bills", 0), 9, new TopicPartition("orders", 1), 2);
        var entry =
                new TxnMarkerEntry(5, (short) 0, 1, TransactionResult.ABORT, List.copyOf(epochs.keySet()), (short) 0);
        var builder = new WriteTxnMarkersRequest.Builder(List.of(entry));
        MarkerStamp stamp = new MarkerStamp(-17, 3, epochs);

        // When
        stamp.putOn(builder.data);
        WriteTxnMarkersRequest sent = builder.build();

        // Then
        assertThat(MarkerStamp.of(WriteTxnMarkersRequest.parse(sent.serialize(), sent.version())
                        .data()))
                .contains(stamp);
    }
}
