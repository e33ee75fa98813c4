package io.chronik.schemas.protobuf.payload;

import static com.google.protobuf.WireFormat.WIRETYPE_END_GROUP;
import static com.google.protobuf.WireFormat.WIRETYPE_FIXED32;
import static com.google.protobuf.WireFormat.WIRETYPE_LENGTH_DELIMITED;
import static com.google.protobuf.WireFormat.WIRETYPE_START_GROUP;
import static com.google.protobuf.WireFormat.WIRETYPE_VARINT;

import java.io.ByteArrayOutputStream;

/// Writes the encoding that [WireReader] reads.
final class WireWriter {
    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

    void numberField(FieldLayout field, long bits) {
        tag(field, field.wireType);
        number(field.wireType, bits);
    }

    /// A string, bytes, a message, a group, or a run of packed numbers.
    void contentField(FieldLayout field, byte[] content) {
        if (field.wireType == WIRETYPE_START_GROUP) {
            tag(field, WIRETYPE_START_GROUP);
            bytes.writeBytes(content);
            tag(field, WIRETYPE_END_GROUP);
        } else {
            tag(field, WIRETYPE_LENGTH_DELIMITED);
            varint(content.length);
            bytes.writeBytes(content);
        }
    }

    void number(int wireType, long bits) {
        if (wireType == WIRETYPE_VARINT) {
            varint(bits);
            return;
        }
        int width = wireType == WIRETYPE_FIXED32 ? Integer.SIZE : Long.SIZE;
        for (int shift = 0; shift < width; shift += Byte.SIZE) bytes.write((int) (bits >>> shift));
    }

    byte[] toByteArray() {
        return bytes.toByteArray();
    }

    private void tag(FieldLayout field, int wireType) {
        varint(((long) field.number << 3) | wireType);
    }

    private void varint(long value) {
        long rest = value;
        for (; rest >>> 7 != 0; rest >>>= 7) bytes.write((int) rest | 0x80);
        bytes.write((int) rest);
    }
}
