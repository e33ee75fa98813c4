package io.chronik.log.sync;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.abort;

import io.chronik.log.Batches;
import io.chronik.log.PartitionLog;
import io.chronik.log.PartitionLog.Origin;
import io.chronik.log.SimulatedDisk;
import io.chronik.log.TestLogs;
import io.chronik.log.config.LogSettings;
import io.chronik.log.disk.Disk;
import io.chronik.log.disk.FileDisk;
import io.chronik.log.disk.LogFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AdaptiveSyncTest {
    private static final Path DATA = Path.of("/data");

    private final SimulatedDisk disk = new SimulatedDisk();
    private final Map<SimulatedDisk.Operation, Integer> operations = new EnumMap<>(SimulatedDisk.Operation.class);
    private final TestLogs logs = new TestLogs(disk, DATA);
    private final AdaptiveSync round = new AdaptiveSync(
            disk, DATA, new ParallelSync(1, Thread.ofPlatform().daemon().factory()), new RouteSetting(_ -> {}));

    private List<PartitionLog> written(int count) throws IOException {
        disk.createDirectories(DATA.resolve("partitions"));
        List<PartitionLog> written = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            PartitionLog log = open(i);
            log.appendAsLeader(Batches.of(1000, "a"), 1, Origin.CLIENT, 1000);
            written.add(log);
        }
        return written;
    }

    private PartitionLog open(int partition) throws IOException {
        TopicIdPartition id = new TopicIdPartition(new Uuid(7, 7), new TopicPartition("orders", partition));
        return logs.open(id, LogSettings.defaults());
    }

    private static List<SyncTask> tasksOf(List<PartitionLog> logs) {
        return logs.stream().map(PartitionLog::syncTask).toList();
    }

    private void countOperations() {
        disk.faults((operation, path) -> operations.merge(operation, 1, Integer::sum));
    }

    @Test
    void makesManyLogsDurableWithOneCall() throws IOException {
        // Given
        List<PartitionLog> many = written(20);
        countOperations();

        // When
        List<SyncTask> tasks = tasksOf(many);
        round.sync(tasks);
        disk.faults(SimulatedDisk.Faults.NONE);
        disk.powerCut(new Random(1));

        // Then
        assertThat(operations).containsOnly(Map.entry(SimulatedDisk.Operation.SYNC_FILE_SYSTEM, 1));
        TestLogs reopened = new TestLogs(disk, DATA);
        for (int i = 0; i < 20; i++) {
            TopicIdPartition id = many.get(i).id();
            PartitionLog log = reopened.open(id, LogSettings.defaults());
            assertThat(log.view().endOffset()).isEqualTo(1);
        }
    }

    @Test
    void syncsOneLogByItself() throws IOException {
        // Given
        List<PartitionLog> one = written(1);
        countOperations();

        // When
        round.sync(tasksOf(one));

        // Then
        assertThat(operations).doesNotContainKey(SimulatedDisk.Operation.SYNC_FILE_SYSTEM);
        assertThat(operations).containsKey(SimulatedDisk.Operation.SYNC);
    }

    @Test
    void afterAFailureNoLogOfTheDirectoryAcceptsAppends() throws IOException {
        // Given
        List<PartitionLog> two = written(2);
        disk.faults((operation, path) -> {
            if (operation == SimulatedDisk.Operation.SYNC_FILE_SYSTEM) throw new IOException("Input/output error");
        });

        // When
        assertThatThrownBy(() -> round.sync(tasksOf(two))).isInstanceOf(IOException.class);
        disk.faults(SimulatedDisk.Faults.NONE);

        // Then
        assertThat(two)
                .allSatisfy(log -> assertThatThrownBy(
                                () -> log.appendAsLeader(Batches.of(1000, "b"), 1, Origin.CLIENT, 1000))
                        .isInstanceOf(LogFailure.class));
        assertThatThrownBy(() -> round.sync(tasksOf(two))).isInstanceOf(IOException.class);
    }

    @Test
    void theRealCallWorksOnThisFileSystem(@TempDir Path directory) throws IOException {
        try (Disk.FileSystemSync real = realSync(directory)) {
            real.sync();
        }
    }

    @Test
    void theRealCallReportsFailures(@TempDir Path directory) throws IOException {
        Disk.FileSystemSync real = realSync(directory);
        real.close();
        assertThatThrownBy(real::sync).isInstanceOf(IOException.class).hasMessageContaining("errno 9");
    }

    @Test
    void aDiskExaminesTheEntriesOfADirectoryOnlyOnce(@TempDir Path directory) throws IOException {
        // Given an entry that appears after the first examination, and may be on another file system
        FileDisk first = new FileDisk();
        first.fileSystemSync(directory)
                .orElseGet(() -> abort("needs a syncfs that reports errors"))
                .close();
        Files.createSymbolicLink(directory.resolve("link"), directory.resolve("not-mounted"));

        // When
        Optional<Disk.FileSystemSync> again = first.fileSystemSync(directory);

        // Then
        again.orElseThrow().close();
        FileDisk restarted = new FileDisk();
        assertThat(restarted.fileSystemSync(directory)).isEmpty();
        assertThat(restarted.fileSystemSync(directory)).isEmpty();
    }

    private static Disk.FileSystemSync realSync(Path directory) {
        return new FileDisk().fileSystemSync(directory).orElseGet(() -> abort("needs a syncfs that reports errors"));
    }
}
