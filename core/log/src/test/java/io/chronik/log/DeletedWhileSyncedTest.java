package io.chronik.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.log.PartitionLog.Origin;
import io.chronik.log.config.LogSettings;
import io.chronik.log.disk.FileDisk;
import io.chronik.log.sync.SyncTask;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A topic goes while a group commit has its first records in hand.
class DeletedWhileSyncedTest {
    @TempDir
    Path directory;

    private TestLogs logs;
    private PartitionLog log;

    @BeforeEach
    void setUp() {
        logs = new TestLogs(new FileDisk(), directory);
        log = logs.open(LogSettings.defaults());
        log.appendAsLeader(Batches.of(1_000, "a"), 0, Origin.CLIENT, 1_000);
    }

    @Test
    void aSyncOfItsFilesFailsNobody() throws IOException {
        // Given
        SyncTask task = log.syncTask();

        // When
        log.delete();
        task.sync();

        // Then
        assertThat(logs.failure).hasNullValue();
    }

    @Test
    void aSyncOfTheFileSystemFailsNobody() throws IOException {
        // Given
        SyncTask task = log.syncTask();

        // When
        log.delete();
        task.beforeFileSystemSync();
        task.afterFileSystemSync();

        // Then
        assertThat(logs.failure).hasNullValue();
    }

    /// As a replica that goes offline, or was moved to another node.
    @Test
    void aSyncOfALogThatWasClosedAndSetAsideFailsNobody() throws IOException {
        // Given
        SyncTask task = log.syncTask();

        // When
        log.close();
        Files.move(logs.directory(), directory.resolve("aside"));
        task.sync();

        // Then
        assertThat(logs.failure).hasNullValue();
    }
}
