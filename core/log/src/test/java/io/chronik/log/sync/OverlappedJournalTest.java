package io.chronik.log.sync;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.chronik.log.Batches;
import io.chronik.log.PartitionLog;
import io.chronik.log.PartitionLog.Origin;
import io.chronik.log.SimulatedDisk;
import io.chronik.log.TestLogs;
import io.chronik.log.config.LogSettings;
import io.chronik.log.config.LogStoreOptions;
import io.chronik.log.disk.Disk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Journal writes that are in progress together, and reach the disk in any order.
class OverlappedJournalTest {
    private static final Path DATA = Path.of("/data");
    private static final Path JOURNAL = DATA.resolve(CommitJournal.FILE);

    private final SimulatedDisk disk = new SimulatedDisk();
    private final TestLogs logs =
            new TestLogs(disk, DATA).with(LogStoreOptions.defaults().withJournalHalfBytes(32 << 10));
    private final PartitionLog log = logs.open(LogSettings.defaults());
    private final List<String> appended = new ArrayList<>();

    private record Commit(SyncTask task, SyncStrategy.Write write) {}

    @BeforeEach
    void withADurableSegment() throws IOException {
        append("first");
        TestLogs.sync(log);
        logs.journal().useSectors();
        assertThat(logs.journal().isReady()).isTrue();
    }

    private void append(String value) {
        appended.add(log.view().endOffset() + "=" + value);
        var _ = log.appendAsLeader(Batches.of(1000, value), 1, Origin.CLIENT, 1000);
    }

    private Commit begin(String value) throws IOException {
        append(value);
        SyncTask task = log.syncTask();
        return new Commit(task, logs.journal().begin(List.of(task)).orElseThrow());
    }

    private PartitionLog afterLosingThePageCache() {
        disk.kill();
        disk.replace(logs.segment(0), disk.durable(logs.segment(0)));
        return logs.open(LogSettings.defaults());
    }

    private List<JournalRecord> records() throws IOException {
        return JournalReplay.scan(disk, JOURNAL, (_, _) -> {});
    }

    @Test
    void aWriteThatHasOvertakenALostOneIsATornTail() throws IOException {
        begin("durable").write.run();
        var _ = begin("lost");
        begin("overtaking").write.run();

        PartitionLog reopened = afterLosingThePageCache();

        assertThat(reopened.view().damage()).isEmpty();
        assertThat(TestLogs.readAll(reopened.view(), 0)).containsExactly("0=first", "1=durable");
    }

    @Test
    void aRecordThatWasDurableBeforeTheNewestBeganIsStillDamage() throws IOException {
        // Given
        begin("rotten").write.run();
        Commit before = begin("intact");
        begin("newest").write.run();
        before.write.run();

        // When
        disk.corrupt(JOURNAL, Disk.SECTOR_BYTES + 100, 1);
        PartitionLog reopened = afterLosingThePageCache();

        // Then
        assertThat(reopened.view().damage()).isNotEmpty();
        assertThat(reopened.view().endOffset()).isEqualTo(4);
    }

    @Test
    void bytesOfAWriteInProgressAreNotWrittenAgain() throws IOException {
        Commit first = begin("x".repeat(2_000));
        begin("small").write.run();
        first.write.run();

        assertThat(records().getLast().sizeBytes()).isEqualTo(Disk.SECTOR_BYTES);
        assertThat(TestLogs.readAll(afterLosingThePageCache().view(), 0)).isEqualTo(appended);
    }

    @Test
    void aTruncationWaitsForTheWritesInProgressAndLetsNoneBegin() throws Exception {
        // Given
        disk.share();
        Commit old = begin("old");
        append("waiting");
        SyncTask waiting = log.syncTask();

        // When
        Thread lane = Thread.ofPlatform().start(() -> log.truncateTo(1));
        await().until(() -> lane.getState() == Thread.State.WAITING || !lane.isAlive());

        // Then
        assertThat(lane.isAlive()).isTrue();
        assertThat(logs.journal().begin(List.of(waiting))).isEmpty();
        old.write.run();
        lane.join();
        assertThat(TestLogs.readAll(afterLosingThePageCache().view(), 0)).containsExactly("0=first");
    }

    /// In their order, as the syncer does.
    private void acknowledge(List<Commit> unacknowledged, List<Commit> unwritten) {
        while (!unacknowledged.isEmpty() && !unwritten.contains(unacknowledged.getFirst())) {
            unacknowledged.getFirst().task.onJournaled();
            log.onSynced(unacknowledged.removeFirst().task);
        }
    }

    static IntStream seeds() {
        return IntStream.range(0, 200 * Integer.getInteger("test.scale", 1));
    }

    /// Long enough for the halves to be reused.
    @ParameterizedTest
    @MethodSource("seeds")
    @Tag("slow")
    void aPowerCutLosesNothingAcknowledgedAndLeavesNoDamage(int seed) throws IOException {
        // Given
        Random random = new Random(seed);
        List<Commit> unacknowledged = new ArrayList<>();
        List<Commit> unwritten = new ArrayList<>();
        for (int step = random.nextInt(400); step > 0; step--) {
            if (!unwritten.isEmpty() && random.nextInt(5) < 2)
                unwritten.remove(random.nextInt(unwritten.size())).write.run();
            else {
                append("v".repeat(random.nextInt(1_500)));
                SyncTask task = log.syncTask();
                SyncStrategy.Write write = logs.journal().begin(List.of(task)).orElse(null);
                if (write == null) {
                    while (!unwritten.isEmpty()) unwritten.removeLast().write.run();
                    acknowledge(unacknowledged, unwritten);
                    for (SyncTask other : logs.journal().sync(List.of(task))) other.sync();
                }
                unacknowledged.add(new Commit(task, write == null ? () -> {} : write));
                if (write != null) unwritten.add(unacknowledged.getLast());
            }
            acknowledge(unacknowledged, unwritten);
        }
        int acknowledgedCount = (int) log.view().durableEndOffset();

        // When
        disk.powerCut(random);
        PartitionLog reopened = logs.open(LogSettings.defaults());

        // Then
        assertThat(reopened.view().damage()).isEmpty();
        List<String> found = TestLogs.readAll(reopened.view(), 0);
        assertThat(found).hasSizeGreaterThanOrEqualTo(acknowledgedCount).isEqualTo(appended.subList(0, found.size()));
    }
}
