package io.chronik.server.net.response;

import io.chronik.log.read.LogSlice;
import org.apache.kafka.common.record.internal.BaseRecords;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordsSend;

/// File bytes as the records of a Fetch response. The encoder sends them with sendfile where it can, and closes the
/// slice when they are sent or the connection is gone.
public record SliceRecords(LogSlice slice) implements BaseRecords {
    /// The records of `slice`. An empty slice is closed and yields empty records.
    public static BaseRecords orEmpty(LogSlice slice) {
        if (slice.sizeBytes() > 0) return new SliceRecords(slice);
        slice.close();
        return MemoryRecords.EMPTY;
    }

    @Override
    public int sizeInBytes() {
        return slice.sizeBytes();
    }

    @Override
    public RecordsSend<? extends BaseRecords> toSend() {
        throw new UnsupportedOperationException("the response encoder sends slices itself");
    }
}
