package io.chronik.partitions.repair;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.log.PartitionLog;
import io.chronik.log.SimulatedDisk;
import io.chronik.log.TestLogs;
import io.chronik.log.batch.GapBatch;
import io.chronik.log.config.LogSettings;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.junit.jupiter.api.Test;

class BatchVoteTest {
    private static final Fingerprint FIRST = new Fingerprint(0, 10, 1);
    private static final Fingerprint SECOND = new Fingerprint(10, 20, 2);
    private static final Fingerprint STRAY = new Fingerprint(12, 15, 3);

    @Test
    void twoReplicasOutvoteTheThirdOnlyWhereItDiffers() {
        BatchVote vote =
                BatchVote.of(Map.of(1, List.of(FIRST, STRAY), 2, List.of(FIRST, SECOND), 3, List.of(FIRST, SECOND)), 3);

        assertThat(vote).isEqualTo(new BatchVote(Map.of(1, List.of(STRAY)), List.of()));
    }

    @Test
    void oneReplicaOutvotesNobody() {
        BatchVote vote = BatchVote.of(Map.of(1, List.of(STRAY), 2, List.of(SECOND)), 2);

        assertThat(vote).isEqualTo(new BatchVote(Map.of(), List.of(SECOND, STRAY)));
    }

    @Test
    void aBatchThatOthersHaveCompactedIsNoContradiction() {
        BatchVote vote = BatchVote.of(Map.of(1, List.of(FIRST, SECOND), 2, List.of(SECOND), 3, List.of(SECOND)), 3);

        assertThat(vote).isEqualTo(new BatchVote(Map.of(), List.of()));
    }

    @Test
    void skippedOffsetsContradictARecordButNotEachOther() {
        var skipped = new Fingerprint(0, 10, Fingerprint.SKIPPED);
        var halves = List.of(new Fingerprint(0, 4, Fingerprint.SKIPPED), new Fingerprint(4, 10, Fingerprint.SKIPPED));

        BatchVote onlyCopy = BatchVote.of(Map.of(1, List.of(skipped), 2, List.of(skipped), 3, List.of(FIRST)), 3);
        assertThat(onlyCopy.outvoted()).isEmpty();
        assertThat(onlyCopy.disputed()).containsExactlyInAnyOrder(FIRST, skipped);
        assertThat(BatchVote.of(Map.of(1, List.of(skipped), 2, List.of(FIRST), 3, List.of(FIRST)), 3))
                .isEqualTo(new BatchVote(Map.of(1, List.of(skipped)), List.of()));
        assertThat(BatchVote.of(Map.of(1, List.of(skipped), 2, halves), 2))
                .isEqualTo(new BatchVote(Map.of(), List.of()));
    }

    @Test
    void aSkippedRangeHasAFingerprint() {
        try (PartitionLog log = new TestLogs(new SimulatedDisk(), Path.of("/data")).open(LogSettings.defaults())) {
            var _ = log.appendAsFollower(MemoryRecords.readableRecords(GapBatch.of(0, 10, 0)), 0);
            var _ = log.appendAsFollower(MemoryRecords.readableRecords(GapBatch.of(10, 20, 0)), 0);

            assertThat(Fingerprint.of(GapBatch.of(0, 10, 0), 0, log.view()))
                    .contains(new Fingerprint(0, 10, Fingerprint.SKIPPED));
        }
    }
}
