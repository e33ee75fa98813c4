package io.chronik.admin.record;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.chronik.admin.schema.RecordPart;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.BiFunction;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.common.utils.internals.ByteUtils;
import org.jspecify.annotations.Nullable;

/// A record in place in its batch. Unlike Kafka's record class, it copies nothing and parses headers only on
/// demand.
///
/// @param typedKey the [typed form][io.chronik.schemas.TypedReader] of a key that has a schema
/// @param typedValue the same for the value
/// @param presentPaths gives the path that a field of the key or the value has in its typed form
record RecordView(
        long offset,
        long timestamp,
        @Nullable ByteRange key,
        @Nullable ByteRange value,
        ByteRange headers,
        @Nullable ByteRange typedKey,
        @Nullable ByteRange typedValue,
        BiFunction<RecordPart, String, String> presentPaths) {
    static final BiFunction<RecordPart, String, String> SAME_PATHS = (_, path) -> path;

    private static final int MAX_VARINT_BYTES = 5;

    @FunctionalInterface
    interface HeaderTest {
        boolean test(ByteRange name, @Nullable ByteRange value);
    }

    /// Wraps a consumer's record, and encodes its headers as they are in a batch.
    static RecordView of(ConsumerRecord<byte[], byte[]> record) {
        Header[] headers = record.headers().toArray();
        int maxBytes = MAX_VARINT_BYTES;
        for (Header header : headers)
            maxBytes += 2 * MAX_VARINT_BYTES
                    + Utils.utf8Length(header.key())
                    + (header.value() == null ? 0 : header.value().length);
        ByteBuffer encoded = ByteBuffer.wrap(new byte[maxBytes]);
        ByteUtils.writeVarint(headers.length, encoded);
        for (Header header : headers) {
            write(header.key().getBytes(UTF_8), encoded);
            write(header.value(), encoded);
        }
        return new RecordView(
                record.offset(),
                record.timestamp(),
                whole(record.key()),
                whole(record.value()),
                new ByteRange(encoded.array(), 0, encoded.position()),
                null,
                null,
                SAME_PATHS);
    }

    private static void write(byte @Nullable [] bytes, ByteBuffer out) {
        ByteUtils.writeVarint(bytes == null ? -1 : bytes.length, out);
        if (bytes != null) out.put(bytes);
    }

    private static @Nullable ByteRange whole(byte @Nullable [] bytes) {
        return bytes == null ? null : new ByteRange(bytes, 0, bytes.length);
    }

    int sizeBytes() {
        return (key == null ? 0 : key.size()) + (value == null ? 0 : value.size()) + headers.size();
    }

    /// The value of the last header with this name; null if there is none.
    @Nullable
    ByteRange lastHeader(byte[] name) {
        if (headers.size() <= name.length) return null;
        ByteBuffer in = headers.buffer();
        ByteRange last = null;
        for (int left = ByteUtils.readVarint(in); left > 0; left--) {
            ByteRange key = requireNonNull(ByteRange.next(in));
            ByteRange value = ByteRange.next(in);
            if (Arrays.equals(key.array(), key.from(), key.to(), name, 0, name.length)) last = value;
        }
        return last;
    }

    boolean anyHeader(HeaderTest test) {
        if (headers.size() <= 1) return false;
        ByteBuffer in = headers.buffer();
        for (int left = ByteUtils.readVarint(in); left > 0; left--) {
            if (test.test(requireNonNull(ByteRange.next(in)), ByteRange.next(in))) return true;
        }
        return false;
    }
}
