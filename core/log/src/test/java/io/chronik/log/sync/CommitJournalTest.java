package io.chronik.log.sync;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.log.AtOnce;
import io.chronik.log.Batches;
import io.chronik.log.PartitionLog;
import io.chronik.log.PartitionLog.Origin;
import io.chronik.log.SimulatedDisk;
import io.chronik.log.TestLogs;
import io.chronik.log.config.LogSettings;
import io.chronik.log.config.LogStoreOptions;
import io.chronik.log.file.PartitionDirectory;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CommitJournalTest {
    private static final Path DATA = Path.of("/data");
    private static final LogSettings SETTINGS = LogSettings.defaults();

    private final SimulatedDisk disk = new SimulatedDisk();
    private final List<Runnable> whenOld = new ArrayList<>();
    private final TestLogs logs = new TestLogs(disk, DATA).with(new AtOnce((_, task) -> whenOld.add(task)));
    private final List<PartitionLog> open = new ArrayList<>();

    @BeforeEach
    void threeLogsWithOneDurableRecordEach() throws IOException {
        disk.createDirectories(DATA.resolve("partitions"));
        logs.with(LogStoreOptions.defaults().withJournalHalfBytes(64 << 10));
        openAll();
        for (PartitionLog log : open) {
            append(log, "first");
            TestLogs.sync(log);
        }
    }

    private void openAll() throws IOException {
        open.clear();
        logs.begin();
        for (int i = 0; i < 3; i++) {
            open.add(logs.open(new TopicIdPartition(new Uuid(1, i), new TopicPartition("orders", i)), SETTINGS));
        }
    }

    private static void append(PartitionLog log, String value) {
        var _ = log.appendAsLeader(Batches.of(1000, value), 1, Origin.CLIENT, 1000);
    }

    /// One group commit, in the journal alone.
    private void journal(PartitionLog... some) throws IOException {
        assertThat(logs.journal().isReady()).isTrue();
        List<SyncTask> tasks = Stream.of(some).map(PartitionLog::syncTask).toList();
        assertThat(logs.journal().sync(tasks)).isEmpty();
        for (int i = 0; i < tasks.size(); i++) some[i].onSynced(tasks.get(i));
    }

    private List<String> valuesAfterPowerCut(int log) throws IOException {
        disk.powerCut(new Random(7));
        openAll();
        return TestLogs.readAll(open.get(log).view(), 0);
    }

    @Test
    void whatWasJournaledIsThereAfterAPowerCutAlthoughNoFileWasSynced() throws IOException {
        // Given
        disk.faults((operation, path) -> {
            boolean ofALog = path.toString().endsWith(PartitionDirectory.LOG_SUFFIX);
            if (operation == SimulatedDisk.Operation.SYNC && ofALog) throw new IOException("not to be synced");
        });
        for (String value : List.of("second", "third")) {
            for (PartitionLog log : open) append(log, value);
            journal(open.toArray(PartitionLog[]::new));
        }
        assertThat(open)
                .allSatisfy(log -> assertThat(log.view().durableEndOffset()).isEqualTo(3));
        disk.faults(SimulatedDisk.Faults.NONE);

        // When
        List<String> values = valuesAfterPowerCut(1);

        // Then
        assertThat(values).containsExactly("0=first", "1=second", "2=third");
    }

    @Test
    void aGroupCommitMayFollowBeforeTheOwnerHasHeardOfTheLast() throws IOException {
        PartitionLog log = open.getFirst();
        assertThat(logs.journal().isReady()).isTrue();

        for (String value : List.of("second", "third")) {
            append(log, value);
            assertThat(logs.journal().sync(List.of(log.syncTask()))).isEmpty();
        }

        assertThat(valuesAfterPowerCut(0)).containsExactly("0=first", "1=second", "2=third");
    }

    @Test
    void aLogWithoutATailIsReadBack() throws IOException {
        String large = "x".repeat(4096);
        for (String value : List.of("before", large, "after")) append(open.getFirst(), value);

        journal(open.getFirst());

        assertThat(valuesAfterPowerCut(0)).containsExactly("0=first", "1=before", "2=" + large, "3=after");
    }

    private void changeHalves() {
        List<Runnable> due = List.copyOf(whenOld);
        whenOld.clear();
        due.forEach(Runnable::run);
    }

    @Test
    void whatWasTruncatedStaysTruncatedAlthoughTheResetIsOverwrittenAndTheGroupCommitBeforeItIsNot()
            throws IOException {
        // Given
        PartitionLog cut = open.getFirst();
        PartitionLog other = open.getLast();
        changeHalves();
        append(other, "second");
        journal(other);
        append(cut, "old");
        append(cut, "older");
        journal(cut);
        changeHalves();

        // When
        cut.truncateTo(1);
        append(cut, "a new one that is longer");
        for (int i = 0; i < 2; i++) {
            append(other, "and more");
            TestLogs.sync(cut);
            journal(other);
            changeHalves();
        }
        append(other, "over the reset");
        journal(other);

        // Then
        assertThat(valuesAfterPowerCut(0)).containsExactly("0=first", "1=a new one that is longer");
    }

    @Test
    void anErasureLeavesNoFileAndLosesNothing() throws IOException {
        // Given
        append(open.getFirst(), "second");
        journal(open.getFirst());
        whenOld.clear();

        // When
        logs.journal().eraseOlderThan(1_000, 5_000);
        changeHalves();

        // Then
        assertThat(disk.exists(DATA.resolve(CommitJournal.FILE))).isFalse();
        append(open.getFirst(), "third");
        journal(open.getFirst());
        assertThat(valuesAfterPowerCut(0)).containsExactly("0=first", "1=second", "2=third");
    }

    @ParameterizedTest
    @CsvSource({"5999, true", "6000, false", "10, false"})
    void aFileIsErasedAgainOnlyIfItMayHaveBytesOfThatAge(long nowMs, boolean stays) throws IOException {
        // Given
        logs.journal().eraseOlderThan(1_000, 5_000);
        changeHalves();
        append(open.getFirst(), "second");
        journal(open.getFirst());

        // When
        logs.journal().eraseOlderThan(1_000, nowMs);
        changeHalves();

        // Then
        assertThat(disk.exists(DATA.resolve(CommitJournal.FILE))).isEqualTo(stays);
    }

    @Test
    void aRottenGroupCommitTakesNoOtherWithIt() throws IOException {
        // Given
        append(open.get(0), "second");
        journal(open.get(0));
        append(open.get(1), "second");
        journal(open.get(1));
        byte[] journal = disk.content(DATA.resolve(CommitJournal.FILE));
        int firstRound = JournalRecord.PAGE_BYTES;
        assertThat(JournalRecord.claimedBytes(ByteBuffer.wrap(journal), firstRound, firstRound))
                .isEqualTo(JournalRecord.PAGE_BYTES);

        // When
        disk.corrupt(DATA.resolve(CommitJournal.FILE), firstRound + 200, 1);

        // Then
        assertThat(valuesAfterPowerCut(1)).containsExactly("0=first", "1=second");
    }

    @Test
    void aSegmentWhoseNameIsNotDurableIsNotForTheJournal() throws IOException {
        // Given
        PartitionLog fresh = logs.open(new TopicIdPartition(new Uuid(1, 9), new TopicPartition("orders", 9)), SETTINGS);
        append(fresh, "first");
        assertThat(logs.journal().isReady()).isTrue();

        // When
        SyncTask task = fresh.syncTask();

        // Then
        assertThat(logs.journal().sync(List.of(task))).containsExactly(task);
    }

    @Test
    void aTaskFromBeforeATruncationIsNotForTheJournal() throws IOException {
        // Given
        PartitionLog log = open.getFirst();
        append(log, "second");
        assertThat(logs.journal().isReady()).isTrue();
        SyncTask task = log.syncTask();

        // When
        log.truncateTo(1);

        // Then
        assertThat(logs.journal().sync(List.of(task))).containsExactly(task);
    }
}
