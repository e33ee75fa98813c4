package io.chronik.schemas.avro;

import io.chronik.schemas.SchemaLimits;
import java.util.Arrays;

/// Builds a payload in Avro's binary encoding, up to a limit, and can take back what it wrote last.
final class BinaryOutput {
    private static final int MAX_BYTES = SchemaLimits.MAX_DECODED_CHARS;

    private byte[] bytes = new byte[256];
    private int size;

    int size() {
        return size;
    }

    void truncate(int sizeBytes) {
        size = sizeBytes;
    }

    void writeLong(long value) throws AvroMismatch {
        long zigzag = (value << 1) ^ (value >> 63);
        for (; (zigzag & ~0x7fL) != 0; zigzag >>>= 7) {
            writeByte((int) zigzag | 0x80);
        }
        writeByte((int) zigzag);
    }

    void writeLittleEndian(long bits, int sizeBytes) throws AvroMismatch {
        for (int i = 0; i < sizeBytes; i++) {
            writeByte((int) (bits >>> (i * Byte.SIZE)));
        }
    }

    void writeWithLength(byte[] value) throws AvroMismatch {
        writeLong(value.length);
        write(value);
    }

    void write(byte[] value) throws AvroMismatch {
        reserve(value.length);
        System.arraycopy(value, 0, bytes, size, value.length);
        size += value.length;
    }

    void fill(int value, int count) throws AvroMismatch {
        reserve(count);
        Arrays.fill(bytes, size, size + count, (byte) value);
        size += count;
    }

    void writeByte(int value) throws AvroMismatch {
        reserve(1);
        bytes[size++] = (byte) value;
    }

    byte[] toByteArray() {
        return Arrays.copyOf(bytes, size);
    }

    private void reserve(int count) throws AvroMismatch {
        if (count > MAX_BYTES - size) {
            throw AvroMismatch.limit("the encoded value is larger than the limit of " + MAX_BYTES + " bytes");
        }
        if (size + count > bytes.length) {
            bytes = Arrays.copyOf(bytes, Math.clamp(2L * bytes.length, size + count, MAX_BYTES));
        }
    }
}
