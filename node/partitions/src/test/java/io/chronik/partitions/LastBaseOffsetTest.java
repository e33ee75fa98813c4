package io.chronik.partitions;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.log.Batches;
import io.chronik.log.PartitionLog;
import io.chronik.log.TestLogs;
import io.chronik.log.TestSettings;
import io.chronik.log.batch.BatchHeader;
import io.chronik.log.checkpoint.CompactionLevel;
import io.chronik.log.checkpoint.LogHistory;
import io.chronik.log.config.LogSettings;
import io.chronik.log.disk.FileDisk;
import io.chronik.log.epoch.LeaderEpochHistory;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.ImageDelta;
import io.chronik.metadata.PartitionImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The only replica of a compacted topic has crashed, and its second and last batch has the base offset 65.
class LastBaseOffsetTest {
    private static final LogSettings COMPACTED = TestSettings.compacted(1 << 20);

    @TempDir
    Path dataDir;

    @Test
    void aFlippedOffsetIsCorrectedForGood() throws IOException {
        write(CompactionLevel.NONE, false);

        for (int start = 0; start < 2; start++)
            assertThat(recordsAfterAStart(PartitionImage.NEVER)).containsExactly("0=a", "1=b");
    }

    @Test
    void aGapThatWasConfirmedStays() throws IOException {
        write(CompactionLevel.NONE, true);

        assertThat(recordsAfterAStart(PartitionImage.NEVER)).containsExactly("0=a", "65=b");
    }

    @Test
    void aGapThatWasCopiedFromACompactedLogStays() throws IOException {
        write(new CompactionLevel(0, 66), false);

        assertThat(recordsAfterAStart(PartitionImage.NEVER)).containsExactly("0=a", "65=b");
    }

    @Test
    void aGapFromBeforeAnUncleanElectionStays() throws IOException {
        write(CompactionLevel.NONE, false);

        assertThat(recordsAfterAStart(2)).containsExactly("0=a", "65=b");
    }

    private void write(CompactionLevel source, boolean confirms) throws IOException {
        Files.createDirectories(dataDir.resolve("partitions"));
        TestLogs logs = new TestLogs(new FileDisk(), dataDir);
        PartitionLog log = logs.open(COMPACTED);
        for (String value : List.of("a", "b")) {
            MemoryRecords batch = Batches.of(1_000, value);
            BatchHeader.assign(batch.buffer(), value.equals("a") ? 0 : 65, 1);
            log.appendAsFollower(batch, new LogHistory(LeaderEpochHistory.EMPTY, source, Optional.empty()), 2_000);
        }
        if (confirms) log.confirmEnd();
        log.close(); // Without `closed-logs`, this looks like a crash.
    }

    private List<String> recordsAfterAStart(int uncleanEpoch) throws IOException {
        Queue<Throwable> failures = new ConcurrentLinkedQueue<>();
        var state = new PartitionImage(List.of(1), List.of(), List.of(), List.of(1), 1, 2, 2, uncleanEpoch);
        ClusterImage image = ClusterImage.EMPTY.apply(new Command.CreateTopic(
                "orders", TestLogs.ID.topicId(), List.of(state, state, state, state), new TreeMap<>()));
        try (RealReplicas node = new RealReplicas(1, dataDir, COMPACTED, failures)) {
            node.registry.onImage(ImageDelta.whole(ClusterImage.EMPTY, image));
            node.registry.settled().join();
            assertThat(failures).isEmpty();
            return TestLogs.readAll(
                    node.registry.find(TestLogs.ID).orElseThrow().view().log(), 0);
        }
    }
}
