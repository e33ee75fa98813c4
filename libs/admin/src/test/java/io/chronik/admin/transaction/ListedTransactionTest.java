package io.chronik.admin.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.admin.transaction.PartitionTransaction.Writer;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import org.apache.kafka.clients.admin.TransactionDescription;
import org.apache.kafka.clients.admin.TransactionListing;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

class ListedTransactionTest {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 3);
    private static final TopicPartition AUDIT = new TopicPartition("audit", 0);
    private static final Instant NOW = Instant.ofEpochMilli(1_000_000);

    private static TransactionListing listed(String id, long producerId, TransactionState state) {
        return new TransactionListing(id, producerId, state);
    }

    private static TransactionDescription open(long producerId, long startMs, TopicPartition... partitions) {
        return new TransactionDescription(
                1, TransactionState.ONGOING, producerId, 0, 60_000, OptionalLong.of(startMs), Set.of(partitions));
    }

    private static PartitionTransaction write(
            long producerId, TopicPartition partition, long startOffset, long lastTimestampMs) {
        return new PartitionTransaction(new Writer(producerId, partition), (short) 0, 0, startOffset, lastTimestampMs);
    }

    @Test
    void openOnesComeFirstByAgeWithWhatTheyBlock() {
        // Given
        PartitionTransaction known = write(2, ORDERS, 40, 900_000);
        PartitionTransaction hanging = write(9, AUDIT, 7, 100_000);
        PartitionTransactions writes = new PartitionTransactions(
                Map.of(known.writer(), known, hanging.writer(), hanging), Map.of(ORDERS, 100L, AUDIT, 8L));

        // When
        List<ListedTransaction> all = ListedTransaction.all(
                List.of(
                        listed("a-idle", 1, TransactionState.COMPLETE_COMMIT),
                        listed("new", 2, TransactionState.ONGOING),
                        listed("old", 3, TransactionState.ONGOING),
                        listed("ended-meanwhile", 4, TransactionState.ONGOING)),
                Map.of("new", open(2, 800_000, ORDERS), "old", open(3, 500_000, AUDIT, ORDERS)),
                writes,
                List.of(hanging),
                NOW);

        // Then
        assertThat(all).extracting(ListedTransaction::transactionalId).containsExactly(null, "old", "new", "a-idle");
        assertThat(all).extracting(ListedTransaction::blockedRecords).containsExactly(1L, 0L, 60L, 0L);
        assertThat(all).extracting(ListedTransaction::ageMs).containsExactly(900_000L, 500_000L, 200_000L, null);
        assertThat(all.getFirst().state()).isEqualTo(TransactionStatus.Hanging);
        assertThat(all.getFirst().partitions()).hasToString("[audit:0@7]");
        assertThat(all.get(1).partitions()).hasToString("[audit:0, orders:3]");
    }

    @Test
    void anOngoingTransactionOfAHigherEpochIsALaterOne() {
        var ongoing = new TransactionDescription(
                1, TransactionState.ONGOING, 2, 5, 60_000, OptionalLong.of(0), Set.of(ORDERS));
        var ending = new TransactionDescription(
                1, TransactionState.PREPARE_COMMIT, 3, 5, 60_000, OptionalLong.of(0), Set.of(ORDERS));
        var coordinated = new CoordinatedTransactions(Map.of("ongoing", ongoing, "ending", ending));

        assertThat(coordinated.hasGoneOn("ongoing", (short) 4)).isTrue();
        assertThat(coordinated.hasGoneOn("ongoing", (short) 5)).isFalse();
        assertThat(coordinated.hasGoneOn("ending", (short) 4)).isFalse();
    }

    @Test
    void coordinatorOwnsWhatItsProducerWroteInItsPartitionsOnly() {
        CoordinatedTransactions coordinated = new CoordinatedTransactions(Map.of("id", open(2, 0, ORDERS)));
        assertThat(coordinated.owner(new Writer(2, ORDERS))).contains("id");
        assertThat(coordinated.owner(new Writer(2, AUDIT))).isEmpty();
        assertThat(coordinated.owner(new Writer(3, ORDERS))).isEmpty();
    }

    @Test
    void aTransactionStartIsParsedAsItIsPrinted() {
        assertThat(TransactionStart.parse("orders:3@1042"))
                .isEqualTo(new TransactionStart("orders", 3, 1042))
                .hasToString("orders:3@1042");
        for (String none : new String[] {"orders", "orders:3", "orders@1042", "orders:-1@3", "orders:3@x", ":3@4"}) {
            assertThatThrownBy(() -> TransactionStart.parse(none))
                    .as(none)
                    .isInstanceOf(IllegalArgumentException.class);
        }
    }

    @Test
    void statesHaveTheNamesOfTheCoordinator() {
        assertThat(TransactionStatus.of(TransactionState.PREPARE_ABORT)).isEqualTo(TransactionStatus.PrepareAbort);
        assertThat(TransactionStatus.of(TransactionState.COMPLETE_COMMIT).isOpen())
                .isFalse();
        assertThat(TransactionStatus.of(TransactionState.ONGOING).isOpen()).isTrue();
    }
}
