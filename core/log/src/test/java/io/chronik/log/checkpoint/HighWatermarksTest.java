package io.chronik.log.checkpoint;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.log.Batches;
import io.chronik.log.FileLogStore;
import io.chronik.log.PartitionLog;
import io.chronik.log.PartitionLog.Origin;
import io.chronik.log.TestLogs;
import io.chronik.log.config.LogSettings;
import io.chronik.log.config.LogStoreOptions;
import io.chronik.log.disk.FileDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HighWatermarksTest {
    @TempDir
    Path dataDir;

    private FileLogStore open() {
        return FileLogStore.open(new FileDisk(), dataDir, LogStoreOptions.defaults(), cause -> {
            throw new AssertionError(cause);
        });
    }

    private static PartitionLog log(FileLogStore store) {
        return store.openOrCreate(TestLogs.ID, LogSettings.defaults(), 1000);
    }

    private static void append(PartitionLog log, int records) {
        for (int i = 0; i < records; i++) {
            var _ = log.appendAsLeader(Batches.of(1000, "value"), 1, Origin.CLIENT, 1000);
        }
    }

    private static void stop(FileLogStore store, PartitionLog log) {
        log.close();
        store.close();
    }

    @Test
    void tellsTheNextStartWhatWasNoted() {
        // Given
        FileLogStore store = open();
        PartitionLog log = log(store);
        append(log, 10);
        store.noteHighWatermark(TestLogs.ID, 7);

        // When
        stop(store, log);

        // Then
        FileLogStore next = open();
        PartitionLog reopened = log(next);
        assertThat(next.highWatermark(reopened)).isEqualTo(7);
        stop(next, reopened);
    }

    @Test
    void isNeverOutsideTheLog() {
        // Given
        FileLogStore store = open();
        PartitionLog log = log(store);
        append(log, 10);

        // When
        store.noteHighWatermark(TestLogs.ID, 12);
        long beyond = store.highWatermark(log);
        log.advanceStartOffset(5);
        store.noteHighWatermark(TestLogs.ID, 2);
        long below = store.highWatermark(log);

        // Then
        assertThat(beyond).isEqualTo(10);
        assertThat(below).isEqualTo(5);
        stop(store, log);
    }

    @Test
    void tellThatTheRecordsOfALogAreGone() throws IOException {
        // Given
        FileLogStore store = open();
        PartitionLog log = log(store);
        append(log, 10);
        store.noteHighWatermark(TestLogs.ID, 10);
        stop(store, log);
        Path directory = dataDir.resolve("partitions").resolve(TestLogs.ID.topicId() + "-" + TestLogs.ID.partition());
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file : files.toList()) Files.delete(file);
        }
        Files.delete(directory);
        Files.delete(dataDir.resolve(ClosedLogs.FILE));

        // When
        FileLogStore next = open();
        boolean there = next.exists(TestLogs.ID);
        PartitionLog reopened = log(next);

        // Then
        assertThat(there).isFalse();
        assertThat(reopened.view().endOffset()).isZero();
        assertThat(next.writtenHighWatermark(TestLogs.ID)).isEqualTo(10);
        reopened.close();
        next.quarantine().add(TestLogs.ID.topicId(), TestLogs.ID.partition(), false, 1000);
        assertThat(next.writtenHighWatermark(TestLogs.ID)).isZero();
        next.close();
    }

    @Test
    void whatAClosedLogWasIsForgottenWithItsLostDirectory() throws IOException {
        // Given
        FileLogStore store = open();
        PartitionLog log = log(store);
        append(log, 10);
        log.close();
        Path directory = dataDir.resolve("partitions").resolve(TestLogs.ID.topicId() + "-" + TestLogs.ID.partition());
        Files.move(directory, dataDir.resolve("elsewhere"));

        // When
        store.quarantine().add(TestLogs.ID.topicId(), TestLogs.ID.partition(), false, 1000);
        PartitionLog anew = log(store);

        // Then
        assertThat(anew.view().damaged()).isFalse();
        assertThat(anew.view().endOffset()).isZero();
        stop(store, anew);
    }

    @Test
    void droppedPartitionsLeaveTheFileTogetherBeforeOneOfThemReturns() throws IOException {
        // Given
        FileLogStore store = open();
        Uuid topicId = TestLogs.ID.topicId();
        for (int i = 0; i < 10; i++) store.noteHighWatermark(new TopicIdPartition(topicId, i, "orders"), 10);
        store.writeHighWatermarks();

        // When
        store.dropHighWatermark(TestLogs.ID);
        store.closed().retainHighWatermarks(stored -> stored.partition() < 5);
        HighWatermarks before = HighWatermarks.open(new FileDisk(), dataDir);
        PartitionLog log = log(store);
        HighWatermarks after = HighWatermarks.open(new FileDisk(), dataDir);
        stop(store, log);

        // Then
        assertThat(List.of(3, 4, 5)).map(i -> before.of(topicId, i)).containsOnly(10L);
        assertThat(List.of(3, 4, 5)).map(i -> after.of(topicId, i)).containsExactly(0L, 10L, 0L);
    }

    @Test
    void aLogThatComesBackEmptyDoesNotInheritTheOldOnes() {
        // Given
        FileLogStore store = open();
        PartitionLog old = log(store);
        append(old, 10);
        store.noteHighWatermark(TestLogs.ID, 10);
        store.writeHighWatermarks();
        old.delete();
        store.forgetHighWatermark(TestLogs.ID);

        // When
        PartitionLog log = log(store);
        append(log, 5);
        stop(store, log);

        // Then
        FileLogStore next = open();
        PartitionLog reopened = log(next);
        assertThat(next.highWatermark(reopened)).isZero();
        stop(next, reopened);
    }

    @Test
    void whatIsGoneForGoodIsNotWrittenDownAtOnce() throws IOException {
        // Given
        FileLogStore store = open();
        PartitionLog log = log(store);
        append(log, 10);
        store.noteHighWatermark(TestLogs.ID, 10);
        store.writeHighWatermarks();
        Path file = dataDir.resolve(HighWatermarks.FILE);
        String written = Files.readString(file);

        // When
        store.dropHighWatermark(TestLogs.ID);

        // Then
        assertThat(store.writtenHighWatermark(TestLogs.ID)).isZero();
        assertThat(Files.readString(file)).isEqualTo(written);
        store.writeHighWatermarks();
        assertThat(Files.readString(file)).isNotEqualTo(written);
        stop(store, log);
    }
}
