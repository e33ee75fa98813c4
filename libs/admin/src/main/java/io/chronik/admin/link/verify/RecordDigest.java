package io.chronik.admin.link.verify;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// What is compared of a record. `key`, `value` and `headers` each hold a length in the upper half and a CRC-32C in
/// the lower one, or [#NULL].
public record RecordDigest(long offset, long timestamp, long key, long value, long headers, Visibility visibility) {
    static final long NULL = -1;

    private static final int PACKED_BYTES = 5 * Long.BYTES + 1;
    private static final List<Visibility> VISIBILITIES = List.of(Visibility.values());

    /// What a `read_committed` consumer gets of a record.
    public enum Visibility {
        VISIBLE,
        ABORTED,
        /// The record is at or above the last stable offset.
        UNDECIDED
    }

    ///     offset | timestamp | key | value | headers (int64 each) | visibility: 0 visible, 1 aborted, 2 undecided
    static byte[] pack(List<RecordDigest> records) {
        ByteBuffer out = ByteBuffer.allocate(records.size() * PACKED_BYTES);
        for (RecordDigest each : records) {
            out.putLong(each.offset).putLong(each.timestamp);
            out.putLong(each.key).putLong(each.value).putLong(each.headers);
            out.put((byte) VISIBILITIES.indexOf(each.visibility));
        }
        return out.array();
    }

    static List<RecordDigest> unpack(byte[] packed) {
        List<RecordDigest> records = new ArrayList<>();
        for (ByteBuffer in = ByteBuffer.wrap(packed); in.hasRemaining(); ) {
            records.add(new RecordDigest(
                    in.getLong(), in.getLong(), in.getLong(), in.getLong(), in.getLong(), VISIBILITIES.get(in.get())));
        }
        return records;
    }

    boolean isTombstone() {
        return value == NULL;
    }

    /// How this record of the source differs from the mirror's record at the same offset.
    Optional<String> differenceFrom(RecordDigest mirror) {
        if (key != mirror.key) return Optional.of("the keys differ");
        if (value != mirror.value) return Optional.of("the values differ");
        if (headers != mirror.headers) return Optional.of("the headers differ");
        if (timestamp != mirror.timestamp)
            return Optional.of("the timestamp is " + timestamp + " at the source and " + mirror.timestamp + " here");
        if (visibility == Visibility.ABORTED && mirror.visibility == Visibility.VISIBLE)
            return Optional.of("the record is aborted at the source, but read_committed consumers get it here");
        if (visibility == Visibility.VISIBLE && mirror.visibility == Visibility.ABORTED)
            return Optional.of("the record is committed at the source, but aborted here");
        return Optional.empty();
    }
}
