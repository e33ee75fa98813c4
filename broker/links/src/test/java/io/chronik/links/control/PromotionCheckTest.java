package io.chronik.links.control;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.links.progress.PartitionProgress;
import io.chronik.links.progress.PartitionProgress.State;
import io.chronik.metadata.controller.links.SourceTopic;
import io.chronik.metadata.link.Mirror;
import io.chronik.metadata.link.MirrorState;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PromotionCheckTest {
    private static final Uuid ID = new Uuid(1, 1);

    @ParameterizedTest
    @CsvSource({
        "10, 10, 13, 0, has a lag of 3 records",
        "8, 10, 10, 0, have not acknowledged",
        "10, 10, 7, 0, which has lost records",
        "10, 10, -1, 0, cannot be compared",
        "10, 10, 10, 2, has 2 open transactions"
    })
    void whateverCouldBeLostIsNamed(long committed, long logEnd, long sourceEnd, int transactions, String cause) {
        assertThat(PromotionCheck.ofPartitions(List.of(row(committed, logEnd, sourceEnd, transactions))))
                .hasValueSatisfying(text -> assertThat(text).contains("partition 0", cause));
    }

    @Test
    void aSourceThatMovesIsAnObstacleEvenWithoutLag() {
        List<PartitionProgress> earlier = List.of(row(10, 10, 10, 0));
        List<PartitionProgress> later = List.of(row(11, 11, 11, 0));

        assertThat(PromotionCheck.ofPartitions(later)).isEmpty();
        assertThat(PromotionCheck.ofMovement(later, later)).isEmpty();
        assertThat(PromotionCheck.ofMovement(earlier, later))
                .hasValueSatisfying(text -> assertThat(text).contains("from 10 to 11"));
    }

    @Test
    void theSourceMustHaveTheSameTopicWithTheSamePartitions() {
        Mirror mirror = new Mirror(new Uuid(2, 2), "orders", "old", ID, new MirrorState.Mirroring());

        assertThat(PromotionCheck.ofTopic(mirror, 2, source(ID, 2))).isEmpty();
        assertThat(PromotionCheck.ofTopic(mirror, 2, source(ID, 3))).isPresent();
        assertThat(PromotionCheck.ofTopic(mirror, 2, source(new Uuid(3, 3), 2))).isPresent();
        assertThat(PromotionCheck.ofTopic(mirror, 2, null)).isPresent();
    }

    @Test
    void equalOffsetsAreNotEnoughUnlessTheMirrorIsCopying() {
        Mirror mirror = new Mirror(new Uuid(2, 2), "orders", "old", ID, new MirrorState.Mirroring());
        assertThat(PromotionCheck.ofState(mirror)).isEmpty();
        assertThat(PromotionCheck.ofState(mirror.with(new MirrorState.Paused())))
                .hasValueSatisfying(text -> assertThat(text).contains("chronik link resume old"));

        for (State state : State.values()) {
            var row = new PartitionProgress(ID, 0, 1, state, 10, 10, 10, 0, 0, 0, false, "", Optional.empty());
            assertThat(PromotionCheck.ofCopying(List.of(row)).isEmpty())
                    .as("%s", state)
                    .isEqualTo(state == State.MIRRORING);
        }
    }

    private static SourceTopic source(Uuid id, int partitions) {
        return new SourceTopic("orders", id, partitions, 1, List.of());
    }

    private static PartitionProgress row(long committed, long logEnd, long sourceEnd, int transactions) {
        return new PartitionProgress(
                ID, 0, 1, State.STOPPED, committed, logEnd, sourceEnd, 0, 0, transactions, false, "", Optional.empty());
    }
}
