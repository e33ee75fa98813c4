package io.chronik.log.producer;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.log.SimulatedDisk;
import io.chronik.log.TestLogs;
import io.chronik.log.batch.BatchHeader;
import io.chronik.log.checkpoint.LogCheckpoint;
import io.chronik.log.config.StateFormat;
import io.chronik.log.disk.CheckpointFile;
import io.chronik.log.disk.CheckpointFile.Sync;
import io.chronik.log.disk.DirectorySync;
import io.chronik.log.file.PartitionDirectory;
import io.chronik.log.producer.ProducerEntry.Batch;
import io.chronik.log.producer.ProducerEntry.Open;
import io.chronik.log.producer.ProducerEntry.Transactions;
import io.chronik.log.segment.SegmentIndex;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ProducerSnapshotTest {
    private static final Batch BATCH = new Batch(5, 6, 70, 71, 8000);

    private final SimulatedDisk disk = new SimulatedDisk();
    private final PartitionDirectory directory = directory();

    private PartitionDirectory directory() {
        try {
            Path partitions = Path.of("/data/partitions");
            disk.createDirectories(partitions);
            PartitionDirectory created = new PartitionDirectory(disk, new DirectorySync(disk, partitions), TestLogs.ID);
            created.create();
            return created;
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    @ParameterizedTest
    @EnumSource
    void comesBackAsItWas(StateFormat format) throws IOException {
        // Given
        ProducerSnapshot written = new ProducerSnapshot(
                72,
                List.of(
                        new ProducerEntry(9, (short) 1, 100, List.of(BATCH)),
                        new ProducerEntry(10, (short) 2, 200, List.of(), new Transactions(3, 60, null)),
                        new ProducerEntry(
                                11, (short) 4, 300, List.of(BATCH), new Transactions(-1, -1, new Open(70, 250)))),
                new SkippedGaps(68, 3, 400),
                new EvictedProducers(8, 500));

        // When
        written.write(disk, directory, 7, format, Sync.LATER);

        // Then
        assertThat(ProducerSnapshot.read(disk, directory)).contains(new ProducerSnapshot.Stored(written, 7));
    }

    @Test
    void theLegacyFormatIsThatOfMetadataVersion9() {
        // Given: the bytes that release 1145487 writes.
        byte[] sample = HexFormat.of()
                .parseHex("cb3ca1850002000000000000004800000003fffffffffffffff6000000000000000001f400ffffffffffffff"
                        + "ffffffffffffffffffffffffffffffffffffffffffffffffffffffffba000000000000000001900000000003"
                        + "ffffffffffffffffffffffffffffffffffffffffffffffff0000000000000009000100000000000000640100"
                        + "00000500000006000000000000004600000000000000470000000000001f40ffffffffffffffffffffffffff"
                        + "ffffffffffffffffffffffffffffff");
        var snapshot = new ProducerSnapshot(
                72,
                List.of(new ProducerEntry(9, (short) 1, 100, List.of(BATCH))),
                new SkippedGaps(68, 3, 400),
                new EvictedProducers(8, 500));

        // Then
        assertThat(ProducerSnapshot.decode(ByteBuffer.wrap(sample))).contains(snapshot);
        assertThat(snapshot.encode(StateFormat.LEGACY).array()).isEqualTo(sample);
        assertThat(snapshot.encode(StateFormat.CURRENT).getShort(Integer.BYTES)).isEqualTo((short) 3);
    }

    /// The sample is from a log directory without transactions: producer 9 in epoch 1, with one batch.
    @Test
    void oneWithoutTransactionsIsRead() throws IOException {
        // Given
        ByteBuffer bytes = ByteBuffer.wrap(HexFormat.of()
                .parseHex("00000000" + "0001" + "0000000000000048" + "00000001" + "0000000000000009" + "0001"
                        + "0000000000000064" + "01" + "00000005" + "00000006" + "0000000000000046"
                        + "0000000000000047" + "0000000000001f40"));
        bytes.putInt(0, BatchHeader.checksum(bytes, 4, bytes.limit()));

        // When
        CheckpointFile.replace(disk, directory.file(ProducerSnapshot.FILE), bytes, Sync.LATER);

        // Then
        assertThat(ProducerSnapshot.read(disk, directory))
                .contains(new ProducerSnapshot.Stored(
                        new ProducerSnapshot(72, List.of(new ProducerEntry(9, (short) 1, 100, List.of(BATCH)))), -1));
    }

    @Test
    void aSegmentOfACheckpointWithoutTransactionsHasNoAbortedOnes() {
        // Given
        String line = "segment 10 2000 30 1 2 3 29 4 55 6 77 -1";

        // When
        SegmentIndex.Seal seal = LogCheckpoint.metadata(line.split(" ", -1)).index();

        // Then
        assertThat(seal).isEqualTo(new SegmentIndex.Seal(4, 55, 6, 77, 0, 0));
    }
}
