package io.chronik.log.cleaner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.log.Batches;
import io.chronik.log.PartitionLog;
import io.chronik.log.PartitionLog.Origin;
import io.chronik.log.SimulatedDisk;
import io.chronik.log.TestLogs;
import io.chronik.log.TestSettings;
import io.chronik.log.batch.AppendResult.Appended;
import io.chronik.log.batch.BatchHeader;
import io.chronik.log.batch.BatchRewrite;
import io.chronik.log.batch.EndMarker;
import io.chronik.log.checkpoint.CleanerState;
import io.chronik.log.checkpoint.LogHistory;
import io.chronik.log.cleaner.SegmentCompaction.BatchFilter;
import io.chronik.log.config.LogSettings;
import io.chronik.log.read.LogState;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;

/// A compaction whose filter is wrong for one batch is abandoned, and leaves every file as it was.
class CompactionCheckTest {
    private static final LogSettings SETTINGS = TestSettings.compacted(100_000);
    private static final long NOW_MS = 10_000_000;
    private static final long HOUR_MS = 3_600_000;
    private static final long EXPIRED_MS = NOW_MS + 2 * SETTINGS.compaction().deleteRetentionMs();
    private static final long PRODUCER = 7;
    private static final BatchFilter DROP = _ -> ByteBuffer.allocate(0);

    private final SimulatedDisk disk = new SimulatedDisk();
    private final TestLogs logs = new TestLogs(disk, Path.of("/data"));
    private PartitionLog log = logs.open(SETTINGS);

    private static SimpleRecord put(String key) {
        return Batches.record(1_000, key, "value");
    }

    private static SimpleRecord tombstone(String key) {
        return new SimpleRecord(1_000, key.getBytes(StandardCharsets.UTF_8), null);
    }

    private void append(SimpleRecord... records) {
        append(MemoryRecords.withRecords(Compression.gzip().build(), records));
    }

    private void append(MemoryRecords batch) {
        assertThat(log.appendAsLeader(batch, 1, Origin.CLIENT, NOW_MS)).isInstanceOf(Appended.class);
    }

    /// A record and its marker.
    private void appendTransaction(String key, boolean aborts) {
        var _ = log.admitTransaction(PRODUCER, (short) 0, false, log.view().endOffset());
        append(Batches.transactional(PRODUCER, 0, 0, put(key)));
        var _ = log.appendMarker(new EndMarker(PRODUCER, (short) 0, 0, aborts), 1, 1, NOW_MS);
    }

    private void seal() throws IOException {
        log.roll();
        TestLogs.sync(log);
    }

    private SegmentCompaction prepare(long nowMs) throws IOException {
        seal();
        return (SegmentCompaction) log.compaction()
                .prepare(log.view().endOffset(), Long.MAX_VALUE, nowMs)
                .orElseThrow();
    }

    private void compact(long nowMs) throws IOException {
        Compaction compaction = prepare(nowMs);
        compaction.run();
        log.compaction().complete(compaction);
    }

    /// Apart from indexes, which an output leaves behind until the next start.
    private Map<String, ByteBuffer> files() {
        Map<String, ByteBuffer> files = new HashMap<>();
        for (String name : disk.list(logs.directory())) {
            if (!name.contains("index"))
                files.put(
                        name,
                        ByteBuffer.wrap(
                                disk.content(logs.directory().resolve(name)).clone()));
        }
        return files;
    }

    /// The batch at `offset` is replaced by what `wrong` makes of it.
    private void assertAbandoned(long nowMs, long offset, BatchFilter wrong, String message) throws IOException {
        SegmentCompaction compaction = prepare(nowMs);
        Map<String, ByteBuffer> before = files();
        var view = log.view();

        compaction.runWith(right -> batch -> (BatchHeader.baseOffset(batch, 0) == offset ? wrong : right).apply(batch));

        assertThatThrownBy(() -> log.compaction().complete(compaction))
                .isInstanceOf(CompactionAbandoned.class)
                .hasMessageContaining(message);
        assertThat(files()).isEqualTo(before);
        assertThat(log.view()).isSameAs(view);
        assertThat(log.compaction().violation().orElseThrow()).contains(message);
    }

    private static BatchFilter keeping(long recordBits, long shiftMs) {
        return batch -> {
            long baseTimestamp = BatchHeader.baseTimestamp(batch, 0) + shiftMs;
            ByteBuffer left = BatchRewrite.keeping(BitSet.valueOf(new long[] {recordBits}), batch, baseTimestamp);
            BatchHeader.stamp(left, 0, false, BatchHeader.maxTimestamp(batch, 0));
            return left;
        };
    }

    @Test
    void theLatestValueOfAKeySurvives() throws IOException {
        append(put("a"), put("b"));
        append(put("a"));

        assertAbandoned(NOW_MS, 0, keeping(0b01, 0), "lose the latest value of a key at offset 0");
        assertAbandoned(NOW_MS + HOUR_MS, 0, BatchRewrite::emptied, "lose the latest value of a key at offset 0");
    }

    @Test
    void aKeptRecordKeepsItsTimestamp() throws IOException {
        append(put("a"), put("b"));
        append(put("a"));

        assertAbandoned(NOW_MS, 0, keeping(0b10, 5), "lose the latest value");
    }

    @Test
    void aRewrittenBatchKeepsNoReplacedRecord() throws IOException {
        append(put("a"), put("b"), put("c"));
        append(put("a"), put("b"));

        assertAbandoned(NOW_MS, 0, keeping(0b110, 0), "keep a replaced");
    }

