package io.chronik.admin.record;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.CorruptRecordException;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.DefaultRecord;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.utils.internals.ByteUtils;
import org.jspecify.annotations.Nullable;

/// Decodes the records of a batch for every reader outside the log, without copying them or allocating for each. The
/// accessors describe the current record. Not thread-safe.
///
///     length | attributes 1 | timestamp delta | offset delta | key length, key | value length, value | headers
public class BatchDecoder {
    /// The largest record that a node or a search index decompresses. Either may have a heap of only 128 MiB.
    public static final int MAX_RECORD_BYTES = 32 << 20;

    /// The largest record that a query decompresses. It cannot leave a record out, and its process holds nothing else.
    protected static final int MAX_QUERY_RECORD_BYTES = 128 << 20;

    /// What a header takes once it is decoded. Stored, it can have two bytes.
    private static final int HEADER_BYTES = 100;

    private @Nullable BatchPieces pieces;
    private int maxRecordBytes;
    private LongConsumer onTooLarge = _ -> {};

    /// Holds the current piece, whose unread bytes are those from `position` up to `limit`.
    private byte[] array = {};

    private int position;
    private int limit;
    private int recordsLeft;
    private long baseOffset;
    private long baseTimestampMs;
    private boolean hasAppendTime;

    private int recordPosition;
    private long offset;
    private long timestampMs;
    private int keyStart;
    private int keyLength;
    private int valueStart;
    private int valueLength;
    private int headersStart;

    /// Passes the records to `visitor`, each in a buffer of its own, until it returns false, and the offsets of those
    /// that are too large to `onTooLarge`. Returns whether the end of the batch was reached. A control batch has no
    /// records.
    ///
    /// @throws CorruptRecordException if the batch cannot be read
    public static boolean forEach(RecordBatch any, Predicate<Record> visitor, LongConsumer onTooLarge) {
        return forEach(any, visitor, onTooLarge, _ -> {});
    }

    /// @param beforeLarge gets the size of each record of more than 1 MiB, before its memory is allocated
    public static boolean forEach(
            RecordBatch any, Predicate<Record> visitor, LongConsumer onTooLarge, IntConsumer beforeLarge) {
        if (!(any instanceof DefaultRecordBatch batch) || batch.isControlBatch() || batch.countOrNull() == 0)
            return true;
        BatchDecoder decoder = new BatchDecoder();
        try {
            decoder.open(batch, null, Math.max(MAX_RECORD_BYTES, batch.sizeInBytes()), onTooLarge);
            while (decoder.nextPiece(beforeLarge)) {
                while (decoder.nextInPiece()) if (!visitor.test(decoder.detached(batch, beforeLarge))) return false;
            }
            return true;
        } catch (IOException
                | KafkaException
                | IllegalArgumentException
                | IndexOutOfBoundsException
                | BufferUnderflowException e) {
            throw new CorruptRecordException("the batch at offset " + batch.baseOffset() + " is corrupt", e);
        } finally {
            decoder.release();
        }
    }

    /// An estimate for a record from [#forEach].
    public static long heapBytes(Record record) {
        return record.sizeInBytes() + (long) HEADER_BYTES * record.headers().length;
    }

    /// Moves to the start of `batch`, once the batch before has been read to its end.
    ///
    /// @param stored the batch's bytes on the heap. If it is not compressed, they are its only piece.
    /// @param onTooLarge gets the offset of each record that is left out, because it or its decoded headers exceed
    ///     `maxRecordBytes`
    protected final void open(
            DefaultRecordBatch batch, @Nullable ByteBuffer stored, int maxRecordBytes, LongConsumer onTooLarge) {
        this.maxRecordBytes = maxRecordBytes;
        this.onTooLarge = onTooLarge;
        recordsLeft = batch.countOrNull();
        baseOffset = batch.baseOffset();
        hasAppendTime = batch.timestampType() == TimestampType.LOG_APPEND_TIME;
        baseTimestampMs = hasAppendTime ? batch.maxTimestamp() : batch.baseTimestamp();
        if (stored != null && !batch.isCompressed()) {
            pieces = null;
            begin(stored.position(DefaultRecordBatch.RECORD_BATCH_OVERHEAD));
            return;
        }
        pieces = new BatchPieces(batch, maxRecordBytes, largeOffset -> {
            recordsLeft--;
            onTooLarge.accept(largeOffset);
        });
    }

    /// Moves to the next [piece][BatchPieces#next], once all records of this one have been read. Returns false at the
    /// end of the batch.
    protected final boolean nextPiece(IntConsumer beforeLarge) throws IOException {
        if (pieces != null) begin(pieces.next(beforeLarge));
        if (position < limit) return true;
        if (recordsLeft != 0) throw new IOException("the number of records differs from the batch's header");
        return false;
    }

    private void begin(ByteBuffer piece) {
        array = piece.array();
        position = piece.arrayOffset() + piece.position();
        limit = piece.arrayOffset() + piece.limit();
    }

    /// Moves to the next record, and returns false at the end of the piece.
    protected final boolean nextInPiece() throws IOException {
        while (position < limit) {
            readRecord();
            if (position - headersStart <= maxRecordBytes / HEADER_BYTES || headerBytes() <= maxRecordBytes)
                return true;
            onTooLarge.accept(offset);
        }
        return false;
    }

