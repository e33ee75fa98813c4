package io.chronik.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.chronik.log.PartitionLog.Origin;
import io.chronik.log.config.LogSettings;
import io.chronik.log.config.LogStoreOptions;
import io.chronik.log.disk.Disk;
import io.chronik.log.disk.FileDisk;
import io.chronik.log.disk.LogFailure;
import io.chronik.log.file.StoredPartition;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileLogStoreTest {
    @TempDir
    Path dataDir;

    private final ConcurrentLinkedQueue<Throwable> failures = new ConcurrentLinkedQueue<>();

    private FileLogStore open() {
        return open(new FileDisk());
    }

    private FileLogStore open(Disk disk) {
        return open(disk, LogStoreOptions.defaults());
    }

    private FileLogStore open(Disk disk, LogStoreOptions options) {
        return FileLogStore.open(disk, dataDir, options, failures::add);
    }

    @Test
    void makesAppendsDurableThroughTheSyncer() {
        // Given
        FileLogStore store = open();
        PartitionLog log = store.openOrCreate(TestLogs.ID, LogSettings.defaults(), 1000);
        log.appendAsLeader(Batches.of(1000, "a"), 1, Origin.CLIENT, 1000);

        // When
        store.syncer().requestSync(new LogOwner(log));

        // Then
        await().until(() -> log.view().durableEndOffset() == 1);
        assertThat(store.stored()).containsExactly(new StoredPartition(TestLogs.ID.topicId(), 3));
        log.close();
        store.close();
        assertThat(failures).isEmpty();
    }

    @Test
    void aLinkWithoutATargetIsQuarantinedRenamedAndDeleted() throws IOException {
        Uuid topicId = TestLogs.ID.topicId();
        Uuid restoredId = new Uuid(7, 7);
        try (FileLogStore store = open()) {
            for (int partition = 0; partition < 3; partition++)
                Files.createSymbolicLink(
                        dataDir.resolve("partitions/" + topicId + "-" + partition), dataDir.resolve("unmounted"));

            store.quarantine().add(topicId, 0, false, 1000);
            store.closed().delete(topicId, 1);
            store.closed().rename(topicId, restoredId, List.of(2));

            assertThat(store.stored()).containsExactly(new StoredPartition(restoredId, 2));
        }
    }

    @Test
    void aCleanStartWithManyPartitionsExaminesTheirDevicesBeforeAnyCommit() throws IOException {
        // Given
        try (var _ = open()) {
            for (int partition = 0; partition < 1_000; partition++)
                Files.createDirectory(dataDir.resolve("partitions/" + TestLogs.ID.topicId() + "-" + partition));
        }
        Disk real = new FileDisk();
        Set<String> calls = ConcurrentHashMap.newKeySet();
        Disk watched = (Disk) Proxy.newProxyInstance(
                Disk.class.getClassLoader(), new Class<?>[] {Disk.class}, (_, method, arguments) -> {
                    calls.add(method.getName());
                    try {
                        return method.invoke(real, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });

        // When
        try (var _ = open(watched, LogStoreOptions.defaults())) {
            // Then
            await().until(() -> calls.contains("fileSystemSync"));
        }
    }

    @Test
    void closesTheFilesOfIdleLogsByItself() {
        // Given
        LogStoreOptions soon = TestLogs.options(LogStoreOptions.defaults().checkpointBytes(), 1);
        FileLogStore store = open(new FileDisk(), soon);
        PartitionLog log = store.openOrCreate(TestLogs.ID, LogSettings.defaults(), 1000);

        // When
        log.appendAsLeader(Batches.of(1000, "a"), 1, Origin.CLIENT, 1000);
        store.syncer().requestSync(new LogOwner(log));

        // Then
        await().until(() -> log.view().durableEndOffset() == 1 && store.openFileCount() == 0);
        log.close();
        store.close();
    }

    @Test
    void stopsCleanlyAfterAGroupCommitOfSeveralLogs() {
        // Given
        FileLogStore store = open();
        List<PartitionLog> logs = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            logs.add(store.openOrCreate(id(i), LogSettings.defaults(), 1000));
            logs.getLast().appendAsLeader(Batches.of(1000, "a"), 1, Origin.CLIENT, 1000);
        }
        logs.forEach(log -> store.syncer().requestSync(new LogOwner(log)));
        await().until(() -> logs.stream().allMatch(log -> log.view().durableEndOffset() == 1));

        // When: the node closes both.
        logs.forEach(PartitionLog::close);
        store.syncer().close();
        store.close();

        // Then
        assertThat(dataDir.resolve("clean-shutdown")).exists();
    }

    @Test
    void opensWhatAKilledProcessLeftWithoutASyncForEachLog() {
        // Given
        SimulatedDisk disk = new SimulatedDisk();
        for (int i = 0; i < 20; i++) write(disk, i);
        disk.kill();
        List<SimulatedDisk.Operation> syncs = new ArrayList<>();
        disk.faults((operation, path) -> {
            if (operation.name().startsWith("SYNC_FILE") || path.toString().contains("partitions"))
                syncs.add(operation);
        });

        // When
        FileLogStore store = openOnOneThread(disk);
        List<PartitionLog> logs = new ArrayList<>();
        for (int i = 0; i < 20; i++) logs.add(store.openOrCreate(id(i), LogSettings.defaults(), 1000));

        // Then
        assertThat(syncs).containsOnlyOnce(SimulatedDisk.Operation.SYNC_FILE_SYSTEM);
        assertThat(syncs)
                .doesNotContain(SimulatedDisk.Operation.SYNC, SimulatedDisk.Operation.SYNC_DIRECTORY)
                .doesNotContain(SimulatedDisk.Operation.CREATE);
        assertThat(logs)
                .allSatisfy(log -> assertThat(log.view().durableEndOffset()).isEqualTo(1));
        disk.powerCut(new Random(5));
        FileLogStore afterPowerCut = openOnOneThread(disk);
        assertThat(afterPowerCut
                        .openOrCreate(id(7), LogSettings.defaults(), 1000)
                        .view()
                        .endOffset())
                .isEqualTo(1);
    }

    private FileLogStore openOnOneThread(SimulatedDisk disk) {
        return FileLogStore.open(disk, dataDir, LogStoreOptions.defaults(), failures::add, new OneThread(), () -> 1);
    }

    private void write(SimulatedDisk disk, int partition) {
        TestLogs logs = new TestLogs(disk, dataDir);
        disk.createDirectories(dataDir.resolve("partitions"));
        try {
            LogOpener.open(id(partition), logs.services(), LogSettings.defaults(), 0, 1000, log -> {})
                    .appendAsLeader(Batches.of(1000, "a"), 1, Origin.CLIENT, 1000);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static TopicIdPartition id(int partition) {
        return new TopicIdPartition(new Uuid(7, 7), new TopicPartition("orders", partition));
    }

    @Test
    void remembersACleanStopOnceAndItsIdentityForEver() {
        // Given
        Path marker = dataDir.resolve("clean-shutdown");
        FileLogStore first = open();
        first.close();
        boolean cleanAfterFirst = Files.exists(marker);

        // When
        FileLogStore second = open();
        boolean cleanWhileRunning = Files.exists(marker);
        PartitionLog left = second.openOrCreate(TestLogs.ID, LogSettings.defaults(), 1000);
        second.close();
        boolean cleanWithAnOpenLog = Files.exists(marker);
        FileLogStore third = open();

        // Then
        assertThat(cleanAfterFirst).isTrue();
        assertThat(cleanWhileRunning).isFalse();
        assertThat(cleanWithAnOpenLog).isFalse();
        assertThat(third.directoryId()).isEqualTo(first.directoryId());
        assertThat(left.id()).isEqualTo(TestLogs.ID);
        third.close();
    }

    @Test
    void rejectsADirectoryInUse() {
        // Given
        FileLogStore store = open();

        // Then
        assertThatThrownBy(this::open).isInstanceOf(LogFailure.class).hasMessageContaining("another process");
        store.close();
    }

    @Test
    void theStateOfACleanShutdownDoesNotOutliveAQuarantinedLog() {
        try (FileLogStore store = open()) {
            PartitionLog log = store.openOrCreate(TestLogs.ID, LogSettings.defaults(), 1000);
            log.appendAsLeader(Batches.of(1000, "a"), 1, Origin.CLIENT, 1000);
            log.close();
        }
        assertThat(dataDir.resolve("closed-logs")).exists();

        try (FileLogStore store = open()) {
            store.quarantine().add(TestLogs.ID.topicId(), TestLogs.ID.partition(), false, 1000);

            assertThat(dataDir.resolve("closed-logs")).doesNotExist();
        }
    }

    @Test
    void movesUnknownPartitionsAsideAndDeletesThemADayLater() throws IOException {
        // Given
        FileLogStore store = open();
        PartitionLog log = store.openOrCreate(TestLogs.ID, LogSettings.defaults(), 1000);
        log.appendAsLeader(Batches.of(1000, "a"), 1, Origin.CLIENT, 1000);
        log.close();
        Path quarantine = dataDir.resolve("quarantine");

        // When
        store.quarantine().add(TestLogs.ID.topicId(), TestLogs.ID.partition(), false, 1000);
        Files.createFile(quarantine.resolve(".keep"));
        Files.createDirectory(quarantine.resolve("lost+found"));

        // Then
        assertThat(store.stored()).isEmpty();
        Quarantine.Entry entry = store.quarantine().entries().getFirst();
        assertThat(store.quarantine().entries()).containsExactly(entry);
        assertThat(store.quarantine().isExpired(entry, 5000)).isFalse();
        assertThat(store.quarantine().isExpired(entry, 1000 + 25L * 60 * 60 * 1000))
                .isTrue();
        store.quarantine().delete(entry);
        store.close();
        assertThat(quarantine.toFile().list()).containsExactlyInAnyOrder(".keep", "lost+found");
    }

    @Test
    void deletesAPartition() {
        // Given
        FileLogStore store = open();
        PartitionLog log = store.openOrCreate(TestLogs.ID, LogSettings.defaults(), 1000);
        log.appendAsLeader(Batches.of(1000, "a"), 1, Origin.CLIENT, 1000);

        // When
        log.delete();
        store.close();

        // Then
        assertThat(dataDir.resolve("partitions")).isEmptyDirectory();
    }

    @Test
    void opensTenThousandPartitionsThatWereNeverWrittenToAtOnce() {
        // Given
        FileLogStore store = open();

        // When
        List<PartitionLog> logs = java.util.stream.IntStream.range(0, 10_000)
                .mapToObj(i -> new TopicIdPartition(new Uuid(1, 1), new TopicPartition("many", i)))
                .map(id -> store.openOrCreate(id, LogSettings.defaults(), 1000))
                .toList();

        // Then
        assertThat(logs).hasSize(10_000);
        assertThat(Files.exists(dataDir.resolve("partitions"))).isTrue();
        assertThat(dataDir.resolve("partitions")).isEmptyDirectory();
        logs.forEach(PartitionLog::close);
        store.close();
    }
}
