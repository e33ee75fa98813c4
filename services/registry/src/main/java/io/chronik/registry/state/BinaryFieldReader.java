package io.chronik.registry.state;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.UUID;

/// Reads what [BinaryFieldWriter] wrote. Throws [UnreadableRecordException] rather than read past the end.
final class BinaryFieldReader {
    private final byte[] bytes;
    private int position;

    BinaryFieldReader(byte[] bytes) {
        this.bytes = bytes;
    }

    byte int8() {
        return bytes[take(1)];
    }

    int int32() {
        int at = take(Integer.BYTES);
        return bytes[at] << 24 | (bytes[at + 1] & 0xff) << 16 | (bytes[at + 2] & 0xff) << 8 | (bytes[at + 3] & 0xff);
    }

    long int64() {
        return (long) int32() << 32 | Integer.toUnsignedLong(int32());
    }

    UUID guid() {
        return new UUID(int64(), int64());
    }

    String string() {
        int length = int32();
        return length == 0 ? "" : new String(bytes, take(length), length, UTF_8);
    }

    void requireEnd() {
        if (position < bytes.length) throw new UnreadableRecordException("it has extra bytes from byte " + position);
    }

    private int take(int length) {
        if (length < 0 || length > bytes.length - position) {
            throw new UnreadableRecordException("the field at byte " + position + " is truncated");
        }
        position += length;
        return position - length;
    }
}
