package io.chronik.log.sync;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.log.Batches;
import io.chronik.log.PartitionLog;
import io.chronik.log.PartitionLog.Origin;
import io.chronik.log.SimulatedDisk;
import io.chronik.log.TestLogs;
import io.chronik.log.config.LogSettings;
import io.chronik.log.config.LogStoreOptions;
import io.chronik.log.disk.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// The formats of the commit journal. `-Dtest.scale=N` fuzzes N times as long.
class JournalFormatTest {
    private static final Path DATA = Path.of("/data");
    private static final Path JOURNAL = DATA.resolve(CommitJournal.FILE);
    private static final int SCALE = Integer.getInteger("test.scale", 1);

    /// A record as earlier releases wrote it, without its padding: "hello" at position 3 of the test's first segment.
    private static final String OF_PAGES =
            "6368726f6e4a72320000000000000009000000000000000500001000000000011d2e5c080000000000000005"
                    + "00000000000000070000000000000007000000030000000000000000000000030000000568656c6c6f";

    /// The same record in the format of sectors, for the journal's second sector.
    private static final String OF_SECTORS =
            "6368726f6e4a7233000000000000000900000000000000050000020000000001e5ed88170000000000000005"
                    + "00000000000000070000000000000007000000030000000000000000000000030000000568656c6c6f";

    /// Its successor in the third sector, begun while it was unfinished: "!" at position 8.
    private static final String OVERLAPPED =
            "6368726f6e4a7234000000000000000900000000000000060000020000000001584a63e7000000000000000500000001"
                    + "00000000000000070000000000000007000000030000000000000000000000080000000121";

    private final SimulatedDisk disk = new SimulatedDisk();
    private final TestLogs logs =
            new TestLogs(disk, DATA).with(LogStoreOptions.defaults().withJournalHalfBytes(32 << 10));
    private final PartitionLog log = logs.open(LogSettings.defaults());

    @BeforeEach
    void withADurableSegment() throws IOException {
        log.appendAsLeader(Batches.of(1000, "first"), 1, Origin.CLIENT, 1000);
        TestLogs.sync(log);
        assertThat(logs.journal().isReady()).isTrue();
    }

    private void journal(String value) throws IOException {
        log.appendAsLeader(Batches.of(1000, value), 1, Origin.CLIENT, 1000);
        SyncTask task = log.syncTask();
        assertThat(logs.journal().sync(List.of(task))).isEmpty();
        log.onSynced(task);
    }

    private List<JournalRecord> records() throws IOException {
        return JournalReplay.scan(disk, JOURNAL, (_, _) -> {});
    }

    private void replay() throws IOException {
        var _ = JournalReplay.run(disk, JOURNAL, DATA.resolve("partitions"), true);
    }

    @Test
    void aRecordOfAnEarlierReleaseIsReplayed() throws IOException {
        disk.replace(JOURNAL, Arrays.copyOf(HexFormat.of().parseHex(OF_PAGES), 2 * Disk.PAGE_BYTES));
        disk.replace(logs.segment(0), new byte[3]);

        replay();

        assertThat(disk.content(logs.segment(0))).containsExactly(0, 0, 0, 'h', 'e', 'l', 'l', 'o');
    }

    private void replaySectors(String... sectors) throws IOException {
        ByteBuffer content = ByteBuffer.allocate(2 * Disk.PAGE_BYTES);
        for (int i = 0; i < sectors.length; i++)
            content.put(i * Disk.SECTOR_BYTES, HexFormat.of().parseHex(sectors[i]));
        disk.replace(JOURNAL, content.array());
        disk.replace(logs.segment(0), new byte[3]);
        replay();
    }

    @Test
    void aStoredRecordOfSectorsIsReplayed() throws IOException {
        replaySectors("", OF_SECTORS);

        assertThat(disk.content(logs.segment(0))).containsExactly(0, 0, 0, 'h', 'e', 'l', 'l', 'o');
    }

    @Test
    void aStoredOverlappedRecordIsReplayedAfterItsPredecessor() throws IOException {
        replaySectors("", OF_SECTORS, OVERLAPPED);

        assertThat(disk.content(logs.segment(0))).containsExactly(0, 0, 0, 'h', 'e', 'l', 'l', 'o', '!');
    }

