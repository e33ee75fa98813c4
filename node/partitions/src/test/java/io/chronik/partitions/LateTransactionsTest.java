package io.chronik.partitions;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.log.producer.LastStableOffset;
import java.util.Map;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

class LateTransactionsTest {
    private static final long LONGEST_MS = 900_000;
    private static final long LATE_MS = LONGEST_MS + LateTransactions.PATIENCE_MS + 1;
    private static final TopicIdPartition ORDERS = new TopicIdPartition(new Uuid(1, 1), 0, "orders");
    private static final TopicIdPartition AUDIT = new TopicIdPartition(new Uuid(2, 2), 0, "audit");

    private long nowMs = 5_000_000;
    private final LateTransactions late = new LateTransactions(LONGEST_MS, () -> nowMs);

    private LastStableOffset openFor(long ageMs, long offset) {
        return new LastStableOffset(offset, nowMs - ageMs);
    }

    @Test
    void transactionIsLateWhenItsCoordinatorShouldHaveEndedIt() {
        assertThat(late.isLate(openFor(LATE_MS, 7))).isTrue();
        assertThat(late.isLate(openFor(LATE_MS - 1, 7))).isFalse();
        assertThat(late.isLate(new LastStableOffset(7, -1))).isFalse();
        assertThat(late.ageMs(new LastStableOffset(7, -1))).isZero();
    }

    @Test
    void eachLateTransactionIsNewsOnce() {
        // Given
        LastStableOffset first = openFor(LATE_MS, 7);
        assertThat(late.news(Map.of(ORDERS, first, AUDIT, openFor(10, 3)))).containsExactly(ORDERS);

        // When it is still there
        nowMs += 30_000;
        assertThat(late.news(Map.of(ORDERS, first))).isEmpty();

        // Then the next one in the same partition is news again, and so is the same one when it had gone
        assertThat(late.news(Map.of(ORDERS, openFor(LATE_MS, 9)))).containsExactly(ORDERS);
        assertThat(late.news(Map.of())).isEmpty();
        assertThat(late.news(Map.of(ORDERS, openFor(LATE_MS, 9)))).containsExactly(ORDERS);
    }

    @Test
    void healthNamesAPartitionWhileItIsBlocked() {
        late.news(Map.of(ORDERS, openFor(LATE_MS, 7), AUDIT, openFor(10, 3)));
        assertThat(late.findings()).singleElement().asString().contains("orders-0 at offset 7");

        late.news(Map.of());
        assertThat(late.findings()).isEmpty();
    }
}
