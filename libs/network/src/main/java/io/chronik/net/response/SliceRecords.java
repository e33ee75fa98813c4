package io.chronik.net.response;

import io.chronik.log.read.LogSlice;
import org.apache.kafka.common.record.internal.BaseRecords;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordsSend;

/// A slice of a log as the records of a Fetch or ShareFetch response. The encoder closes it when its bytes are
/// copied or sent, or the connection is gone.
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