    /// The size of the current record's headers, once they are decoded.
    private long headerBytes() {
        return hasHeaders()
                ? (long) HEADER_BYTES
                        * ByteUtils.readVarint(ByteBuffer.wrap(array).position(headersStart))
                : 0;
    }

    private void readRecord() throws IOException {
        if (--recordsLeft < 0) throw new IOException("there are bytes after the last record");
        recordPosition = position;
        int end = varint() + position;
        position++; // The attributes are unused.
        long timestampDelta = varlong();
        timestampMs = hasAppendTime ? baseTimestampMs : baseTimestampMs + timestampDelta;
        offset = baseOffset + varint();
        keyLength = varint();
        keyStart = skip(keyLength);
        valueLength = varint();
        valueStart = skip(valueLength);
        headersStart = position;
        if (position >= end) throw new IOException("a field is longer than its record");
        if (end > limit) throw malformed();
        position = end;
    }

    private int varint() throws IOException {
        int zigzag = (int) unsigned(Integer.SIZE);
        return (zigzag >>> 1) ^ -(zigzag & 1);
    }

    private long varlong() throws IOException {
        long zigzag = unsigned(Long.SIZE);
        return (zigzag >>> 1) ^ -(zigzag & 1);
    }

    private long unsigned(int maxBits) throws IOException {
        long value = nextByte();
        if (value >= 0) return value;
        long second = nextByte();
        value = (value & 0x7F) | ((second & 0x7F) << 7);
        return second >= 0 ? value : value | highBits(maxBits);
    }

    /// Reads a number from its third byte on.
    private long highBits(int maxBits) throws IOException {
        long value = 0;
        for (int shift = 14; shift < maxBits; shift += 7) {
            long part = nextByte();
            value |= (part & 0x7F) << shift;
            if (part >= 0) return value;
        }
        throw malformed();
    }

    private byte nextByte() throws IOException {
        if (position >= limit) throw malformed();
        return array[position++];
    }

    /// Returns where the skipped bytes start in the array.
    private int skip(int length) throws IOException {
        int start = position;
        if (length > limit - start) throw malformed();
        position += Math.max(0, length);
        return start;
    }

    private static IOException malformed() {
        return new IOException("a record is malformed");
    }

    /// The bytes of the piece after the current record.
    int unreadBytes() {
        return limit - position;
    }

    /// Frees the codec of a batch that is not read to its end.
    void release() {
        if (pieces != null) pieces.close();
    }

    public long offset() {
        return offset;
    }

    /// -1 if the record has no timestamp.
    public long timestampMs() {
        return timestampMs;
    }

    /// The array that holds the key and the value. It is never changed, so it stays valid after [#nextPiece].
    public byte[] array() {
        return array;
    }

    public int keyStart() {
        return keyStart;
    }

    /// -1 for a null key.
    public int keyLength() {
        return keyLength;
    }

    public int valueStart() {
        return valueStart;
    }

    /// -1 for a tombstone.
    public int valueLength() {
        return valueLength;
    }

    public @Nullable ByteBuffer key() {
        return keyLength < 0
                ? null
                : ByteBuffer.wrap(array(), keyStart, keyLength).slice();
    }

    public @Nullable ByteBuffer value() {
        return valueLength < 0
                ? null
                : ByteBuffer.wrap(array(), valueStart, valueLength).slice();
    }

    public boolean hasHeaders() {
        return array()[headersStart] != 0;
    }

    public List<Header> headers() {
        if (!hasHeaders()) return List.of();
        ByteBuffer in = ByteBuffer.wrap(array()).position(headersStart);
        List<Header> headers = new ArrayList<>();
        for (int left = ByteUtils.readVarint(in); left > 0; left--)
            headers.add(new RecordHeader(requireNonNull(field(in)), field(in)));
        return Collections.unmodifiableList(headers);
    }

    private static @Nullable ByteBuffer field(ByteBuffer in) {
        int length = ByteUtils.readVarint(in);
        if (length < 0) return null;
        ByteBuffer field = in.slice(in.position(), length);
        in.position(in.position() + length);
        return field;
    }

    /// The current record, which stays valid when the decoder moves on.
    RecordView view() {
        return new RecordView(
                offset,
                timestampMs,
                keyLength < 0 ? null : new ByteRange(array(), keyStart, keyStart + keyLength),
                valueLength < 0 ? null : new ByteRange(array(), valueStart, valueStart + valueLength),
                new ByteRange(array(), headersStart, position),
                null,
                null,
                RecordView.SAME_PATHS);
    }

    /// The current record, without a reference to the other records of its piece.
    private Record detached(DefaultRecordBatch batch, IntConsumer beforeLarge) {
        if (headerBytes() > BatchPieces.PIECE_BYTES)
            beforeLarge.accept(Math.clamp(position - recordPosition + headerBytes(), 0, Integer.MAX_VALUE));
        boolean isAlone = position - recordPosition == array.length;
        ByteBuffer record = ByteBuffer.wrap(isAlone ? array : Arrays.copyOfRange(array, recordPosition, position));
        return DefaultRecord.readFrom(
                record, baseOffset, batch.baseTimestamp(), batch.baseSequence(), hasAppendTime ? timestampMs : null);
    }
}
