package io.chronik.groups.coordinator;

import static io.chronik.groups.coordinator.GroupNode.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.base.MemoryKind;
import io.chronik.base.MemoryPool;
import io.chronik.coordinators.CoordinatorThreads;
import io.chronik.coordinators.CoordinatorTime;
import io.chronik.coordinators.InMemoryCoordinatorLog;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OffsetExpiryTest {
    @ParameterizedTest
    @CsvSource({"true, -1", "false, 7"})
    void offsetsExpireOnlyByAConfirmedTime(boolean isConfirmed, long expected) {
        // Given
        VirtualTime timer = new VirtualTime();
        CoordinatorTime time = new CoordinatorTime(timer::milliseconds, () -> isConfirmed ? timer.milliseconds() : 0);
        InMemoryCoordinatorLog log = new InMemoryCoordinatorLog();
        Groups groups = GroupNode.groups(
                log,
                Map.of(),
                CoordinatorThreads.of("group", time, () -> timer),
                MemoryPool.unlimited(MemoryKind.GROUPS));
        try (GroupNode node = new GroupNode(log, groups).started()) {
            await(node.commit("g", "old", 7));

            // When
            timer.advanceClock(TimeUnit.DAYS.toMillis(30));
            await(node.commit("g", "new", 1));

            // Then
            assertThat(node.committed("g", "old")).isEqualTo(expected);
        }
    }
}
