package io.chronik.transactions.coordinator;

import static io.chronik.transactions.coordinator.TransactionNode.errorOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.base.MemoryKind;
import io.chronik.base.MemoryLimit;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

class TransactionMemoryTest {
    private static final long WEEK_MS = 7 * 86_400_000L;

    private final TransactionNode node = new TransactionNode();

    @Test
    void atTheLimitNewIdsAreRejectedAndKnownOnesRunTransactions() {
        // Given
        node.init(null).join();
        int admitted = fill();

        // When
        ProducerAndEpoch producer = node.begun();

        // Then
        assertThat(admitted).isBetween(5, 20);
        assertThat(errorOf(init("new"))).isEqualTo(Errors.POLICY_VIOLATION);
        assertThat(errorOf(node.end(producer, true))).isEqualTo(Errors.NONE);
    }

    @Test
    void aTransactionDoesNotGrowBeyondTheReserve() {
        // Given
        ProducerAndEpoch producer = node.begun();
        fill();
        Set<TopicPartition> many = IntStream.range(0, 100)
                .mapToObj(i -> new TopicPartition("t", i))
                .collect(Collectors.toSet());

        // When
        Errors error = errorOf(node.transactions.add(TransactionNode.ID, producer, many, node.version));

        // Then
        assertThat(error).isEqualTo(Errors.POLICY_VIOLATION);
    }

    @Test
    void idsCountWhereTheyAreLoadedUntilTheyExpire() {
        // Given
        fill();
        long used = node.memory.usedBytes();

        // When
        node.move();
        long loaded = node.memory.usedBytes();
        node.lanes.advance(2 * WEEK_MS);

        // Then
        assertThat(loaded).isEqualTo(used);
        assertThat(node.memory.usedBytes()).isZero();
    }

    private int fill() {
        node.memory.setLimit(new MemoryLimit(MemoryKind.TRANSACTIONS, 1, 1_000_000, 1, 1));
        int admitted = 0;
        while (admitted < 1_000 && errorOf(init("id" + admitted)) == Errors.NONE) admitted++;
        return admitted;
    }

    private CompletableFuture<ProducerAndEpoch> init(String id) {
        return node.transactions.init(id, new Transactions.Terms(TransactionNode.TIMEOUT_MS, false, false), null);
    }
}
