package io.chronik.links.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.log.Batches;
import io.chronik.log.TestSettings;
import io.chronik.log.batch.BatchHeader;
import io.chronik.log.config.LogSettings;
import io.chronik.log.read.LogView;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Random;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// What a mirror's log holds after a link has copied into it.
class MirroredBatchesTest {
    private final ScriptedSource source = new ScriptedSource();
    private final OneMirror one = new OneMirror(source, LogSettings.defaults());

    @Test
    void batchesKeepOffsetsTimestampsAndCompressionWhateverTheTopicSays() throws IOException {
        // Given
        LogSettings strict = TestSettings.logAppendTime("zstd");
        OneMirror mirror =
                new OneMirror(source, strict.withMessage(strict.message().withMaxBytes(10)));
        source.write("a", "b");
        source.writeAs(5, "c");

        // When
        mirror.run();

        // Then
        assertThat(mirror.uncommitted()).containsExactly("0=a", "1=b", "2=c");
        RecordBatch first = mirror.batches().getFirst();
        assertThat(first.compressionType()).isEqualTo(CompressionType.GZIP);
        assertThat(first.checksum())
                .isEqualTo(SourceBatches.parse(source.batchAt(0)).checksum());
        assertThat(mirror.batches())
                .extracting(RecordBatch::partitionLeaderEpoch)
                .containsOnly(0);
        assertThat(mirror.batches().getLast().producerId()).isEqualTo(8_000_000_000_000_000_005L);
        assertThat(mirror.mirror.progress().lastTimestampMs()).isEqualTo(1_002);
    }

    @Test
    void responsesThatEndInsideABatchLoseNothing() throws IOException {
        for (String value : "a b c d".split(" ", -1)) source.writeAs(1, value);
        source.maxBytes = 100;

        one.run();

        assertThat(one.uncommitted()).containsExactly("0=a", "1=b", "2=c", "3=d");
    }

    @Test
    void gapsOfAnySizeSurviveRecoveryInATopicThatIsNotCompacted() throws IOException {
        // Given
        source.write("a");
        source.endOffset = 5;
        source.write("b");
        source.endOffset = 300_000_000_000L;
        source.write("c", "d");
        one.run();

        // When
        one.restartWithoutIndexes();

        // Then
        assertThat(one.log().damaged()).isFalse();
        assertThat(one.uncommitted()).containsExactly("0=a", "5=b", "300000000000=c", "300000000001=d");
        assertThat(one.committedFrom(3)).containsExactly("5=b", "300000000000=c", "300000000001=d");
        assertThat(one.log().firstAtOrAfter(1_002, Long.MAX_VALUE).map(LogView.TimestampAndOffset::offset))
                .contains(300_000_000_000L);
    }

    @Test
    void emptyResponsesAreReportedAndOnlyALaterBatchShowsAGap() throws IOException {
        // Given
        OneMirror compacted = new OneMirror(source, TestSettings.compacted(1 << 20));
        source.write("a");
        source.endOffset = 40;

        // When
        compacted.run();
        compacted.perform(new MirrorStep.Wait(10_000));
        compacted.run();

        // Then
        assertThat(compacted.log().endOffset()).isEqualTo(1);
        assertThat(compacted.mirror.problem().orElseThrow()).contains("no records from offset 1");
        source.write("b");
        compacted.run();
        assertThat(compacted.uncommitted()).containsExactly("0=a", "40=b");
        assertThat(compacted.mirror.problem()).isEmpty();
    }

    @Test
    void aLogStartInsideABatchIsCopiedAfterResponsesWithoutRoom() throws IOException {
        source.write("a", "b", "c");
        source.startOffset = 2;
        source.throttled = true;
        one.run();

        source.throttled = false;
        one.run();

        assertThat(one.uncommitted()).containsExactly("2=c");
    }

    @Test
    void aMirrorThatWasFilledUpToALogStartInsideABatchContinues() throws IOException {
        source.write("a", "b", "c");
        source.startOffset = 2;
        var _ = one.partition.mirror().append(ByteBuffer.allocate(0), 2, 0);

        one.run();

        assertThat(one.uncommitted()).containsExactly("2=c");
    }

    @Test
    void aThrottledSourceIsNotMistakenForAGap() throws IOException {
        // Given
        OneMirror compacted = new OneMirror(source, TestSettings.compacted(1 << 20));
        source.write("a", "b");
        source.throttled = true;
        compacted.run();

        // When
        source.throttled = false;
        compacted.run();

        // Then
        assertThat(compacted.uncommitted()).containsExactly("0=a", "1=b");
    }

    @Test
    void anEmptyPartitionStartsWhereItsSourceDoes() {
        // Given
        source.startOffset = 1_000_000;
        source.endOffset = 1_000_000;

        // When
        one.run();
        one.restartWithoutIndexes();

        // Then
        assertThat(one.log().startOffset()).isEqualTo(1_000_000);
        assertThat(one.log().endOffset()).isEqualTo(1_000_000);
    }

