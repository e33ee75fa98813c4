package io.chronik.sql.copies.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.api.history.LeaderState.EpochStart;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LeaderLogTest {
    private static final LeaderLog LOG = log(new EpochStart(0, 0), new EpochStart(2, 8));

    private static LeaderLog log(EpochStart... epochs) {
        return LeaderLogs.of(0, 0, 12, 12, 12, -1, List.of(epochs));
    }

    private static CopyFile copyOf(LeaderLog log) {
        return new CopyFile(5, 9, log.originAt(5), 1, 4, 900, 800, 2);
    }

    @Test
    void aPassThatOnlyPurgesTombstonesOutdatesAFile() {
        LeaderLog before = LeaderLogs.of(0, 0, 20, 20, 14, 14, List.of(new EpochStart(0, 0)));

        assertThat(LeaderLogs.purgedTo(before, 13, 0).originAt(0)).isNotEqualTo(before.originAt(0));
        assertThat(LeaderLogs.purgedTo(before, 13, 0).originAt(14)).isEqualTo(before.originAt(14));
    }

    @Test
    void aPassThatMovesNoOffsetOutdatesAFile() {
        LeaderLog log = LeaderLogs.of(0, 0, 20, 20, 14, 14, List.of(new EpochStart(0, 0)));
        CopyFile file = copyOf(LeaderLogs.purgedTo(log, 13, 2));

        assertThat(LeaderLogs.purgedTo(log, 13, 2).matches(file)).isTrue();
        assertThat(LeaderLogs.purgedTo(log, 13, 3).matches(file)).isFalse();
    }

    @Test
    void aFileOfAnEarlierReleaseKeepsItsNameAndStaysInUse() {
        String name = "0000000000000000005-0000000000000000009-v2-11-3-0-1-4-900-800-2.parquet";

        assertThat(copyOf(LOG).name()).isEqualTo(name);
        assertThat(CopyFile.parse(name)).get().matches(LOG::matches);
    }

    @Test
    void aSkipOutdatesOnlyTheFilesFromBeforeThatItCanAffect() {
        LeaderLog skipped = LeaderLogs.skipping(LOG, 6, 7);

        assertThat(skipped.matches(copyOf(LOG))).isFalse();
        assertThat(LeaderLogs.skipping(LOG, 10, 11).matches(copyOf(LOG)))
                .as("a marker")
                .isFalse();
        assertThat(LeaderLogs.skipping(LOG, 4, 5).matches(copyOf(LOG)))
                .as("an earlier record")
                .isTrue();
        assertThat(CopyFile.parse(copyOf(skipped).name())).get().matches(skipped::matches);
    }

    @Test
    void aRestoredLogKeepsOnlyTheFilesThatItsBackupHad() {
        LeaderLog downloaded = log(new EpochStart(10_000, 0));
        LeaderLog beforeTheElection = log(new EpochStart(0, 0), new EpochStart(10_000, 12));

        assertThat(LeaderLogs.restoredTo(downloaded, Optional.of(12L)).matches(copyOf(LOG)))
                .isTrue();
        assertThat(LeaderLogs.restoredTo(downloaded, Optional.of(11L)).matches(copyOf(LOG)))
                .isFalse();
        assertThat(LeaderLogs.restoredTo(beforeTheElection, Optional.of(12L)).matches(copyOf(LOG)))
                .isFalse();
        assertThat(LOG.matches(copyOf(LeaderLogs.skipping(LOG, 6, 7))))
                .as("before a skip")
                .isFalse();
    }
}
