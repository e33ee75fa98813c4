package io.chronik.partitions;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.log.Batches;
import io.chronik.log.PartitionLog;
import io.chronik.log.SimulatedDisk;
import io.chronik.log.SimulatedLogs;
import io.chronik.log.TestLogs;
import io.chronik.log.config.LogSettings;
import io.chronik.log.config.LogStoreOptions;
import io.chronik.log.file.PartitionDirectory;
import io.chronik.log.read.LogView;
import io.chronik.log.space.DiskSpace;
import io.chronik.metadata.PartitionImage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// The old files have segments at the offsets 0, 10 and 20, and the new copy has the offsets below 15.
class QuarantinedReplicasTest {
    private static final int SELF = 1;
    private static final long DISK_BYTES = 3_200_000;
    private static final Path DATA = Path.of("/data");

    private final SimulatedDisk disk = new SimulatedDisk();
    private final Path old = DATA.resolve("quarantine/1-" + TestLogs.ID.topicId() + "-" + TestLogs.ID.partition());
    private final DiskSpace space = new DiskSpace(this::usage);
    private PartitionImage state = new PartitionImage(List.of(SELF, 2), List.of(2), 2, 1, 1);
    private long freeBytes = DISK_BYTES / 5;
    private long nowMs;

    @BeforeEach
    void quarantineAndCopy() throws IOException {
        SimulatedLogs logs = SimulatedLogs.open(disk, DATA, LogStoreOptions.defaults(), new AtOnce(), () -> 1);
        var _ = write(logs, 30);
        logs.quarantine().add(TestLogs.ID.topicId(), TestLogs.ID.partition(), true, 1);
        LogView copy = write(logs, 15);
        new QuarantinedReplicas(SELF, logs.quarantine(), _ -> Optional.of(state), _ -> Optional.of(copy))
                .registerIn(space);
    }

    private static LogView write(SimulatedLogs logs, int count) {
        PartitionLog log = logs.openOrCreate(TestLogs.ID, LogSettings.defaults(), 1_000);
        for (int i = 0; i < count; i++) {
            if (i % 10 == 0) log.roll();
            log.appendAsLeader(Batches.of(1_000, "value"), 0, PartitionLog.Origin.CLIENT, 1_000);
        }
        log.close();
        return log.view();
    }

    private DiskSpace.Usage usage() {
        return new DiskSpace.Usage(freeBytes, DISK_BYTES);
    }

    private static final class AtOnce implements SimulatedLogs.Background {
        @Override
        public void execute(Runnable task) {
            task.run();
        }

        @Override
        public void after(long delayMs, Runnable task) {}
    }

    @Test
    void oldFilesGoAsTheNewCopyPassesThem() {
        assertThat(leftAfterChecks()).containsExactly(10L, 20L);

        state = new PartitionImage(List.of(SELF, 2), List.of(SELF, 2), 2, 1, 2);

        assertThat(leftAfterChecks()).isEmpty();
    }

    @Test
    void nothingGoesFromADiskWithRoom() {
        freeBytes = DISK_BYTES / 3;

        assertThat(leftAfterChecks()).containsExactly(0L, 10L, 20L);
    }

    @Test
    void filesWithOtherRecordsGoOnlyWhenTheCopyWouldStop() throws IOException {
        disk.delete(old.resolve("replaceable"));
        assertThat(leftAfterChecks()).containsExactly(0L, 10L, 20L);

        freeBytes = DISK_BYTES / 20;

        assertThat(leftAfterChecks()).isEmpty();
    }

    @Test
    void theFilesOfAPartitionWithoutALeaderStay() {
        state = new PartitionImage(List.of(SELF, 2), List.of(2), -1, 2, 2);
        freeBytes = 0;

        assertThat(leftAfterChecks()).containsExactly(0L, 10L, 20L);
    }

    private List<Long> leftAfterChecks() {
        for (int i = 0; i < 10; i++) nowMs += space.relief().check(nowMs);
        return LongStream.of(0, 10, 20)
                .filter(baseOffset -> disk.exists(segment(baseOffset)))
                .boxed()
                .toList();
    }

    private Path segment(long baseOffset) {
        return PartitionDirectory.segment(old, baseOffset, PartitionDirectory.LOG_SUFFIX);
    }
}
