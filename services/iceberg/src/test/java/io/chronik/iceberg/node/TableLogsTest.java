package io.chronik.iceberg.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.iceberg.state.Position;
import io.chronik.sql.copies.plan.LeaderLog;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class TableLogsTest {
    @Test
    void aRestoredLogContinuesATableOnlyUpToItsRestoredEnd() {
        LeaderLog log = TableLogs.restored(
                new LeaderLog(0, 10_000, 0, 50, 50, 0, 0, List.of(new LeaderLog.EpochStart(10_000, 0))), 10);
        assertThat(new Position(10, 9, 0, Optional.empty(), 0).isAheadOf(log)).isFalse();
        assertThat(new Position(11, 10, 0, Optional.empty(), 0).isAheadOf(log)).isTrue();
    }
}
