package io.chronik.partitions.holds;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.replication.Assignment;
import io.chronik.replication.holds.Pressure;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

/// The disk has 1,000 bytes, so it is full with less than 100 free.
class HoldRankingTest {
    private final HoldRanking ranking = new HoldRanking();
    private long nowMs;

    @Test
    void theLargestYieldUntilTheyFreeEnough() {
        assertThat(yielding(0, held(60, 70, 50, 55, 50))).containsExactly(0, 1);
    }

    @Test
    void aChosenHoldStaysChosenWhenAnotherOvertakesIt() {
        assertThat(yielding(90, held(80, 70, 70))).containsExactly(0);

        assertThat(yielding(80, held(80, 90, 85))).containsExactly(0);
    }

    @Test
    void aChosenHoldThatIsNearlyReleasedIsSpared() {
        assertThat(yielding(90, held(80, 70, 70))).containsExactly(0);

        assertThat(yielding(90, held(5, 70, 70))).containsExactly(1);
    }

    @Test
    void theChoiceOfAnotherDiskGoesFirst() {
        ranking.prefer(id(2), nowMs);

        assertThat(yielding(90, held(80, 70, 70))).containsExactly(2);
    }

    @Test
    void noneYieldsToFilesThatAreBeingDeletedUnlessTheDiskStaysFull() {
        assertThat(yielding(90, held(70, 70, 80))).containsExactly(2);

        assertThat(yielding(90, held(70, 70))).isEmpty();
        nowMs += 11_000;
        assertThat(yielding(90, held(70, 70))).containsExactly(0);
    }

    @Test
    void aHoldThatNeverYieldsDoesNotProtectTheOthersForEver() {
        assertThat(yielding(90, held(80, 70, 60))).containsExactly(0);

        nowMs += 901_000;
        assertThat(yielding(90, held(80, 70, 60))).containsExactly(0, 1);
    }

    @Test
    void theDiskOfAReplicaThatIsBeingAddedDoesNotCountButThatOfALaggingOneDoes() {
        assertThat(FollowerDisks.settledReplicas(withThirdOutOfSync(1))).containsExactly(1, 2);
        assertThat(FollowerDisks.settledReplicas(withThirdOutOfSync(0))).containsExactly(1, 2, 3);
    }

    private static Assignment withThirdOutOfSync(int addingCount) {
        return new Assignment(List.of(1, 2, 3), List.of(1, 2), 1, 0, 0, -1, null, addingCount, false, false);
    }

    private static long[] held(long... bytesByPartition) {
        return bytesByPartition;
    }

    private List<Integer> yielding(long freeBytes, long[] heldBytes) {
        Map<TopicIdPartition, HoldRanking.Held> all = new HashMap<>();
        for (int i = 0; i < heldBytes.length; i++)
            all.put(id(i), new HoldRanking.Held(id(i), heldBytes[i], heldBytes[i], true));
        return ranking.rank(all, 1_000, freeBytes, nowMs).entrySet().stream()
                .filter(share -> share.getValue().pressure() == Pressure.FULL)
                .map(share -> share.getKey().partition())
                .sorted()
                .toList();
    }

    private static TopicIdPartition id(int partition) {
        return new TopicIdPartition(Uuid.ONE_UUID, partition, "jobs");
    }
}
