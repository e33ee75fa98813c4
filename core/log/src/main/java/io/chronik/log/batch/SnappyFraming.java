package io.chronik.log.batch;

import io.chronik.log.batch.RecordCursor.MalformedRecords;
import java.nio.ByteBuffer;

/// Checks the sizes that a snappy stream declares before the library allocates them (CVE-2023-34455), block by
/// block. librdkafka makes one block of a whole batch.
///
///     magic 8 bytes | version int32 | compatible int32 | (blockLength int32 | block)*     a block begins with the
///     uncompressed length as an unsigned varint; without the magic the whole is one block.
public final class SnappyFraming {
    private static final long MAGIC = 0x82534e4150505900L;
    private static final int MAGIC_FIRST_INT = (int) (MAGIC >>> 32);
    private static final int HEADER_BYTES = 16;

    /// A copy element of 3 bytes yields at most 64.
    private static final int MAX_RATIO = 22;

    private SnappyFraming() {}

    /// Whether `stream` is well framed, and none of its blocks decompresses to more than `maxBlockBytes`.
    public static boolean fits(ByteBuffer stream, long maxBlockBytes) {
        try {
            check(stream, maxBlockBytes);
            return true;
        } catch (MalformedRecords _) {
            return false;
        }
    }

    static void check(ByteBuffer records, long maxBlockBytes) {
        ByteBuffer stream = records.duplicate();
        if (stream.remaining() < HEADER_BYTES || stream.getLong(stream.position()) != MAGIC) {
            checkBlock(stream, stream.remaining(), maxBlockBytes);
            return;
        }
        while (stream.hasRemaining()) {
            if (stream.remaining() < Integer.BYTES) throw new MalformedRecords("snappy block cut short");
            int length = stream.getInt();
            if (length == MAGIC_FIRST_INT) {
                if (stream.remaining() < HEADER_BYTES - Integer.BYTES) throw new MalformedRecords("snappy header cut");
                stream.position(stream.position() + HEADER_BYTES - Integer.BYTES);
                continue;
            }
            if (length < 0 || length > stream.remaining()) throw new MalformedRecords("snappy block length " + length);
            checkBlock(stream, length, maxBlockBytes);
            stream.position(stream.position() + length);
        }
    }

    private static void checkBlock(ByteBuffer stream, int length, long maxBytes) {
        long declared = 0;
        int at = stream.position();
        int end = at + length;
        for (int shift = 0; shift < 35; shift += 7) {
            if (at == end) throw new MalformedRecords("snappy block without a length");
            byte next = stream.get(at++);
            declared |= (long) (next & 0x7f) << shift;
            if (next >= 0) {
                if (declared > maxBytes) {
                    throw new MalformedRecords("a snappy block of " + declared + " bytes, decompressed, is more than "
                            + maxBytes + "; let the producer send smaller batches or use another codec");
                }
                if (declared > (long) length * MAX_RATIO) {
                    throw new MalformedRecords("snappy block declares " + declared + " bytes");
                }
                return;
            }
        }
        throw new MalformedRecords("snappy length too long");
    }
}