    @Test
    void aBatchKeepsItsOffsetsAndHasAValidChecksum() throws IOException {
        append(put("a"));
        append(put("a"));

        assertAbandoned(NOW_MS, 0, batch -> BatchRewrite.emptied(batch).putLong(0, 5), "change the offsets");
        assertAbandoned(
                NOW_MS + HOUR_MS, 0, batch -> BatchRewrite.emptied(batch).putInt(BatchHeader.CRC_AT, 0), "invalid");
    }

    @Test
    void theLastBatchOfAProducerAndOfASegmentStay() throws IOException {
        append(Batches.idempotent(PRODUCER, 0, 0, "replaced"));
        append(put("k0"));

        assertAbandoned(NOW_MS, 0, DROP, "a recent batch of a producer");
        assertAbandoned(NOW_MS + HOUR_MS, 1, DROP, "the last batch of a segment");
    }

    @Test
    void theFirstBatchOfALeaderEpochStays() throws IOException {
        append(put("a"));
        append(put("a"));

        assertAbandoned(NOW_MS, 0, DROP, "the first batch of a leader epoch");
    }

    @Test
    void aTombstoneStaysUntilItsHorizonAndUntilTheReplicasAgree() throws IOException {
        append(tombstone("a"));
        append(put("b"));
        assertAbandoned(NOW_MS - HOUR_MS, 0, BatchRewrite::emptied, "purge a tombstone too early");
        compact(NOW_MS);
        for (int i = 0; i < 5; i++) append(put("b"));

        log.compaction().setLimit(PurgeLimit.NOTHING);
        assertAbandoned(EXPIRED_MS, 0, BatchRewrite::emptied, "purge a tombstone too early");
    }

    @Test
    void aPurgeIsRecordedInTheLevel() throws IOException {
        append(tombstone("a"));
        append(put("b"));
        compact(NOW_MS);

        assertAbandoned(EXPIRED_MS, 0, BatchRewrite::emptied, "purge up to offset 1, and record only 0");
    }

    @Test
    void aMarkerStaysWhileItsTransactionHasRecordsAndThenUntilItsHorizon() throws IOException {
        appendTransaction("a", false);
        append(put("b"));
        assertAbandoned(NOW_MS, 1, BatchRewrite::emptied, "the marker of kept records");

        append(put("a"));
        assertAbandoned(NOW_MS + HOUR_MS, 1, BatchRewrite::emptied, "purge a marker too early");
    }

    @Test
    void anAbortedRecordIsNeverTheLatestOfItsKey() throws IOException {
        // Given
        appendTransaction("a", true);
        seal();
        LogState view = (LogState) log.view();
        KeyScan keys = new KeyScan(
                new SourceReader(view.files(), view, () -> false),
                view.segments(),
                new KeyLists(view.files()),
                policy(2),
                10);
        keys.newest.add(ByteBuffer.wrap(new byte[] {'a'}), 0, 1);
        keys.newest.put(0);
        var check =
                new CompactionCheck(keys, new TransactionSweep(view), new KeptHeaders(LogHistory.NONE), policy(2), 2);
        check.enter(view.segments().getFirst(), 2);
        ByteBuffer aborted = Batches.transactional(PRODUCER, 0, 0, put("a")).buffer();

        // Then
        assertThatThrownBy(() -> check.check(aborted, BatchRewrite.emptied(aborted)))
                .hasMessageContaining("let an aborted record replace others");
    }

    @Test
    void aBatchWhoseKeysWereNotMappedIsCopiedAsItIs() throws IOException {
        log = logs.with(TestLogs.compacting(1)).open(SETTINGS);
        for (int i = 0; i < KeyScan.MAX_PASSES; i++) append(put("a" + i));
        append(put("b"), put("c"));

        assertAbandoned(NOW_MS, KeyScan.MAX_PASSES, keeping(0b01, 0), "unmapped keys");
    }

    private static CompactionPolicy policy(long limitOffset) {
        return new CompactionPolicy(SETTINGS, limitOffset, 0, PurgeLimit.UNLIMITED, NOW_MS);
    }

    @Test
    void nothingAtOrAboveTheLimitIsCompacted() throws IOException {
        // Given
        append(put("a"), put("a"));
        seal();
        LogState view = (LogState) log.view();
        var compaction = new SegmentCompaction(
                view.files(),
                new KeyLists(view.files()),
                view,
                view.segments(),
                policy(1),
                LogHistory.NONE,
                10,
                CleanerState.NONE);

        // When
        compaction.run();

        // Then
        assertThat(compaction.violation().orElseThrow()).hasMessageContaining("above its limit 1");
        assertThat(compaction.result(CleanerState.NONE)).isEmpty();
    }

    @Test
    void aCompactionIsTriedAgainAfterAnHourAndItsSuccessEndsTheReport() throws IOException {
        // Given
        append(put("a"));
        append(put("b"));
        assertAbandoned(NOW_MS, 0, BatchRewrite::emptied, "lose the latest value");
        assertThat(log.compaction().prepare(2, Long.MAX_VALUE, NOW_MS + HOUR_MS - 1))
                .isEmpty();

        // When
        compact(NOW_MS + HOUR_MS);

        // Then
        assertThat(log.compaction().violation()).isEmpty();
        assertThat(log.view().cleanEndOffset()).isEqualTo(2);
    }
}
