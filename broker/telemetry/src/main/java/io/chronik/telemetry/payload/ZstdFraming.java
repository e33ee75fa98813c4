package io.chronik.telemetry.payload;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.record.internal.CompressionType;

/// Checks the sizes that the frames of a zstd stream declare (RFC 8878). The library would allocate a window of up
/// to 128 MiB outside the heap for a header of six bytes.
///
///     magic int32 | descriptor int8 | [window int8] | [dictionary id] | [content size] | block* | [checksum int32]
///     block: header int24 (last 1 bit, type 2 bits, size 21 bits) | content
final class ZstdFraming {
    private static final int MAGIC = 0xFD2FB528;
    private static final int RUN_LENGTH_BLOCK = 1;

    /// What the RFC asks decoders to support. A streaming compressor declares its window before it knows the size.
    private static final long USUAL_WINDOW_BYTES = 8 << 20;

    private ZstdFraming() {}

    /// @throws InvalidRecordException if `payload` is not a series of frames
    static boolean fits(ByteBuffer payload, int maxBytes) {
        ByteBuffer stream = payload.duplicate().order(ByteOrder.LITTLE_ENDIAN);
        try {
            while (stream.hasRemaining()) {
                if (stream.getInt() != MAGIC) throw Decompression.malformed(CompressionType.ZSTD);
                int descriptor = stream.get() & 0xff;
                if (!headerFits(stream, descriptor, maxBytes)) return false;
                skipBlocks(stream);
                if ((descriptor & 0x04) != 0) skip(stream, Integer.BYTES);
            }
            return true;
        } catch (BufferUnderflowException _) {
            throw Decompression.malformed(CompressionType.ZSTD);
        }
    }

    /// A frame of a single segment has no window of its own: it uses its content size.
    private static boolean headerFits(ByteBuffer stream, int descriptor, int maxBytes) {
        boolean isSingleSegment = (descriptor & 0x20) != 0;
        long windowBytes = isSingleSegment ? 0 : windowBytes(stream.get() & 0xff);
        skip(stream, (1 << (descriptor & 0x03)) / 2);
        long contentBytes = switch (descriptor >>> 6) {
            case 0 -> isSingleSegment ? stream.get() & 0xff : 0;
            case 1 -> (stream.getShort() & 0xffff) + 256;
            case 2 -> Integer.toUnsignedLong(stream.getInt());
            default -> stream.getLong();
        };
        return windowBytes <= Math.max(maxBytes, USUAL_WINDOW_BYTES) && contentBytes >= 0 && contentBytes <= maxBytes;
    }

    private static long windowBytes(int descriptor) {
        long base = 1L << (10 + (descriptor >>> 3));
        return base + base / 8 * (descriptor & 0x07);
    }

    private static void skipBlocks(ByteBuffer stream) {
        int header;
        do {
            header = (stream.getShort() & 0xffff) | ((stream.get() & 0xff) << 16);
            skip(stream, ((header >>> 1) & 0x03) == RUN_LENGTH_BLOCK ? 1 : header >>> 3);
        } while ((header & 1) == 0);
    }

    private static void skip(ByteBuffer stream, int count) {
        if (count > stream.remaining()) throw new BufferUnderflowException();
        stream.position(stream.position() + count);
    }
}
