package io.chronik.admin.record;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import org.apache.kafka.common.utils.internals.ByteUtils;
import org.jspecify.annotations.Nullable;

/// A view of the bytes `[from, to)` of an array that it does not own.
@SuppressWarnings("ArrayRecordComponent") // Never compared.
record ByteRange(byte[] array, int from, int to) {
    /// Reads a length-prefixed range from `in`. Returns null for a length of -1.
    static @Nullable ByteRange next(ByteBuffer in) {
        int size = ByteUtils.readVarint(in);
        if (size < 0) return null;
        int from = in.arrayOffset() + in.position();
        in.position(in.position() + size);
        return new ByteRange(in.array(), from, from + size);
    }

    static ByteRange of(String text) {
        byte[] bytes = text.getBytes(UTF_8);
        return new ByteRange(bytes, 0, bytes.length);
    }

    int size() {
        return to - from;
    }

    ByteBuffer buffer() {
        return ByteBuffer.wrap(array, from, size());
    }

    String text() {
        return new String(array, from, size(), UTF_8);
    }
}
