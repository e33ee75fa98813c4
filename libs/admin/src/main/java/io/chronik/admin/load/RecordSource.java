package io.chronik.admin.load;

import io.chronik.protocol.Failure;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Records that can be read several times, so that all are checked before the first is sent.
public interface RecordSource {
    @SuppressWarnings("ArrayRecordComponent") // bytes on their way to the producer, never compared
    record Entry(byte @Nullable [] key, byte[] value) {}

    interface Cursor {
        /// Empty at the end.
        ///
        /// @throws Failure that names the line
        Optional<Entry> next();
    }

    /// Starts at the first record.
    Cursor open();

    /// Reads every record, and throws the [Failure] of the first that is not valid.
    default void check() {
        Cursor cursor = open();
        Optional<Entry> entry = cursor.next();
        while (entry.isPresent()) entry = cursor.next();
    }
}
