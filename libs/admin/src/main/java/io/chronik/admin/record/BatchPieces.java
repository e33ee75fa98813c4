package io.chronik.admin.record;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.lang.ref.Cleaner;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.IntConsumer;
import java.util.function.LongConsumer;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.common.utils.internals.BufferSupplier;
import org.apache.kafka.common.utils.internals.ByteUtils;
import org.jspecify.annotations.Nullable;

/// Decompresses a batch in pieces of whole records, because a small batch can decompress to more than the heap. Only a
/// single record can be too large. Not thread-safe.
final class BatchPieces {
    static final int PIECE_BYTES = 1 << 20;

    private static final int MAX_VARINT_BYTES = 5;

    /// Codecs hold native memory, and a reader may stop anywhere. Only a batch of several pieces starts its thread.
    private static final class Abandoned {
        static final Cleaner CLEANER = Cleaner.create();
    }

    private final long baseOffset;
    private final InputStream in;
    private final int maxRecordBytes;
    private final LongConsumer onTooLarge;
    private Cleaner.@Nullable Cleanable cleanup;
    private boolean isClosed;

    /// The start of a record that the last piece did not have room for.
    private byte[] rest = new byte[0];

    /// @param onTooLarge gets the offset of each record that is left out, after all pieces before it were returned
    BatchPieces(DefaultRecordBatch batch, int maxRecordBytes, LongConsumer onTooLarge) {
        this.baseOffset = batch.baseOffset();
        this.in = batch.recordInputStream(BufferSupplier.NO_CACHING);
        this.maxRecordBytes = maxRecordBytes;
        this.onTooLarge = onTooLarge;
    }

    /// The next records, in an array that is never changed. Empty at the end of the batch.
    ///
    /// @param beforeLarge gets the size of a record that exceeds a piece, before its memory is allocated
    ByteBuffer next(IntConsumer beforeLarge) throws IOException {
        while (!isClosed) {
            ByteBuffer piece = ByteBuffer.wrap(read());
            if (isClosed) return piece;
            int wholeBytes = wholeRecordBytes(piece.duplicate());
            rest = Arrays.copyOfRange(piece.array(), wholeBytes == 0 ? piece.limit() : wholeBytes, piece.limit());
            if (wholeBytes > 0) return piece.limit(wholeBytes);
            int sizeBytes = ByteUtils.readVarint(piece);
            if (sizeBytes <= maxRecordBytes) {
                beforeLarge.accept(sizeBytes);
                return completed(piece.array(), piece.position() + sizeBytes);
            }
            in.skipNBytes(sizeBytes - piece.remaining());
            piece.get(); // The attributes.
            ByteUtils.readVarlong(piece); // The timestamp delta.
            onTooLarge.accept(baseOffset + ByteUtils.readVarint(piece));
        }
        return ByteBuffer.allocate(0);
    }

    private byte[] read() throws IOException {
        byte[] more = in.readNBytes(PIECE_BYTES - rest.length);
        if (rest.length + more.length < PIECE_BYTES) close();
        else if (cleanup == null) cleanup = Abandoned.CLEANER.register(this, closing(in));
        if (rest.length == 0) return more;
        byte[] all = Arrays.copyOf(rest, rest.length + more.length);
        System.arraycopy(more, 0, all, rest.length, more.length);
        return all;
    }

    private static int wholeRecordBytes(ByteBuffer piece) throws IOException {
        int wholeBytes = 0;
        while (piece.remaining() >= MAX_VARINT_BYTES) {
            int sizeBytes = ByteUtils.readVarint(piece);
            if (sizeBytes < 0) throw new IOException("a record has a negative length");
            if (sizeBytes > piece.remaining()) break;
            wholeBytes = piece.position(piece.position() + sizeBytes).position();
        }
        return wholeBytes;
    }

    private ByteBuffer completed(byte[] start, int sizeBytes) throws IOException {
        byte[] record = Arrays.copyOf(start, sizeBytes);
        int missingBytes = sizeBytes - start.length;
        if (in.readNBytes(record, start.length, missingBytes) < missingBytes)
            throw new EOFException("a record is incomplete");
        return ByteBuffer.wrap(record);
    }

    private static Runnable closing(InputStream stream) {
        return () -> Utils.closeQuietly(stream, "the records of a batch");
    }

    void close() {
        if (isClosed) return;
        isClosed = true;
        if (cleanup == null) closing(in).run();
        else cleanup.clean();
    }
}
