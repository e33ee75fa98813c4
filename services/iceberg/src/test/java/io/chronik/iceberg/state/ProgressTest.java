package io.chronik.iceberg.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.api.history.LeaderState.EpochStart;
import io.chronik.metadata.tier.ClusterRestore;
import io.chronik.metadata.tier.TopicOrigin;
import io.chronik.sql.copies.plan.LeaderLog;
import io.chronik.sql.copies.plan.LeaderLogs;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ProgressTest {
    private static final long NOW_MS = 7;

    /// A table that has read partition 0 up to offset 10, in epoch 1.
    private static final Progress AT_TEN = Progress.NONE.with(
            Map.of(0, Position.startOf(log(0, 0, 10)).advanced(log(0, 0, 10), 10, Optional.empty())));

    private static LeaderLog log(int partition, long startOffset, long endOffset) {
        return log(partition, startOffset, endOffset, -1, 1);
    }

    private static LeaderLog log(int partition, long startOffset, long endOffset, long cleanEndOffset, int epoch) {
        List<EpochStart> epochs = List.of(new EpochStart(epoch, 0));
        return LeaderLogs.of(partition, startOffset, endOffset, endOffset, endOffset, cleanEndOffset, epochs);
    }

    @Test
    void aNewTableBeginsWhereTheLogsDoAndHasMissedNothing() {
        Progress begun = Progress.NONE.following(List.of(log(0, 5, 10), log(1, 0, 10, 8, 1)), true, NOW_MS);

        assertThat(begun.endOffsets()).isEqualTo("0:5,1:0");
        assertThat(begun.missedOffsets()).isZero();
    }

    @Test
    void recordsThatWentBeforeTheTableHadThemAreCountedOnce() {
        List<LeaderLog> logs = List.of(log(0, 12, 20, 15, 1), log(1, 4, 20));

        Progress next = AT_TEN.following(logs, false, NOW_MS);

        assertThat(next.endOffsets()).isEqualTo("0:12,1:4");
        assertThat(next.missedOffsets())
                .as("deleted, compacted, and deleted in an added partition")
                .isEqualTo(2 + 3 + 4);
        assertThat(next.missedMs()).isEqualTo(NOW_MS);
        assertThat(next.lagIn(logs)).isEqualTo(8 + 16);
        assertThat(next.following(logs, false, NOW_MS + 1)).isEqualTo(next);
    }

    @Test
    void aTableThatNeedsAllRecordsStopsAtAMissedOne() {
        assertThat(AT_TEN.following(List.of(log(0, 10, 20)), true, NOW_MS)).isEqualTo(AT_TEN);
        assertThatThrownBy(() -> AT_TEN.following(List.of(log(0, 11, 20)), true, NOW_MS))
                .hasMessageContaining("from offset 10 on were deleted, compacted or skipped");
    }

    @Test
    void aLogThatIsShorterOrWasWrittenAgainStopsTheTable() {
        for (LeaderLog log : List.of(log(0, 0, 9), log(0, 0, 20, -1, 2)))
            assertThatThrownBy(() -> AT_TEN.following(List.of(log), false, NOW_MS))
                    .hasMessageContaining("the table is ahead of the log");
    }

    @Test
    void aRestoredLogContinuesATableOnlyUpToItsRestoredEnd() {
        LeaderLog log = LeaderLogs.restoredTo(log(0, 0, 50, -1, 10_000), Optional.of(10L));

        assertThat(new Position(10, 9, 0, Optional.empty(), 0).isAheadOf(log)).isFalse();
        assertThat(new Position(11, 10, 0, Optional.empty(), 0).isAheadOf(log)).isTrue();
    }

    @Test
    void skippedRecordsCountOnceAsMissedUnlessTheTableHasThem() {
        List<LeaderLog> logs = List.of(LeaderLogs.skipping(log(0, 0, 20), 8, 13));

        Progress next = AT_TEN.following(logs, false, NOW_MS);

        assertThat(next.missedOffsets()).isEqualTo(3);
        assertThat(next.following(logs, true, NOW_MS + 1)).isEqualTo(next);
        assertThatThrownBy(() -> AT_TEN.following(logs, true, NOW_MS)).hasMessageContaining("skipped");
    }

    @Test
    void aSkipOfTheLastRecordThatWasReadIsNoTruncation() {
        var position = new Position(10, 9, 0, Optional.of(new Position.Fingerprint(9, 1)), 0);

        assertThat(position.lastIn(LeaderLogs.skipping(log(0, 0, 20), 3, 5))).isPresent();
        assertThat(position.lastIn(LeaderLogs.skipping(log(0, 0, 20), 8, 13))).isEmpty();
    }

    @Test
    void queriesGetNoRowsFromBeforeASkip() {
        Progress exact =
                new Progress(AT_TEN.positions(), 0, 0, Optional.empty(), Optional.empty(), Optional.of(Map.of(0, 0L)));

        assertThat(exact.exactRangeIn(log(0, 0, 20)).start()).isZero();
        assertThat(exact.exactRangeIn(LeaderLogs.skipping(log(0, 0, 20), 3, 5)).start())
                .isEqualTo(5);
    }

    @Test
    void aRecoveryOfARestoredClusterContinuesItsOwnLog() {
        var cluster = Optional.of(new ClusterRestore("", "", "lost", 10, 20, false, true, List.of()));
        var restored = new TopicOrigin("", "t", 10, 20, List.of(), List.of());
        var restoredLater = new TopicOrigin("", "t", 10, 25, List.of(), List.of());
        var recovered = new TopicOrigin("", "t", 30, 30, List.of(), List.of());

        assertThat(LogOrigin.restoreOf(restored, cluster, "own", "t").sourceClusterId())
                .isEqualTo("lost");
        assertThat(LogOrigin.restoreOf(recovered, cluster, "own", "t").sourceClusterId())
                .isEqualTo("own");
        assertThat(LogOrigin.restoreOf(restoredLater, cluster, "own", "t").isOfSameName())
                .isTrue();
        assertThat(LogOrigin.restoreOf(restoredLater, cluster, "own", "other").isOfSameName())
                .isFalse();
    }
}
