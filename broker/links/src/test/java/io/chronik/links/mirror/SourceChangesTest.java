package io.chronik.links.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.links.mirror.MirrorFailure.Cause;
import io.chronik.log.Batches;
import io.chronik.log.batch.BatchHeader;
import io.chronik.log.batch.BatchRewrite;
import io.chronik.log.config.LogSettings;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.BitSet;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A mirror stops rather than mix two histories or skip records.
class SourceChangesTest {
    private final ScriptedSource source = new ScriptedSource();
    private final OneMirror one = new OneMirror(source, LogSettings.defaults());

    @BeforeEach
    void copyFourRecords() {
        source.write("a");
        source.write("b");
        source.write("c", "d");
        one.run();
    }

    private void assertStops(Cause cause, long fromOffset, long toOffset) throws IOException {
        assertThat(one.runUntilStopped())
                .extracting(MirrorFailure::cause, MirrorFailure::fromOffset, MirrorFailure::toOffset)
                .containsExactly(cause, fromOffset, toOffset);
        assertThat(one.uncommitted()).containsExactly("0=a", "1=b", "2=c", "3=d");
        assertThat(one.mirror.progress().isCaughtUp()).isFalse();
    }

    @Test
    void aTruncatedSourceStopsTheMirror() throws IOException {
        source.truncateTo(2);

        assertStops(Cause.TRUNCATED, 2, 4);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theEndIsInDoubtIfCompactionMayHideATruncation(boolean isReplaced) {
        if (isReplaced) {
            source.truncateTo(2);
            source.write("x", "y");
            source.remove(2, 4);
        }
        source.write("x", "y");

        MirrorStep step = one.mirror.onInterrupted();
        while (!step.equals(new MirrorStep.Fetch(4))) step = one.perform(step);

        assertThat(one.mirror.isEndInDoubt()).isEqualTo(isReplaced);
    }

    @Test
    void anOldEndOffsetFromADeposedLeaderDoesNot() throws IOException {
        one.mirror.onOutOfRange();
        one.mirror.onOffsets(0, 2);
        source.write("e");

        one.run();

        assertThat(one.uncommitted()).hasSize(5);
    }

    @Test
    void aSourceThatTruncatesAndGrowsBetweenTwoFetchesStopsTheMirror() throws IOException {
        source.truncateTo(2);
        source.write("x", "y");
        source.write("z");

        assertStops(Cause.DIVERGED, 2, 4);
    }

    @Test
    void aNewLeaderNoticesThatTheSourceHasDiverged() throws IOException {
        source.truncateTo(2);
        source.write("x", "y", "z");

        one.restartWithoutIndexes();

        assertStops(Cause.DIVERGED, 2, 4);
    }

    @Test
    void divergenceIsFoundBelowALastBatchThatTheSourceHasCompactedAway() throws IOException {
        source.truncateTo(1);
        source.write("x");
        source.write("y", "y");
        source.write("y");
        source.remove(2, 4);

        assertStops(Cause.DIVERGED, 1, 4);
    }

    @Test
    void aLastBatchOfWhichTheSourceKeepsAHeaderWithoutItsProducerIsNoDivergence() throws IOException {
        // Given
        source.writeAs(7, "e");
        one.run();
        source.replace(4, BatchRewrite.withoutProducer(source.batchAt(4)));
        source.leaderEpoch++;
        source.write("e");

        // When
        one.run();

        // Then
        assertThat(one.uncommitted()).endsWith("4=e", "5=e");
    }

    @Test
    void aLastBatchThatTheSourceHasRewrittenIsNoDivergence() throws IOException {
        // Given
        BitSet second = new BitSet();
        second.set(1);
        ByteBuffer rewritten = BatchRewrite.keeping(second, source.batchAt(3), 5);
        BatchHeader.setDeleteHorizon(rewritten, 0, 5);
        BatchHeader.stamp(rewritten, 0, false, BatchHeader.maxTimestamp(rewritten, 0));
        source.replace(3, rewritten);
        source.leaderEpoch++;
        source.write("e");

        // When
        one.run();

        // Then
        assertThat(one.uncommitted()).endsWith("3=d", "4=e");
    }

    @Test
    void aRecreatedTopicStopsTheMirror() throws IOException {
        assertThat(one.mirror.onTopicId(OneMirror.SOURCE_TOPIC_ID)).isEqualTo(new MirrorStep.Fetch(4));

        one.mirror.onTopicId(new Uuid(3, 4));

        assertStops(Cause.RECREATED, 0, 4);
    }

    @Test
    void expiredRecordsAreReported() throws IOException {
        source.write("e", "f");
        source.write("g");
        source.startOffset = 6;

        assertStops(Cause.EXPIRED, 4, 6);
        assertThat(one.runUntilStopped().message()).contains("offsets 4 to 5");
    }

    @Test
    void aRepartitionTopicSkipsWhatKafkaStreamsHasPurged() throws IOException {
        // Given
        OneMirror repartition = new OneMirror(source, LogSettings.defaults(), "counts-repartition");
        source.writeInTransaction(1, "e");
        repartition.run();
        source.commit(1);
        source.write("f");
        source.startOffset = 6;

        // When
        repartition.run();

        // Then
        assertThat(repartition.committed()).containsExactly("6=f");
    }

    @Test
    void anOldMessageFormatIsNamed() throws IOException {
        source.replace(
                4,
                MemoryRecords.withRecords(RecordBatch.MAGIC_VALUE_V1, 4, Compression.NONE, Batches.record(1, "k", "e"))
                        .buffer());
        source.endOffset = 5;

        assertStops(Cause.OLD_FORMAT, 4, 5);
    }

    @Test
    void aWrongChecksumIsNotCopied() throws IOException {
        source.writeAs(1, "e");

        source.batchAt(4).put(BatchHeader.SIZE + 2, (byte) 0x55);

        assertStops(Cause.CORRUPT, 4, 5);
    }
}
