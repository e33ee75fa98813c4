package io.chronik.groups.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.RecoveryCommand;
import io.chronik.metadata.TrashCommand;
import io.chronik.metadata.recovery.Loss;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.coordinator.group.OffsetAndMetadata;
import org.apache.kafka.coordinator.group.generated.OffsetCommitValue;
import org.junit.jupiter.api.Test;

class OffsetMovesTest {
    private static final Uuid ORDERS = new Uuid(5, 5);
    private static final ClusterImage RESTORED = ClusterImage.EMPTY
            .apply(new Command.CreateTopic(
                    "orders", ORDERS, List.of(PartitionImage.fresh(List.of(1), List.of(1))), new TreeMap<>()))
            .apply(new TrashCommand.TrashTopic(ORDERS, 0))
            .apply(new TrashCommand.RestoreTopic(ORDERS, ORDERS, "orders", new TreeMap<>()))
            .at(10);

    private final OffsetMoves moves = new OffsetMoves("group", Map.of("trash:" + ORDERS + ":2", at(3)), RESTORED, 0);

    private static Map<Integer, OffsetAndMetadata> at(long offset) {
        return Map.of(0, new OffsetAndMetadata(offset, OptionalInt.empty(), "", 0, OptionalLong.empty(), ORDERS));
    }

    @Test
    void aParkedOffsetIsWrittenBackAndRemoved() {
        assertThat(moves.records()).hasSize(2);
        assertThat(moves.postponed()).isEmpty();
    }

    private static OffsetMoves afterElection(long offset, OptionalInt leaderEpoch, long committedMs) {
        var commit = new OffsetAndMetadata(offset, leaderEpoch, "", committedMs, OptionalLong.empty(), ORDERS);
        var election = new Loss(Loss.Cause.UNCLEAN_ELECTION, 1, 1_000, ORDERS, 0, 2, 8, 10);
        return new OffsetMoves(
                "group",
                Map.of("orders", Map.of(0, commit)),
                RESTORED.apply(new RecoveryCommand.RecordLoss(election)),
                2_000);
    }

    @Test
    void aCommitAheadOfAnUncleanElectionMovesBackUnlessItsConsumerFindsThatItself() {
        assertThat(afterElection(60, OptionalInt.empty(), 999).records())
                .extracting(record -> ((OffsetCommitValue) record.value().message()).offset())
                .containsExactly(10L);
        assertThat(afterElection(60, OptionalInt.of(0), 999).records()).isEmpty();
        assertThat(afterElection(60, OptionalInt.empty(), 1_001).records()).isEmpty();
        assertThat(afterElection(10, OptionalInt.empty(), 999).records()).isEmpty();
    }

    @Test
    void anOffsetThatIsWrittenBackBeforeAnElectionIsReportedKeepsItsTime() {
        var election = new Loss(Loss.Cause.UNCLEAN_ELECTION, 1, 1_000, ORDERS, 0, 2, 0, Loss.UNREPORTED);
        ClusterImage forced = RESTORED.apply(new RecoveryCommand.RecordLoss(election));

        var moved = new OffsetMoves("group", Map.of("trash:" + ORDERS + ":2", at(60)), forced, 2_000);

        assertThat(((OffsetCommitValue) moved.records().getFirst().value().message()).commitTimestamp())
                .isZero();
    }

    @Test
    void aTransactionThatHasSentALostOffsetIsAwaited() {
        OffsetMoves behind = afterElection(5, OptionalInt.empty(), 999);

        var _ = behind.defer(Map.of("orders", at(60)));
        behind.postponed().forEach(behind::dropIfPurged);

        assertThat(behind.records()).isEmpty();
        assertThat(behind.postponed()).hasSize(1);
    }

    @Test
    void itWaitsForATransactionWhoseOffsetItWouldOverride() {
        var _ = moves.defer(Map.of("orders", at(4)));

        assertThat(moves.records()).isEmpty();
        assertThat(moves.postponed()).hasSize(1);
    }
}
