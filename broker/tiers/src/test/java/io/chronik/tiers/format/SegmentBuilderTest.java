package io.chronik.tiers.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.log.Batches;
import io.chronik.log.batch.BatchHeader;
import io.chronik.log.batch.EndMarker;
import io.chronik.log.epoch.LeaderEpochHistory;
import io.chronik.metadata.tier.RemoteLog.OpenTransaction;
import io.chronik.server.security.Corruption;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SegmentBuilderTest {
    private static final long NOW_MS = 9_000;

    private final ByteBuffer log = ByteBuffer.allocate(1 << 16);
    private long endOffset = 100;

    private void append(ByteBuffer batch, int leaderEpoch) {
        int at = log.position();
        log.put(batch);
        BatchHeader.assign(log.slice(at, log.position() - at), endOffset, leaderEpoch);
        endOffset = BatchHeader.lastOffset(log, at) + 1;
    }

    private void appendInTransaction(long producerId) {
        append(
                Batches.transactional(producerId, 2, 0, Batches.record(5, "k", "v"))
                        .buffer(),
                1);
    }

    private void end(long producerId, boolean aborts, EndMarker.@Nullable Began began) {
        append(new EndMarker(producerId, (short) 2, 1, aborts).batch(began, 6), 1);
    }

    private SegmentBuilder.Built build(OpenTransaction... open) {
        SegmentBuilder builder = new SegmentBuilder(100, List.of(open));
        builder.add(log.flip());
        return builder.build(Samples.HERE, 1, 1, 1, NOW_MS);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5})
    void blocksAreWholeBatchesHoweverTheyAreAdded(int seed) {
        // Given
        Random random = new Random(seed);
        SegmentBuilder builder = new SegmentBuilder(100, List.of(), 400);

        // When
        for (int i = 0, added = 0; i < 100; i++) {
            append(
                    Batches.of(random.nextInt(1_000), "x".repeat(random.nextInt(450)), "y")
                            .buffer(),
                    i / 40);
            if (i < 99 && random.nextInt(3) > 0) continue;
            builder.add(log.duplicate().flip().position(added));
            added = log.position();
        }
        SegmentBuilder.Built built = builder.build(Samples.HERE, 1, 1, 1, NOW_MS);

        // Then
        assertThat(BlockIndex.decode(built.indexBytes(), built.segment())).isEqualTo(built.index());
        for (BlockIndex.Block block : built.index().blocks()) {
            ByteBuffer batches = log.slice(block.position(), block.sizeBytes());
            assertThat(block.matches(batches)).isTrue();
            assertThat(BatchHeader.baseOffset(batches, 0)).isEqualTo(block.baseOffset());
            assertThat(block.sizeBytes() <= 400 || BatchHeader.lastBatch(batches) == 0)
                    .isTrue();
            assertThat(built.index().blocks().get(built.index().blockAt(block.endOffset() - 1)))
                    .isEqualTo(block);
        }
        assertThat(built.epochs().starts())
                .extracting(LeaderEpochHistory.Start::startOffset)
                .containsExactly(100L, 180L, 260L);
        log.put(built.indexBytes());
        assertThat(built.crc32c()).isEqualTo(BatchHeader.checksum(log, 0, log.position()));
    }

    @Test
    void transactionsAreFollowedFromBeforeTheSegment() {
        appendInTransaction(1);
        appendInTransaction(2);
        appendInTransaction(3);
        appendInTransaction(3);
        end(1, true, null);
        end(2, false, null);
        end(4, true, new EndMarker.Began(50, 50));
        end(5, true, null);

        SegmentBuilder.Built built =
                build(new OpenTransaction(1, (short) 2, 90), new OpenTransaction(6, (short) 0, 95));

        assertThat(built.index().aborts())
                .containsExactly(new BlockIndex.Abort(1, 90, 104), new BlockIndex.Abort(4, 50, 106));
        assertThat(built.open())
                .containsExactly(new OpenTransaction(6, (short) 0, 95), new OpenTransaction(3, (short) 2, 102));
        assertThat(built.segment().abortedFrom()).isEqualTo(50);
        assertThat(built.segment().openFrom()).isEqualTo(95);
    }

    @Test
    void recordsWithoutATimestampAreAsOldAsTheUpload() {
        append(Batches.of(7, "timed").buffer(), 1);
        append(Batches.of(-1, "untimed").buffer(), 1);

        RemoteSegment segment = build().segment();

        assertThat(segment.maxTimestamp()).isEqualTo(7);
        assertThat(segment.newestMs()).isEqualTo(NOW_MS);
    }

    @Test
    void aBatchWithAWrongChecksumIsNotCopied() {
        append(Batches.of(7, "first").buffer(), 1);
        append(Batches.of(7, "second").buffer(), 1);
        log.put(log.position() - 2, (byte) '!');

        assertThatThrownBy(this::build).hasMessage("The batch at offset 101 has a wrong checksum.");
    }

    @Test
    void anOffsetThatGoesBackIsNotCopied() {
        append(Batches.of(7, "a", "b").buffer(), 1);
        endOffset--;
        append(Batches.of(7, "c", "d").buffer(), 1);

        assertThatThrownBy(this::build).hasMessageContaining("out of order");
    }

    @Test
    void corruptBatchesFailInNoOtherWay() {
        appendInTransaction(1);
        end(1, true, new EndMarker.Began(100, 100));
        byte[] whole = new byte[log.position()];
        log.get(0, whole);
        Random random = new Random(1);
        int rejected = 0;

        for (int i = 0; i < Corruption.count(3_000); i++) {
            try {
                new SegmentBuilder(100, List.of()).add(ByteBuffer.wrap(Corruption.of(whole, random)));
            } catch (SegmentBuilder.BadBatch bad) {
                rejected++;
            }
        }

        assertThat(rejected).isGreaterThan(2_000);
    }
}