    @Test
    void aStoredOverlappedRecordWithoutItsPredecessorIsATornTail() throws IOException {
        replaySectors("", "", OVERLAPPED);

        assertThat(records()).extracting(JournalRecord::unfinished).containsExactly(1);
        assertThat(disk.content(logs.segment(0))).containsExactly(0, 0, 0);
        assertThat(disk.exists(logs.directory().resolve(JournalGap.FILE))).isFalse();
    }

    @Test
    void onlyWhatEarlierReleasesCanReplayIsWrittenUntilSectorsAreAllowed() throws IOException {
        for (int i = 0; i < 20; i++) journal("value");
        logs.journal().close();

        ByteBuffer content = ByteBuffer.wrap(disk.content(JOURNAL));
        for (int at = 0; at < content.limit(); at += Disk.PAGE_BYTES) {
            assertThat(content.getLong(at)).isEqualTo(HexFormat.fromHexDigitsToLong(OF_PAGES, 0, 16));
        }
        assertThat(records()).extracting(JournalRecord::sizeBytes).containsOnly(Disk.PAGE_BYTES);
    }

    @Test
    void recordsOfBothFormatsAreReplayedTogether() throws IOException {
        // Given
        journal("page");
        logs.journal().useSectors();
        journal("sector");
        journal("another");
        assertThat(records()).extracting(JournalRecord::sizeBytes).endsWith(4096, 512, 512);

        // When
        disk.kill();
        disk.replace(logs.segment(0), disk.durable(logs.segment(0)));

        // Then
        assertThat(TestLogs.readAll(logs.open(LogSettings.defaults()).view(), 0))
                .containsExactly("0=first", "1=page", "2=sector", "3=another");
    }

    @Test
    void aCopyOfARecordAtAnotherPositionIsNoRecord() throws IOException {
        logs.journal().useSectors();
        journal("value");
        List<JournalRecord> before = records();
        byte[] content = disk.content(JOURNAL);

        System.arraycopy(content, Disk.PAGE_BYTES, content, 3 * Disk.PAGE_BYTES, Disk.SECTOR_BYTES);
        disk.replace(JOURNAL, content);

        assertThat(records()).isEqualTo(before).hasSize(2);
    }

    @Test
    void corruptionNeverYieldsARecordThatWasNotWritten() throws IOException {
        // Given
        journal("page");
        logs.journal().useSectors();
        for (int i = 0; i < 8; i++) journal("x".repeat(150 * i));
        List<JournalRecord> written = records();
        int usedBytes = written.stream().mapToInt(JournalRecord::sizeBytes).sum();
        byte[] intact = disk.content(JOURNAL);
        Random random = new Random(1);

        for (int round = 0; round < 300 * SCALE; round++) {
            // When: mostly in headers, and sometimes the file is cut short too.
            byte[] content = Arrays.copyOf(intact, round % 10 == 0 ? 1 + random.nextInt(usedBytes) : usedBytes);
            int at = random.nextInt(content.length);
            if (round % 4 > 0) at = at / Disk.SECTOR_BYTES * Disk.SECTOR_BYTES + random.nextInt(80);
            content[at] ^= (byte) (1 + random.nextInt(255));
            disk.replace(JOURNAL, content);

            // Then
            assertThat(records()).as("round %d", round).isSubsetOf(written).hasSizeLessThan(written.size());
        }
    }

    @Test
    void aToolSeesWhatOnlyTheJournalHas() throws IOException {
        // Given
        for (String value : List.of("second", "third")) journal(value);
        byte[] all = disk.content(logs.segment(0));
        byte[] inFile = Arrays.copyOf(disk.durable(logs.segment(0)), all.length);

        // When
        JournaledBytes journaled = JournaledBytes.read(disk, JOURNAL, logs.directory(), 0);

        // Then
        assertThat(journaled.end()).isEqualTo(all.length);
        for (int from = 0; from < all.length - 40; from++) {
            ByteBuffer part = ByteBuffer.wrap(Arrays.copyOfRange(inFile, from, from + 40));
            journaled.copyOver(part, from);
            assertThat(part).isEqualTo(ByteBuffer.wrap(all, from, 40));
        }
        assertThat(JournaledBytes.read(disk, JOURNAL, logs.directory(), 1).end())
                .isZero();
        logs.journal().close();
        assertThat(JournaledBytes.read(disk, JOURNAL, logs.directory(), 0).end())
                .isZero();
    }
}
