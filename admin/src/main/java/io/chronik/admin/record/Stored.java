package io.chronik.admin.record;

import static java.util.Objects.requireNonNull;

import java.nio.ByteBuffer;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.utils.internals.ByteUtils;
import org.jspecify.annotations.Nullable;

/// A record where it lies in its batch. Unlike Kafka's class it copies nothing, and leaves the headers unread.
record Stored(
        long offset,
        long timestamp,
        @Nullable Run key,
        @Nullable Run value,
        Run headers) {
    @FunctionalInterface
    interface HeaderTest {
        boolean test(Run name, @Nullable Run value);
    }

    ///     length | attributes 1 | timestamp delta | offset delta | key | value | headers
    static Stored next(ByteBuffer in, DefaultRecordBatch batch) {
        int size = ByteUtils.readVarint(in);
        int end = in.position() + size;
        in.get();
        long created = batch.baseTimestamp() + ByteUtils.readVarlong(in);
        long offset = batch.baseOffset() + ByteUtils.readVarint(in);
        Run key = Run.next(in);
        Run value = Run.next(in);
        Run headers = new Run(in.array(), in.arrayOffset() + in.position(), in.arrayOffset() + end);
        in.position(end);
        return new Stored(
                offset,
                batch.timestampType() == TimestampType.LOG_APPEND_TIME ? batch.maxTimestamp() : created,
                key,
                value,
                headers);
    }

    boolean anyHeader(HeaderTest test) {
        if (headers.size() <= 1) return false;
        ByteBuffer in = headers.buffer();
        for (int left = ByteUtils.readVarint(in); left > 0; left--) {
            if (test.test(requireNonNull(Run.next(in)), Run.next(in))) return true;
        }
        return false;
    }
}
