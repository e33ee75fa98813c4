package io.chronik.tiers.read;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.host.config.NodeSettings;
import io.chronik.log.Batches;
import io.chronik.log.epoch.EpochEnd;
import io.chronik.log.read.LogSlice;
import io.chronik.log.read.LogView;
import io.chronik.log.read.NotLoaded;
import io.chronik.log.read.ReadResult;
import io.chronik.log.segment.AbortedTransaction;
import io.chronik.log.segment.LogDamaged;
import io.chronik.metadata.config.KafkaConfigCatalog;
import io.chronik.objectstore.StoreFailure;
import io.chronik.tiers.format.RemoteSegment;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RemoteReadsTest {
    private static final int BLOCK_BYTES = 1_000;

    private final AtomicLong maxBytesPerSecond = new AtomicLong(Long.MAX_VALUE);

    private ReadBench bench(long cacheBytes) {
        return new ReadBench(
                new ReadSettings(cacheBytes, 1 << 20, 8_000, 32_000, 64, 5_000, 2_000, maxBytesPerSecond::get));
    }

    /// A log of `blocks` blocks with two records each, all of them in the store only.
    private static TwinLogs cold(ReadBench bench, int partition, int blocks, int objectBytes) {
        return new TwinLogs(bench, partition, 1 << 16, BLOCK_BYTES)
                .append(2 * blocks, 429)
                .offload(objectBytes);
    }

    private static LogSlice read(ReadBench bench, TwinLogs logs, long offset) {
        return bench.answer(() -> logs.tiered().read(offset, Long.MAX_VALUE, BLOCK_BYTES, true));
    }

    private static byte[] readAll(ReadBench bench, TwinLogs logs) {
        return bench.readAll(logs::tiered, 0, BLOCK_BYTES);
    }

    private static byte[] allOfTwin(ReadBench bench, TwinLogs logs) {
        return bench.readAll(logs.twin::view, 0, 1 << 20);
    }

    @Test
    void aSequentialReaderDownloadsEveryByteOnceInLargeRequests() {
        ReadBench bench = bench(200_000);
        TwinLogs logs = cold(bench, 0, 512, 128_000);

        byte[] read = readAll(bench, logs);

        assertThat(read).isEqualTo(allOfTwin(bench, logs));
        assertThat(bench.reads.stats().downloadedBytes())
                .isEqualTo(logs.manifest.segments().stream()
                        .mapToLong(RemoteSegment::objectBytes)
                        .sum());
        assertThat(bench.store.calls()).hasSizeLessThan(512 / 8 + 25);
        assertThat(bench.time.nowMs() / 50).as("round trips").isLessThan(512 / 32 + 12);
    }

    @Test
    void readAheadSpansSmallSegments() {
        ReadBench bench = bench(200_000);
        TwinLogs logs = cold(bench, 0, 200, BLOCK_BYTES);

        byte[] read = readAll(bench, logs);

        assertThat(read).isEqualTo(allOfTwin(bench, logs));
        assertThat(bench.time.nowMs() / 50).as("round trips").isLessThan(30);
    }

    @Test
    void aReadOfAFewRecordsDownloadsOneBlock() {
        ReadBench bench = bench(200_000);
        TwinLogs logs = cold(bench, 0, 64, 128_000);

        bench.answer(() -> logs.tiered().read(20, Long.MAX_VALUE, 1, true)).close();
        bench.round(50);

        assertThat(bench.store.calls()).as("manifest, index and block").hasSize(3);
    }

    @Test
    void aHundredPartitionsTakeTurnsInASmallCacheWithoutWastingDownloads() {
        ReadBench bench = bench(12_000);
        List<TwinLogs> all = IntStream.range(0, 100)
                .mapToObj(i -> cold(bench, i, 8, 128_000))
                .toList();
        long[] positions = new long[all.size()];
        long readBytes = 0;

        for (int round = 0; round < 40; round++) {
            for (int i = 0; i < positions.length; i++) {
                if (!(all.get(i).tiered().tryRead(positions[i], 16, BLOCK_BYTES, true) instanceof LogSlice slice))
                    continue;
                readBytes += slice.sizeBytes();
                positions[i] = ReadBench.endOf(ReadBench.bytesOf(slice));
            }
            bench.round(2_000);
            assertThat(bench.reads.stats().usedBytes()).isLessThan(12_000 + 100 * 1_200);
        }

        assertThat(Arrays.stream(positions).min().orElseThrow()).isGreaterThanOrEqualTo(6);
        long indexBytes = 100L * all.getFirst().manifest.segments().getFirst().indexBytes();
        assertThat(bench.reads.stats().downloadedBytes()).isLessThanOrEqualTo(readBytes + indexBytes + 12_000);
    }

    @Test
    void aBlockWaitsForItsReaderAndThenYieldsToAnother() {
        ReadBench bench = bench(1);
        TwinLogs logs = cold(bench, 0, 8, 128_000);
        read(bench, logs, 0).close();
        var abandoned = (ReadResult.Pending) logs.tiered().tryRead(4, 16, 1, true);
        bench.round(0);
        long loadedMs = bench.time.nowMs();

        read(bench, logs, 8).close();

        assertThat(abandoned.ready()).isDone();
        assertThat(bench.time.nowMs() - loadedMs).isBetween(5_000L, 5_500L);
    }

    @Test
    void anOpenSliceCountsAgainstTheCache() {
        ReadBench bench = bench(1);
        TwinLogs logs = cold(bench, 0, 8, 128_000);
        LogSlice unsent = read(bench, logs, 0);
        var waiting = (ReadResult.Pending) logs.tiered().tryRead(8, 16, 1, true);

        bench.round(20_000);
        assertThat(waiting.ready()).isNotDone();
        unsent.close();
        bench.round(0);

        assertThat(waiting.ready()).isDone();
    }

    @Test
    void responsesThatNobodyReadsYieldTheirBlocksAndAreSentLater() {
        ReadBench bench = bench(5_000);
        TwinLogs logs = cold(bench, 0, 40, 128_000);
        byte[] expected = allOfTwin(bench, logs);
        List<LogSlice> unsent = IntStream.range(0, 40)
                .mapToObj(block -> read(bench, logs, 2L * block).forSlowPeer())
                .toList();

        assertThat(readAll(bench, logs)).isEqualTo(expected);

        assertThat(bench.reads.stats().usedBytes()).isLessThan(5_000 + 5_000);
        ByteBuffer sent = ByteBuffer.allocate(expected.length);
        for (LogSlice slice : unsent) send(bench, slice, sent);
        assertThat(sent.array()).isEqualTo(expected);
        bench.round(120_000);
        assertThat(bench.reads.stats().usedBytes()).isZero();
    }

    @Test
    void aResponseOfSeveralBlocksIsSentAfterTheCacheHasForgottenItsSegment() {
        ReadBench bench = bench(200_000);
        TwinLogs logs = cold(bench, 0, 4, 128_000);
        byte[] expected = readAll(bench, logs);
        LogSlice unsent = logs.tiered().read(0, 8, 1 << 20, true).forSlowPeer();
        bench.round(120_000);
        assertThat(bench.reads.stats().usedBytes()).isZero();
        ByteBuffer sent = ByteBuffer.allocate(expected.length);

        send(bench, unsent, sent);

        assertThat(sent.array()).isEqualTo(expected);
    }

    @Test
    void aResponseThatIsBeingReadKeepsItsBlock() throws IOException {
        ReadBench bench = bench(1);
        TwinLogs logs = cold(bench, 0, 8, 128_000);
        try (LogSlice unsent = read(bench, logs, 0).forSlowPeer()) {
            var waiting = (ReadResult.Pending) logs.tiered().tryRead(8, 16, 1, true);

            for (int at = 0; at < 20; at++) {
                bench.round(900);
                unsent.copyTo(at, ByteBuffer.allocate(1));
            }

            assertThat(waiting.ready()).isNotDone();
        }
    }

    @Test
    void damageIsListedWithItsEndUntilItsRecordsAreDeleted() {
        ReadBench bench = bench(200_000);
        TwinLogs logs = cold(bench, 0, 4, BLOCK_BYTES);
        RemoteSegment lost = logs.manifest.segments().get(1);
        bench.store.objects().remove(lost.key());
        assertThatThrownBy(() -> read(bench, logs, lost.baseOffset())).isInstanceOf(LogDamaged.class);

        bench.reads.onLogStarts(_ -> lost.endOffset() - 1);
        var whileNeeded = bench.reads.problems();
        bench.reads.onLogStarts(_ -> lost.endOffset());

        assertThat(whileNeeded)
                .singleElement()
                .matches(problem -> problem.message().endsWith("before offset " + lost.endOffset() + "]"));
        assertThat(bench.reads.problems()).isEmpty();
    }

    /// Copies `slice` as a connection does, and closes it.
    private static void send(ReadBench bench, LogSlice slice, ByteBuffer target) {
        int start = target.position();
        try (slice) {
            var _ = bench.answer(() -> {
                try {
                    slice.copyTo(target.position() - start, target);
                    return target;
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });
        }
    }

    @Test
    void downloadsKeepToTheirRate() {
        maxBytesPerSecond.set(10_000);
        ReadBench bench = bench(200_000);
        TwinLogs logs = cold(bench, 0, 200, 128_000);

        var _ = readAll(bench, logs);

        assertThat(bench.time.nowMs()).isBetween(19_000L, 23_000L);
    }

    @ParameterizedTest
    @ValueSource(strings = {"no segment", "no manifest", "block", "index", "manifest", "truncated"})
    void aMissingOrCorruptObjectIsDamageUntilItIsRepaired(String fault) {
        ReadBench bench = bench(200_000);
        TwinLogs logs = cold(bench, 0, 4, 128_000);
        String key = fault.endsWith("manifest")
                ? logs.remote.manifest().orElseThrow().key()
                : logs.manifest.segments().getFirst().key();
        byte[] intact = requireNonNull(bench.store.objects().remove(key));
        byte[] changed = Arrays.copyOf(intact, intact.length - (fault.equals("truncated") ? 1 : 0));
        // The checksum of a batch does not cover its offset.
        if (!fault.equals("truncated")) changed[fault.equals("block") ? 7 : changed.length - 9] ^= 1;
        if (!fault.startsWith("no ")) bench.store.objects().put(key, changed);

        assertThatThrownBy(() -> read(bench, logs, 0))
                .isInstanceOf(LogDamaged.class)
                .hasMessageContaining(key);
        assertThat(bench.reads.problems()).singleElement().satisfies(problem -> {
            assertThat(problem.key()).isEqualTo(key);
            assertThat(problem.damaged()).isTrue();
        });
        bench.store.objects().put(key, intact);
        bench.round(2_000);

        assertThat(readAll(bench, logs)).isEqualTo(allOfTwin(bench, logs));
        assertThat(bench.reads.problems()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void oneCorruptDownloadOnlyDelaysItsReader(boolean ofManifest) {
        ReadBench bench = bench(200_000);
        TwinLogs logs = cold(bench, 0, 4, 128_000);
        String key = ofManifest
                ? logs.remote.manifest().orElseThrow().key()
                : logs.manifest.segments().getFirst().key();
        byte[] intact = requireNonNull(bench.store.objects().get(key));
        byte[] changed = intact.clone();
        changed[ofManifest ? changed.length - 9 : 7] ^= 1;
        bench.store.objects().put(key, changed);

        for (int i = 0; i < 10; i++) {
            assertThat(logs.tiered().tryRead(0, 16, 1, true)).isInstanceOf(ReadResult.Pending.class);
            bench.round(100);
        }
        assertThat(bench.reads.problems()).hasSize(1);
        bench.store.objects().put(key, intact);

        assertThat(readAll(bench, logs)).isEqualTo(allOfTwin(bench, logs));
        assertThat(bench.reads.problems()).isEmpty();
    }

    @Test
    void readersWaitOutAnOutageWithoutFloodingTheStore() {
        ReadBench bench = bench(200_000);
        TwinLogs logs = cold(bench, 0, 8, 128_000);
        bench.answer(() -> logs.tiered().read(0, 16, 1, true)).close();
        bench.store.fail(StoreFailure.Kind.UNREACHABLE);

        for (int i = 0; i < 100; i++) {
            assertThat(logs.tiered().tryRead(8, 16, 1, true)).isInstanceOf(ReadResult.Pending.class);
            bench.round(100);
        }

        assertThat(bench.store.calls()).hasSizeLessThan(10);
        assertThat(bench.reads.problems()).singleElement().matches(problem -> !problem.damaged());
        bench.store.heal();
        assertThat(readAll(bench, logs)).isEqualTo(allOfTwin(bench, logs));
    }

    @Test
    void aConsumerOfNewRecordsNeedsNoRequest() {
        ReadBench bench = bench(200_000);
        TwinLogs logs = cold(bench, 0, 4, 128_000);
        logs.beginEpoch();
        LogView log = logs.append(2, 10).tiered();

        assertThat(log.endOf(1)).isEqualTo(new EpochEnd(1, 8));
        assertThat(log.endOf(3)).isEqualTo(new EpochEnd(3, 10));
        assertThat(log.firstAtOrAfter(9, 10).orElseThrow().offset()).isEqualTo(9);
        assertThat(log.maxTimestamp(10).orElseThrow().offset()).isEqualTo(9);
        assertThat(log.aborted(8, 10)).isEmpty();
        log.read(8, 10, 1, true).close();

        bench.round(0);
        assertThat(bench.store.calls()).isEmpty();
    }

    @Test
    void aCacheOfMoreThanHalfTheHeapIsRejected() {
        var settings = new NodeSettings(new KafkaConfigCatalog(), Map.of(NodeReads.CACHE_BYTES, "2000000"));
        List<String> problems = new ArrayList<>();

        NodeReads.check(settings, 4_000_000, problems);
        NodeReads.check(settings, 3_000_000, problems);

        assertThat(problems).singleElement().asString().contains(NodeReads.CACHE_BYTES, "heap of 3000000");
    }

    @Test
    void aGapBetweenSegmentsIsSkipped() {
        ReadBench bench = bench(200_000);
        TwinLogs logs = new TwinLogs(bench, 0, 1 << 16, BLOCK_BYTES).append(8, 429);
        logs.upload(BLOCK_BYTES);
        logs.upload(6, BLOCK_BYTES);
        logs.dropLocalBefore(8);

        try (LogSlice slice = read(bench, logs, 2)) {
            assertThat(slice.baseOffset()).isEqualTo(6);
        }
    }

    @Test
    void aViewWhoseCopyEndsBelowTheLocalLogWaitsAndMissesNoAbort() {
        ReadBench bench = bench(200_000);
        TwinLogs logs = new TwinLogs(bench, 0, 1_024, BLOCK_BYTES);
        logs.appendInTransaction(5, Batches.record(1, "k", "v".repeat(900)));
        logs.append(2, 900).endTransaction(5, true, 1);
        logs.append(2, 900).upload(1);
        logs.dropLocalBefore(1);
        LogView stale = logs.tiered();
        read(bench, logs, 0).close();

        logs.offload(128_000);

        assertThatThrownBy(() -> stale.aborted(0, 1)).isInstanceOf(NotLoaded.class);
        assertThatThrownBy(() -> stale.firstAtOrAfter(2, 6)).isInstanceOf(NotLoaded.class);
        assertThat(stale.tryRead(1, 6, 1, true)).isInstanceOf(ReadResult.Pending.class);
        assertThat(bench.answer(() -> logs.tiered().aborted(0, 1))).containsExactly(new AbortedTransaction(5, 0));
    }

    @Test
    void aReaderAdvancesWhileManifestsChangeFasterThanTheyLoad() {
        ReadBench bench = bench(200_000);
        TwinLogs logs = cold(bench, 0, 4, 128_000);
        ReadResult result = logs.tiered().tryRead(0, 8, 1, true);

        for (int round = 0; round < 3; round++) {
            bench.round(2_000);
            result = logs.append(1, 10).offload(128_000).tiered().tryRead(0, 8, 1, true);
        }

        assertThat(result).isInstanceOf(LogSlice.class);
    }
}
