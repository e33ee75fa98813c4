package io.chronik.partitions.repair;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.log.Batches;
import io.chronik.log.PartitionLog;
import io.chronik.log.SimulatedDisk;
import io.chronik.log.TestLogs;
import io.chronik.log.batch.BatchHeader;
import io.chronik.log.checkpoint.LogStart;
import io.chronik.log.config.LogSettings;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReplicaMatchTest {
    /// The log has offsets 0, 1 and 2 in the leader epochs 1, 2 and 4, and has lost offset 1.
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "the epoch that this log knows,   false, 2,  2, 0, 0, -1, true",
        "a diverged replica,              false, 3,  3, 0, 0, -1, false",
        "the same epoch after the range,  true,  2,  4, 0, 0, -1, true",
        "only the epoch before the range, true,  1,  1, 0, 0, -1, false",
        "committed on both,               true,  2, -1, 2, 2, -1, true",
        "committed only there,            true,  3, -1, 1, 2, -1, false",
        "committed only here,             true,  3, -1, 2, 1, -1, false",
        "before an unclean election,      true,  3, -1, 2, 2,  4, false",
        "this log is from before one,     false, 5,  5, 3, 3,  5, false",
        "both are from after one,         true,  2, -1, 3, 3,  2, true"
    })
    void takesOnlyWhatIsProven(
            String name,
            boolean unseen,
            int epoch,
            int proofEpoch,
            long ownCommitted,
            long peerCommitted,
            int uncleanEpoch,
            boolean taken)
            throws IOException {
        // Given
        SimulatedDisk disk = new SimulatedDisk();
        TestLogs logs = new TestLogs(disk, Path.of("/data"));
        PartitionLog log = logs.open(LogSettings.defaults());
        for (int own : new int[] {1, 2, 4}) log.appendAsLeader(Batches.of(1, "v"), own, PartitionLog.Origin.CLIENT, 1);
        TestLogs.sync(log);
        disk.corrupt(logs.segment(0), 100, 1);
        if (unseen) log = logs.open(LogSettings.defaults());
        ByteBuffer batch = Batches.of(1, "v").buffer();
        BatchHeader.assign(batch, 1, epoch);
        var codec = RangeRequest.EXTENSION.responses();
        RangeCopy copy = codec.read(codec.write(
                new RangeCopy(LogStart.confirmed(0), peerCommitted, 1, proofEpoch, false, Optional.empty(), batch)));

        // When
        ByteBuffer proven = new ReplicaMatch(log.view(), 2, ownCommitted, uncleanEpoch).proven(copy);

        // Then
        assertThat(proven.hasRemaining()).isEqualTo(taken);
    }
}
