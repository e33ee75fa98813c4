package io.chronik.iceberg.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.metadata.tier.ClusterRestore;
import io.chronik.metadata.tier.TopicOrigin;
import io.chronik.sql.copies.plan.LeaderLog;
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
        List<LeaderLog.EpochStart> epochs = List.of(new LeaderLog.EpochStart(epoch, 0));
        return new LeaderLog(partition, epoch, startOffset, endOffset, endOffset, endOffset, cleanEndOffset, epochs);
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
                .hasMessageContaining("from offset 10 on were deleted or compacted");
    }

    @Test
    void aLogThatIsShorterOrWasWrittenAgainStopsTheTable() {
        for (LeaderLog log : List.of(log(0, 0, 9), log(0, 0, 20, -1, 2)))
            assertThatThrownBy(() -> AT_TEN.following(List.of(log), false, NOW_MS))
                    .hasMessageContaining("the table is ahead of the log");
    }

    @Test
    void aRecoveryOfARestoredClusterContinuesItsOwnLog() {
        var cluster = Optional.of(new ClusterRestore("", "", "lost", 10, 20, false, true, List.of()));
        var restored = new TopicOrigin("", "t", 10, 21, List.of(), List.of());
        var recovered = new TopicOrigin("", "t", 30, 30, List.of(), List.of());

        assertThat(LogOrigin.restoreOf(restored, cluster, "own").sourceClusterId())
                .isEqualTo("lost");
        assertThat(LogOrigin.restoreOf(recovered, cluster, "own").sourceClusterId())
                .isEqualTo("own");
    }
}
