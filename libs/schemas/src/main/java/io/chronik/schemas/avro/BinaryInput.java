package io.chronik.schemas.avro;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/// A cursor over a payload in Avro's binary encoding. Every length is compared with the bytes that are left before it
/// is used. The buffer's own position does not move.
final class BinaryInput {
    /// The array items of one payload that take no bytes, such as nulls. A few bytes can claim billions of them.
    static final int MAX_EMPTY_ITEMS = 100_000;

    private static final long HIGH_BITS = 0x8080808080808080L;

    private final ByteBuffer buffer;
    private final int end;
    private int position;
    private long emptyItems;

    BinaryInput(ByteBuffer buffer) {
        this.buffer = buffer.order() == ByteOrder.BIG_ENDIAN ? buffer : buffer.duplicate();
        this.position = buffer.position();
        this.end = buffer.limit();
    }

    int position() {
        return position;
    }

    /// Another cursor at the same position.
    BinaryInput rest() {
        return new BinaryInput(buffer.slice(position, end - position));
    }

    void expectEnd() throws AvroMismatch {
        if (position != end) {
            throw new AvroMismatch("the payload has " + (end - position) + " more bytes after the end of the value");
        }
    }

    boolean readBoolean() throws AvroMismatch {
        byte value = buffer.get(skip(1));
        if (value != 0 && value != 1) {
            throw new AvroMismatch("a boolean is neither 0 nor 1");
        }
        return value == 1;
    }

    int readInt() throws AvroMismatch {
        int start = position;
        long value = readLong();
        if (value != (int) value || position - start > 5) {
            throw new AvroMismatch("an int has more than 32 bits");
        }
        return (int) value;
    }

    long readLong() throws AvroMismatch {
        long zigzag = 0;
        for (int shift = 0; ; shift += 7) {
            byte next = buffer.get(skip(1));
            if (shift == 63 && (next & 0xfe) != 0) {
                throw new AvroMismatch("a number has more than 64 bits");
            }
            zigzag |= (next & 0x7fL) << shift;
            if (next >= 0) {
                return (zigzag >>> 1) ^ -(zigzag & 1);
            }
        }
    }

    float readFloat() throws AvroMismatch {
        return Float.intBitsToFloat(Integer.reverseBytes(buffer.getInt(skip(Float.BYTES))));
    }

    double readDouble() throws AvroMismatch {
        return Double.longBitsToDouble(Long.reverseBytes(buffer.getLong(skip(Double.BYTES))));
    }

    /// The index of an enum's symbol or of a union's branch.
    int readIndex(int count, String what) throws AvroMismatch {
        int index = readInt();
        if (index < 0 || index >= count) {
            throw new AvroMismatch("the index is not that of one of the " + count + " " + what);
        }
        return index;
    }

    /// The size of a string, of bytes, or of a block.
    int readLength() throws AvroMismatch {
        long length = readLong();
        if (length < 0) {
            throw new AvroMismatch("a length is negative");
        }
        if (length > end - position) {
            throw new AvroMismatch("a length exceeds the " + (end - position) + " bytes that are left of the payload");
        }
        return (int) length;
    }

    byte[] readBytes(int sizeBytes) throws AvroMismatch {
        int start = skip(sizeBytes);
        byte[] bytes = new byte[sizeBytes];
        buffer.get(start, bytes);
        return bytes;
    }

    /// Checks the item count of a block of an array or map, whose items follow.
    void expectItems(long count, boolean itemsAreEmpty) throws AvroMismatch {
        if (count < 0 || (!itemsAreEmpty && count > end - position)) {
            throw new AvroMismatch(
                    "an item count exceeds the " + (end - position) + " bytes that are left of the payload");
        }
        if (itemsAreEmpty) {
            if (count > MAX_EMPTY_ITEMS - emptyItems) {
                throw AvroMismatch.limit("arrays have more than " + MAX_EMPTY_ITEMS + " items that take no bytes");
            }
            emptyItems += count;
        }
    }

    /// Returns the position of the first skipped byte.
    int skip(int sizeBytes) throws AvroMismatch {
        int start = position;
        if (sizeBytes > end - start) {
            throw new AvroMismatch("the payload is truncated");
        }
        position = start + sizeBytes;
        return start;
    }

    /// Skips a string, and checks that it is UTF-8.
    void skipString() throws AvroMismatch {
        int at = skip(readLength());
        int stringEnd = position;
        while (at < stringEnd) {
            if (stringEnd - at >= Long.BYTES && (buffer.getLong(at) & HIGH_BITS) == 0) {
                at += Long.BYTES;
            } else {
                at = buffer.get(at) >= 0 ? at + 1 : skipMultiByteCharacter(at, stringEnd);
            }
        }
    }

    /// RFC 3629: the shortest form only, no surrogates, and nothing above U+10FFFF.
    private int skipMultiByteCharacter(int start, int stringEnd) throws AvroMismatch {
        int lead = buffer.get(start) & 0xff;
        int size = lead >= 0xf0 ? 4 : lead >= 0xe0 ? 3 : 2;
        boolean valid = lead >= 0xc2 && lead <= 0xf4 && size <= stringEnd - start;
        int codePoint = lead & (0x7f >> size);
        for (int i = 1; valid && i < size; i++) {
            int next = buffer.get(start + i);
            valid = (next & 0xc0) == 0x80;
            codePoint = (codePoint << 6) | (next & 0x3f);
        }
        int smallest = size == 4 ? 0x10000 : size == 3 ? 0x800 : 0x80;
        boolean surrogate = codePoint >= Character.MIN_SURROGATE && codePoint <= Character.MAX_SURROGATE;
        if (!valid || codePoint < smallest || codePoint > Character.MAX_CODE_POINT || surrogate) {
            throw new AvroMismatch("a string is not valid UTF-8");
        }
        return start + size;
    }
}
