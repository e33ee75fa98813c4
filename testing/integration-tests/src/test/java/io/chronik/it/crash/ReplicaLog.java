package io.chronik.it.crash;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MutableRecordBatch;

/// The batches of one replica, read from the disk of a node that is stopped or paused.
record ReplicaLog(int node, int partition, List<Batch> batches) {
    /// What must be the same on all replicas. `crc` is of the batch's content, which has no leader epoch.
    record Batch(
            long baseOffset,
            long lastOffset,
            int epoch,
            long crc,
            long producerId,
            short producerEpoch,
            int baseSequence) {}

    private static final int LENGTH_AT = 8;
    private static final int LOG_OVERHEAD = 12;

    ReplicaLog {
        batches = List.copyOf(batches);
    }

    /// Reads the segments of a partition in its directory, in the order of their offsets.
    static ReplicaLog read(int node, int partition, Path directory) {
        List<Batch> batches = new ArrayList<>();
        forEachBatch(
                directory,
                batch -> batches.add(new Batch(
                        batch.baseOffset(),
                        batch.lastOffset(),
                        batch.partitionLeaderEpoch(),
                        batch.checksum(),
                        batch.producerId(),
                        batch.producerEpoch(),
                        batch.baseSequence())));
        return new ReplicaLog(node, partition, batches);
    }

    private static void forEachBatch(Path directory, Consumer<MutableRecordBatch> reader) {
        try {
            for (Path file : segments(directory)) {
                var _ = forEachBatch(ByteBuffer.wrap(Files.readAllBytes(file)), reader);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// In the order of their offsets; none when nothing was written to the partition.
    static List<Path> segments(Path directory) throws IOException {
        if (!Files.exists(directory)) return List.of();
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(path -> path.toString().endsWith(".log"))
                    .sorted()
                    .toList();
        }
    }

    /// Up to the first bytes that are no whole batch: space allocated ahead, or a torn end. Returns where the last
    /// batch begins, or -1.
    static int forEachBatch(ByteBuffer segment, Consumer<MutableRecordBatch> reader) {
        int last = -1;
        while (segment.remaining() > LOG_OVERHEAD) {
            int size = segment.getInt(segment.position() + LENGTH_AT) + LOG_OVERHEAD;
            if (size == LOG_OVERHEAD || size < 0 || size > segment.remaining()) break;
            MutableRecordBatch batch = MemoryRecords.readableRecords(segment.slice(segment.position(), size))
                    .batches()
                    .iterator()
                    .next();
            if (!batch.isValid()) break;
            reader.accept(batch);
            last = segment.position();
            segment.position(last + size);
        }
        return last;
    }
}
