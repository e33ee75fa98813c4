package io.chronik.tiers.read;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.log.Batches;
import io.chronik.log.read.LogSlice;
import io.chronik.log.read.LogView;
import io.chronik.log.read.ReadResult;
import io.chronik.log.segment.AbortedTransaction;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// A tiered log answers as a log that has kept everything. `-Dtest.scale=N` runs more seeds.
class TieredLogTwinTest {
    static LongStream seeds() {
        return LongStream.range(0, 30 * Long.getLong("test.scale", 1));
    }

    @Test
    void someSeedsPass() throws IOException {
        for (long seed = 0; seed < 4; seed++) everyReadAndLookupHasTheAnswerOfAnUntieredTwin(seed);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    @Tag("slow")
    void everyReadAndLookupHasTheAnswerOfAnUntieredTwin(long seed) throws IOException {
        Random random = new Random(seed);
        long cacheBytes = random.nextBoolean() ? 1 : random.nextInt(30_000);
        ReadBench bench = new ReadBench(new ReadSettings(
                cacheBytes,
                random.nextInt(4_000),
                2_000,
                8_000,
                1 + random.nextInt(8),
                500,
                200,
                () -> Long.MAX_VALUE));
        TwinLogs logs = new TwinLogs(bench, 0, 1_024 + random.nextInt(2_000), 100 + random.nextInt(1_000));
        for (int step = 0; step < 400; step++) {
            change(logs, random, step);
            if (step % 4 == 0) compare(bench, logs, random, step);
        }

        // A slice that was not closed, or a download that was not accounted for, would stay.
        bench.round(0);
        bench.round(0);
        bench.time.advance(10_000);
        assertThat(bench.reads.stats().usedBytes()).isZero();
        assertThat(bench.reads.stats().hits()).isPositive();
    }

    private static void change(TwinLogs logs, Random random, int step) {
        int kind = random.nextInt(100);
        long localStart = logs.local.view().startOffset();
        if (kind < 25)
            logs.append(random.nextInt(5) == 0 ? Compression.gzip().build() : Compression.NONE, records(random, step));
        else if (kind < 55) logs.appendInTransaction(random.nextInt(3), records(random, step));
        else if (kind < 73) logs.endTransaction(random.nextInt(3), random.nextBoolean(), timestamp(random, step));
        else if (kind < 77) logs.beginEpoch();
        else if (kind < 92) logs.upload(200 + random.nextInt(4_000));
        else if (kind < 99)
            logs.dropLocalBefore(
                    Math.max(localStart, logs.remote.endOffset() - random.nextLong(2) * random.nextInt(30)));
        else logs.moveStartTo(Math.min(logs.remote.endOffset(), logs.remote.startOffset() + random.nextInt(40)));
    }

    private static SimpleRecord[] records(Random random, int step) {
        SimpleRecord[] records = new SimpleRecord[1 + random.nextInt(4)];
        Arrays.setAll(records, _ -> Batches.record(timestamp(random, step), "k", "v".repeat(random.nextInt(60))));
        return records;
    }

    /// Mostly rising, with many equal ones and a few far ahead.
    private static long timestamp(Random random, int step) {
        return step / 4L + random.nextInt(random.nextInt(40) == 0 ? 100 : 10);
    }

    private static void compare(ReadBench bench, TwinLogs logs, Random random, int step) throws IOException {
        LogView twin = logs.twin.view();
        LogView tiered = logs.tiered();
        // Local retention overtakes a view that is in use.
        if (random.nextInt(4) == 0) logs.dropLocalBefore(logs.remote.endOffset());
        long offset = random.nextLong(Math.max(0, twin.startOffset() - 2), twin.endOffset() + 3);
        long limit = random.nextBoolean() ? logs.stableOffset() : random.nextLong(twin.endOffset() + 2);
        long timestampMs = timestamp(random, random.nextInt(step + 20));

        assertThat(tiered.startOffset()).isEqualTo(twin.startOffset());
        compareRead(bench, twin, tiered, offset, limit, random);
        assertThat(bench.answer(() -> tiered.firstAtOrAfter(timestampMs, limit)))
                .as("first at %d below %d", timestampMs, limit)
                .isEqualTo(twin.firstAtOrAfter(timestampMs, limit));
        long stable = logs.stableOffset();
        assertThat(bench.answer(() -> tiered.maxTimestamp(stable))).isEqualTo(twin.maxTimestamp(stable));
        assertThat(bench.answer(() -> tiered.epochAt(offset)))
                .as("epoch at %d", offset)
                .isEqualTo(twin.epochAt(offset));
        for (int each = -1; each <= twin.lastEpoch() + 1; each++) {
            int epoch = each;
            assertThat(bench.answer(() -> tiered.endOf(epoch)))
                    .as("end of %d", epoch)
                    .isEqualTo(twin.endOf(epoch));
        }
    }

    private static void compareRead(
            ReadBench bench, LogView twin, LogView tiered, long offset, long limit, Random random) throws IOException {
        int maxBytes = random.nextInt(random.nextBoolean() ? 300 : 5_000);
        boolean atLeastOne = random.nextBoolean();
        ReadResult expected = twin.tryRead(offset, limit, maxBytes, atLeastOne);
        if (!(expected instanceof LogSlice expectedSlice)) {
            assertThat(tiered.tryRead(offset, limit, maxBytes, atLeastOne)).isEqualTo(expected);
            return;
        }
        ByteBuffer all = ReadBench.bytesOf(expectedSlice);
        try (LogSlice slice = bench.answer(() -> tiered.read(offset, limit, maxBytes, atLeastOne))) {
            ByteBuffer batches = slice.copy();
            assertThat(batches.hasRemaining()).isEqualTo(all.hasRemaining());
            if (!batches.hasRemaining()) return;
            assertThat(slice.baseOffset()).isEqualTo(expectedSlice.baseOffset());
            assertThat(batches).isEqualTo(all.slice(0, batches.remaining()));
            int from = random.nextInt(slice.sizeBytes());
            int sizeBytes = random.nextInt(slice.sizeBytes() - from + 1);
            assertThat(ReadBench.bytesOf(slice.part(from, sizeBytes, 0))).isEqualTo(all.slice(from, sizeBytes));

            long end = ReadBench.endOf(batches);
            List<AbortedTransaction> aborted = bench.answer(() -> tiered.aborted(slice, offset, limit));
            assertThat(aborted.stream().filter(one -> one.firstOffset() < end))
                    .as("aborted in [%d, %d)", offset, end)
                    .containsExactlyElementsOf(twin.aborted(offset, end));
        }
    }
}
