package io.chronik.simulator;

import io.chronik.log.read.LogSlice;
import io.chronik.net.response.SliceRecords;
import java.io.IOException;
import java.io.UncheckedIOException;
import org.apache.kafka.common.record.internal.BaseRecords;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.jspecify.annotations.Nullable;

/// What a socket does with the records of a response.
public final class SentRecords {
    private SentRecords() {}

    /// Copies a log slice, and closes it.
    public static MemoryRecords of(@Nullable BaseRecords records) {
        if (!(records instanceof SliceRecords sliced))
            return records == null ? MemoryRecords.EMPTY : (MemoryRecords) records;
        try (LogSlice slice = sliced.slice()) {
            return MemoryRecords.readableRecords(slice.copy());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
