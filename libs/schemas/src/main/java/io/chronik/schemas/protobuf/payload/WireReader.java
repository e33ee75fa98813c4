package io.chronik.schemas.protobuf.payload;

import static com.google.protobuf.WireFormat.WIRETYPE_END_GROUP;
import static com.google.protobuf.WireFormat.WIRETYPE_FIXED32;
import static com.google.protobuf.WireFormat.WIRETYPE_FIXED64;
import static com.google.protobuf.WireFormat.WIRETYPE_LENGTH_DELIMITED;
import static com.google.protobuf.WireFormat.WIRETYPE_START_GROUP;
import static com.google.protobuf.WireFormat.WIRETYPE_VARINT;

import java.nio.ByteBuffer;

/// A cursor over Protobuf's encoding that leaves its buffer unchanged.
///
///     field: tag varint ((number << 3) | wire type), then by wire type
///     0 varint | 1 eight bytes | 2 length varint, bytes | 3 fields, up to a tag of type 4 | 5 four bytes
final class WireReader {
    private static final long HIGH_BITS = 0x8080_8080_8080_8080L;

    private final ByteBuffer buffer;
    private int position;
    private int end;

    WireReader(ByteBuffer buffer) {
        this(buffer, buffer.position(), buffer.limit());
    }

    WireReader(ByteBuffer buffer, int position, int end) {
        this.buffer = buffer;
        this.position = position;
        this.end = end;
    }

    boolean hasMore() {
        return position < end;
    }

    int position() {
        return position;
    }

    int tag() throws Mismatch {
        long tag = varint();
        if (tag >>> 32 != 0 || tag >>> 3 == 0) throw new Mismatch("a field number is out of range");
        return (int) tag;
    }

    /// The bits of a varint or a fixed-width value.
    long number(int wireType) throws Mismatch {
        if (wireType == WIRETYPE_VARINT) return varint();
        int start = position;
        advance(wireType == WIRETYPE_FIXED32 ? 4 : 8);
        long bits = 0;
        for (int i = position - 1; i >= start; i--) bits = (bits << 8) | (buffer.get(i) & 0xFF);
        return bits;
    }

    /// Reads a length, and checks that this many bytes follow.
    int length() throws Mismatch {
        long length = varint();
        if (length < 0 || length > end - position) {
            throw new Mismatch("the value's length exceeds the " + (end - position) + " bytes that remain");
        }
        return (int) length;
    }

    /// Reads a length and confines the cursor to it. Returns the argument for [#leave].
    int enter() throws Mismatch {
        int length = length();
        int outerEnd = end;
        end = position + length;
        return outerEnd;
    }

    void leave(int outerEnd) {
        end = outerEnd;
    }

    void advance(int sizeBytes) throws Mismatch {
        if (sizeBytes > end - position) throw cutOff();
        position += sizeBytes;
    }

    /// Skips the value after `tag`, and returns where its content ends: for a group, before the closing tag.
    int skip(int tag, int depth) throws Mismatch {
        switch (tag & 7) {
            case WIRETYPE_VARINT -> varint();
            case WIRETYPE_FIXED64 -> advance(8);
            case WIRETYPE_LENGTH_DELIMITED -> advance(length());
            case WIRETYPE_FIXED32 -> advance(4);
            case WIRETYPE_START_GROUP -> {
                return skipGroup(tag >>> 3, depth + 1);
            }
            case WIRETYPE_END_GROUP -> throw new Mismatch("a group ends that was not started");
            default -> throw new Mismatch("wire type " + (tag & 7) + " does not exist");
        }
        return position;
    }

    /// Reads a length and skips that many bytes, which must be UTF-8 without surrogates or overlong forms.
    void skipUtf8() throws Mismatch {
        int length = length();
        int stop = position + length;
        int i = position;
        while (i < stop) {
            if (stop - i >= Long.BYTES && (buffer.getLong(i) & HIGH_BITS) == 0) i += Long.BYTES;
            else if (buffer.get(i) >= 0) i++;
            else i = afterMultiByteCharacter(i, stop);
        }
        position = stop;
    }

    private int afterMultiByteCharacter(int start, int stop) throws Mismatch {
        int first = buffer.get(start) & 0xFF;
        int size = first >= 0xF0 ? 4 : first >= 0xE0 ? 3 : 2;
        boolean valid = first >= 0xC2 && first <= 0xF4 && size <= stop - start;
        int lowest = first == 0xE0 ? 0xA0 : first == 0xF0 ? 0x90 : 0x80;
        int highest = first == 0xED ? 0x9F : first == 0xF4 ? 0x8F : 0xBF;
        for (int i = 1; valid && i < size; i++) {
            int next = buffer.get(start + i) & 0xFF;
            valid = i == 1 ? (next >= lowest && next <= highest) : (next & 0xC0) == 0x80;
        }
        if (!valid) throw new Mismatch("the string is not valid UTF-8");
        return start + size;
    }

    private int skipGroup(int number, int depth) throws Mismatch {
        Mismatch.requireDepth(depth);
        while (true) {
            int contentEnd = position;
            int tag = tag();
            if (tag == ((number << 3) | WIRETYPE_END_GROUP)) return contentEnd;
            skip(tag, depth);
        }
    }

    private long varint() throws Mismatch {
        long value = 0;
        for (int shift = 0; shift < Long.SIZE; shift += 7) {
            if (position == end) throw cutOff();
            byte next = buffer.get(position++);
            value |= (next & 0x7FL) << shift;
            if (next >= 0) return value;
        }
        throw new Mismatch("a varint is longer than 10 bytes");
    }

    private static Mismatch cutOff() {
        return new Mismatch("the data is cut off in the middle of a field");
    }
}
