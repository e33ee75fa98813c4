package io.chronik.partitions.replica;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MoveThrottleTest {
    private static final ReplicaKey PARTITION = new ReplicaKey(new Uuid(1, 1), 0);
    private static final int NEW_REPLICA = 4;
    private static final long RATE = 1_000_000;
    private static final long BACKLOG_BYTES = 20 * RATE;
    private static final long FETCH_BYTES = 100_000;

    private final MoveThrottle throttle = new MoveThrottle(_ -> {});

    @ParameterizedTest
    @ValueSource(longs = {0, 10, 1_000, 50_000})
    void aCopyGainsOnTheLeaderAtTheRateHoweverBusyThePartitionIs(long appendedPerMs) {
        // Given
        throttle.limit(Set.of(new MoveThrottle.Copy(PARTITION, NEW_REPLICA)), RATE);
        long logBytes = BACKLOG_BYTES;
        long copiedBytes = 0;

        // When
        long nowMs = 0;
        for (; copiedBytes < logBytes && nowMs < 60_000; nowMs += 10) {
            logBytes += 10 * appendedPerMs;
            while (copiedBytes < logBytes && !throttle.holds(PARTITION, NEW_REPLICA, logBytes, nowMs)) {
                long bytes = Math.min(FETCH_BYTES, logBytes - copiedBytes);
                throttle.onCopied(PARTITION, NEW_REPLICA, bytes, nowMs);
                copiedBytes += bytes;
            }
        }

        // Then
        assertThat(nowMs).isBetween(18_000L, 21_000L);
    }

    @Test
    void anotherReplicaOfThePartitionIsNotHeld() {
        throttle.limit(Set.of(new MoveThrottle.Copy(PARTITION, NEW_REPLICA)), RATE);

        throttle.onCopied(PARTITION, NEW_REPLICA, 2 * RATE, 0);

        assertThat(throttle.holds(PARTITION, NEW_REPLICA, BACKLOG_BYTES, 0)).isTrue();
        assertThat(throttle.holds(PARTITION, 2, BACKLOG_BYTES, 0)).isFalse();
    }
}