    @Test
    void aSourceMayStartInsideABatchAtAVeryLargeOffset() throws IOException {
        source.endOffset = 400_000_000_000L;
        source.write("a", "b");
        source.startOffset = 400_000_000_001L;

        one.run();

        assertThat(one.uncommitted()).containsExactly("400000000001=b");
    }

    @Test
    void aMirrorLosesOnlyWhatItsSourceHasDeleted() throws IOException {
        // Given records that are far older than retention.ms
        OneMirror mirror = new OneMirror(source, TestSettings.segmentBytes(100));
        source.maxBytes = 1;
        for (String value : "a b c".split(" ", -1)) source.write(value);
        mirror.run();

        // When
        source.startOffset = 1;
        mirror.run();
        long freedBytes = mirror.partition.retention().deleteOldSegments();

        // Then
        assertThat(freedBytes).isPositive();
        assertThat(mirror.uncommitted()).containsExactly("1=b", "2=c");
        mirror.promote();
        mirror.partition.retention().deleteOldSegments();
        assertThat(mirror.uncommitted()).isEmpty();
    }

    @Test
    void retentionWaitsUntilTheReplicaKnowsWhetherItIsAMirror() throws IOException {
        // Given records that are far older than retention.ms
        OneMirror mirror = new OneMirror(source, TestSettings.segmentBytes(100));
        source.maxBytes = 1;
        for (String value : "a b c".split(" ", -1)) source.write(value);
        mirror.run();
        mirror.restartUnassigned();

        // When
        mirror.partition.retention().deleteOldSegments();

        // Then
        assertThat(mirror.uncommitted()).containsExactly("0=a", "1=b", "2=c");
        mirror.promote();
        assertThat(mirror.partition.retention().deleteOldSegments()).isPositive();
    }

    @Test
    void aBatchThatBeginsBelowTheEndIsCopiedFromThereOn() throws IOException {
        // Given a source that forms its batches anew
        var a = Batches.record(1, "k", "a");
        source.add(MemoryRecords.withRecords(Compression.NONE, a));
        one.run();
        source.remove(0, 1);
        source.endOffset = 0;
        source.add(MemoryRecords.withRecords(Compression.gzip().build(), a, Batches.record(2, "k", "b")));

        // When
        one.run();

        // Then
        assertThat(one.uncommitted()).containsExactly("0=a", "1=b");
    }

    @Test
    void aFullDiskDelaysTheCopy() throws IOException {
        // Given
        source.write("a");
        one.run();
        one.disk.capacity(one.disk.usedBytes());
        source.writeAs(1, "b".repeat(10_000));
        one.run();
        var problem = one.mirror.problem();

        // When
        one.disk.capacity(1L << 40);
        one.run();

        // Then
        assertThat(problem).isPresent();
        assertThat(one.mirror.problem()).isEmpty();
        assertThat(one.uncommitted()).hasSize(2);
    }

    @Test
    void fetchingWaitsWhileTooMuchIsUncommitted() {
        // Given
        source.maxBytes = 1;
        int count = 4;
        for (int i = 0; i <= count; i++)
            source.writeAs(1, "x".repeat(MirrorWriter.MAX_UNCOMMITTED_BYTES.value() / count));

        // When
        MirrorStep step = one.mirror.next();
        for (int i = 0; i < count; i++) step = one.perform(step);

        // Then
        assertThat(step).isInstanceOf(MirrorStep.Wait.class);
        one.settle();
        assertThat(one.mirror.next()).isEqualTo(new MirrorStep.Fetch(count));
    }

    /// An exception on a lane would stop the node, and a batch that recovery cannot parse would keep it down.
    @Test
    @Tag("slow")
    void corruptedResponsesNeverThrow() {
        for (int seed = 0; seed < 300 * Integer.getInteger("test.scale", 1); seed++) {
            Random random = new Random(seed);
            ScriptedSource corrupt = new ScriptedSource();
            OneMirror mirror = new OneMirror(corrupt, LogSettings.defaults());
            corrupt.writeInTransaction(1, "a", "b");
            corrupt.abort(1);
            corrupt.writeInTransaction(1, "c");
            corrupt.commit(1);
            corrupt.write("d", "e");
            if (random.nextBoolean()) mirror.run();
            ByteBuffer batch = corrupt.batchAt(random.nextInt(7));
            int at = Long.BYTES + random.nextInt(batch.limit() - Long.BYTES);
            batch.put(at, (byte) random.nextInt(256));
            if (at > BatchHeader.MAGIC_AT) BatchHeader.setProducerId(batch, 0, BatchHeader.producerId(batch, 0));

            mirror.mirror.onInterrupted();
            mirror.run();
            mirror.restartWithoutIndexes();
            mirror.promote();

            assertThat(mirror.log().damaged()).as("seed %d", seed).isFalse();
            assertThat(mirror.partition.view().lastStableOffset())
                    .as("seed %d", seed)
                    .isEqualTo(mirror.log().endOffset());
        }
    }
}
