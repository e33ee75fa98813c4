package io.chronik.queues.api;

import static io.chronik.queues.ShareRequests.batch;
import static io.chronik.queues.ShareRequests.firstPartition;
import static io.chronik.queues.api.QueueNode.fetched;
import static io.chronik.queues.partition.Acknowledgement.ACCEPT;
import static io.chronik.queues.partition.Acknowledgement.RELEASE;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.log.SimulatedDisk;
import io.chronik.log.config.LogSettings;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A simulated disk has no page cache, so only a disk reader can read a sealed segment.
class DiskReadsTest {
    private static final int SEGMENT_BYTES = 200_000;
    private static final int RECORDS = 40;

    private final QueueNode node =
            new QueueNode(new SimulatedDisk(), Path.of("/data"), LogSettings.keepingAll(SEGMENT_BYTES));
    private final QueueNode.Member ann = node.member("ann");

    @AfterEach
    void stop() {
        node.close();
    }

    /// Small batches are copied, and large ones are sent as slices.
    @ParameterizedTest
    @ValueSource(ints = {1_000, 3_000})
    void oneReadServesTheScatteredRecordsNearby(int valueBytes) {
        // Given
        releaseEveryFourthFromSealedSegment(valueBytes);

        // When
        var response = fetched(ann.await());

        // Then
        assertThat(firstPartition(response).acquiredRecords()).hasSize(RECORDS / 4);
        assertThat(node.diskReads).isOne();
    }

    @Test
    void newRecordsDoNotDisplaceWhatWasReadFromTheDisk() {
        // Given
        releaseEveryFourthFromSealedSegment(1_000);
        ann.await();
        for (int i = 0; i < 10; i++) {
            node.produce(0, 1, 1);
            ann.fetch();
        }
        node.diskReads = 0;

        // When
        ann.acknowledge(4, 4, RELEASE);

        // Then
        assertThat(ann.fetch()).isEqualTo("p0 4-4x3");
        assertThat(node.diskReads).isZero();
    }

    private void releaseEveryFourthFromSealedSegment(int valueBytes) {
        for (int i = 0; i < RECORDS; i++) node.produce(0, 1, valueBytes);
        ann.await();
        node.produce(0, 1, SEGMENT_BYTES - 1_000);
        ann.await();
        node.produce(0, 1, SEGMENT_BYTES / 2);
        ann.await();
        Byte[] types = IntStream.range(0, RECORDS)
                .mapToObj(offset -> offset % 4 == 0 ? RELEASE : ACCEPT)
                .toArray(Byte[]::new);
        ann.send(ann.requests.acknowledge(0, batch(0, RECORDS - 1, types)));
        node.time.advance(5_000);
        node.diskReads = 0;
    }
}
