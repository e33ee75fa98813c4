package io.chronik.telemetry.payload;

import io.chronik.log.batch.SnappyFraming;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.errors.TelemetryTooLargeException;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.utils.internals.BufferSupplier;

/// Decompresses a push. It stops at the limit, and first checks the sizes by which snappy and zstd would allocate
/// their buffers. Those of gzip and lz4 are bounded by their formats, at 32 KiB and 4 MiB.
public final class Decompression {
    private Decompression() {}

    /// @throws TelemetryTooLargeException if the result, or a buffer for it, would be too large
    /// @throws InvalidRecordException if `payload` is not of this type
    public static byte[] of(ByteBuffer payload, CompressionType type, int maxBytes) {
        if (type == CompressionType.SNAPPY && !SnappyFraming.fits(payload, maxBytes))
            throw SnappyFraming.fits(payload, Long.MAX_VALUE) ? tooLarge(maxBytes) : malformed(type);
        if (type == CompressionType.ZSTD && !ZstdFraming.fits(payload, maxBytes)) throw tooLarge(maxBytes);
        try (InputStream in = Compression.of(type)
                .build()
                .wrapForInput(payload.duplicate(), RecordBatch.MAGIC_VALUE_V2, BufferSupplier.NO_CACHING)) {
            byte[] bytes = in.readNBytes(maxBytes);
            if (in.read() < 0) return bytes;
        } catch (IOException | RuntimeException _) {
            throw malformed(type);
        }
        throw tooLarge(maxBytes);
    }

    private static TelemetryTooLargeException tooLarge(int maxBytes) {
        return new TelemetryTooLargeException("The metrics exceed telemetry.max.bytes=" + maxBytes + ".");
    }

    static InvalidRecordException malformed(CompressionType type) {
        return new InvalidRecordException("The metrics cannot be decompressed with " + type.name + ".");
    }
}
