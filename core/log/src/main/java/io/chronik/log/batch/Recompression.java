package io.chronik.log.batch;

import io.chronik.log.batch.RecordCursor.Caps;
import io.chronik.log.config.LogSettings.CompressionSettings;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.CompressionType;

/// Recompresses a batch for a topic whose `compression.type` is not `producer`. The records are streamed unchanged
/// from one codec into the other, so only the compressed output is ever held in memory.
final class Recompression {
    private static final String AS_PRODUCED = "producer";
    private static final String UNCOMPRESSED = "uncompressed";
    private static final int CHUNK_BYTES = 16 * 1024;

    private Recompression() {}

    static boolean isNeeded(int compressionId, CompressionSettings settings) {
        return !settings.type().equals(AS_PRODUCED) && target(settings).id != compressionId;
    }

    /// Returns a new batch with the same records, producer and sequence number, without a valid CRC. Empty if it
    /// would exceed `maxBytes`. `valid` must be exactly one validated batch.
    static Optional<ByteBuffer> apply(ByteBuffer valid, CompressionSettings settings, Caps caps, int maxBytes) {
        int at = valid.position();
        BoundedOutput output = new BoundedOutput(valid.remaining(), maxBytes);
        output.write(valid.slice(at, BatchHeader.SIZE));
        try (InputStream records = RecordBytes.stream(valid, at, caps);
                OutputStream compressed = compression(settings).wrapForOutput(output, BatchHeader.CURRENT_MAGIC)) {
            byte[] chunk = new byte[CHUNK_BYTES];
            for (int count = records.read(chunk); count >= 0 && !output.isOver(); count = records.read(chunk)) {
                compressed.write(chunk, 0, count);
            }
        } catch (IOException e) {
            throw new IllegalStateException("records that were read once cannot be written", e);
        }
        if (output.isOver()) return Optional.empty();
        ByteBuffer batch = output.buffer().flip();
        BatchHeader.describe(batch, 0, batch.limit(), target(settings).id);
        return Optional.of(batch);
    }

    private static CompressionType target(CompressionSettings settings) {
        return settings.type().equals(UNCOMPRESSED) ? CompressionType.NONE : CompressionType.forName(settings.type());
    }

    private static Compression compression(CompressionSettings settings) {
        return switch (target(settings)) {
            case NONE -> Compression.NONE;
            case GZIP -> Compression.gzip().level(settings.gzipLevel()).build();
            case SNAPPY -> Compression.snappy().build();
            case LZ4 -> Compression.lz4().level(settings.lz4Level()).build();
            case ZSTD -> Compression.zstd().level(settings.zstdLevel()).build();
        };
    }
}
