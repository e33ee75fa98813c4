package io.chronik.registry.state;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.UUID;

/// Writes the fields of a key or a value for [ChangeCodec].
final class BinaryFieldWriter {
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();

    BinaryFieldWriter int8(int value) {
        out.write(value);
        return this;
    }

    BinaryFieldWriter int32(int value) {
        out.writeBytes(ByteBuffer.allocate(Integer.BYTES).putInt(value).array());
        return this;
    }

    BinaryFieldWriter int64(long value) {
        out.writeBytes(ByteBuffer.allocate(Long.BYTES).putLong(value).array());
        return this;
    }

    BinaryFieldWriter guid(UUID guid) {
        return int64(guid.getMostSignificantBits()).int64(guid.getLeastSignificantBits());
    }

    BinaryFieldWriter string(String text) {
        byte[] bytes = text.getBytes(UTF_8);
        int32(bytes.length);
        out.writeBytes(bytes);
        return this;
    }

    byte[] toBytes() {
        return out.toByteArray();
    }
}
