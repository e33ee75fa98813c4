package io.chronik.tiers.copy;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.log.Batches;
import io.chronik.log.TestSettings;
import io.chronik.log.read.LogState;
import io.chronik.tiers.format.RemoteSegment;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// How an upload reads the local log: what it verifies, and what it leaves in the page cache.
class UploadReadsTest extends CopyingNode {
    private static final int MIB = 1 << 20;

    /// The last byte of the leader epoch, which the CRC of a batch does not cover.
    private static final int EPOCH_AT = 15;

    private static final int RECORD_AT = 65;

    private Path firstFile() {
        return ((LogState) local()).segments().getFirst().file().path();
    }

    private void assertDamagedAndNotCopied() {
        assertThat(local().damagedFromOffset()).isEqualTo(1);
        assertThat(status().failure()).isPresent();
        assertThat(store.objects()).isEmpty();
        assertThat(remote().isEmpty()).isTrue();
        assertThat(reportedFailures).isEmpty();
    }

    private void scanFirstSegment() {
        startTiered();
        write(PER_SEGMENT + 1);
        store.hold(_ -> true);
        tick();
        assertThat(store.heldCount()).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(ints = {EPOCH_AT, RECORD_AT})
    void theScanReportsDamage(int position) {
        startTiered();
        write(PER_SEGMENT + 1);
        disk.corrupt(firstFile(), BATCH_BYTES + position, 4);

        tick();

        assertDamagedAndNotCopied();
    }

    @ParameterizedTest
    @ValueSource(ints = {EPOCH_AT, RECORD_AT})
    void damageAfterTheScanIsReportedAndNotSent(int position) {
        scanFirstSegment();
        disk.corrupt(firstFile(), BATCH_BYTES + position, 4);

        store.release();
        time.settle();

        assertDamagedAndNotCopied();
    }

    @Test
    void aBatchThatIsOutvotedAfterTheScanIsNotSent() {
        scanFirstSegment();
        local().declareDamaged(1, 2);

        store.release();
        time.settle();

        assertDamagedAndNotCopied();
    }

    @Test
    void batchesLargerThanABlockOrAnObjectAreCopiedWhole() {
        // Given
        log = log.withSegment(TestSettings.segmentBytes(8 * MIB).segment());
        sizes = new CopySettings.Sizes(700_000, 300_000, 3, 0);
        startTiered();
        List<String> expected = new ArrayList<>();
        for (int size : new int[] {10, 200_000, 90_000, 400_000, 20_000, 800_000, 10, 270_000}) {
            String value = "0123456789".repeat(size / 10);
            expected.add(expected.size() + "=" + value);
            write(partition(), Batches.of(nowMs(), value));
        }

        // When
        time.advance(2 * UPLOAD_MS);

        // Then
        assertThat(segments(remote())).extracting(RemoteSegment::endOffset).containsExactly(4L, 5L, 6L, 8L);
        assertThat(copied(remote())).isEqualTo(expected);
    }

    @Test
    void whatOnlyTheUploadHasCachedIsDroppedOnceItIsInTheStore() {
        // Given: a closed segment of three pieces, of which the second is cached.
        log = log.withSegment(TestSettings.segmentBytes(5 * MIB).segment());
        sizes = new CopySettings.Sizes(8 * MIB, MIB, 3, 0);
        startTiered();
        for (int i = 0; i < 6; i++) write(partition(), Batches.of(nowMs(), "x".repeat(1_000_000)));
        disk.uncachedPositions.addAll(List.of(0L, 4L * MIB));
        disk.droppedParts.clear();
        String name = firstFile().getFileName() + " ";
        store.hold(_ -> true);
        tick();
        List<String> beforeTheWrite = List.copyOf(disk.droppedParts);
        disk.uncachedPositions.clear();

        // When
        store.release();
        time.settle();

        // Then
        assertThat(beforeTheWrite).isEmpty();
        assertThat(disk.droppedParts).containsExactly(name + "0-" + 2 * MIB, name + 4 * MIB + "-" + 6 * MIB);
    }
}
