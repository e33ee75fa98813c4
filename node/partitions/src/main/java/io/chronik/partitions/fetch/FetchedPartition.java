package io.chronik.partitions.fetch;

import io.chronik.net.response.SliceRecords;
import io.chronik.replication.PartitionView;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.FetchResponse;
import org.jspecify.annotations.Nullable;

/// One partition's part of a response. `readable` is the view to read its records from, or null if there are none
/// for the consumer. Once they are read, `data` holds a slice until it is sent or [released][#release].
record FetchedPartition(
        SessionPartition source,
        FetchTarget target,
        PartitionData data,
        @Nullable PartitionView readable,
        boolean loading) {
    FetchedPartition(
            SessionPartition source, FetchTarget target, PartitionData data, @Nullable PartitionView readable) {
        this(source, target, data, readable, false);
    }

    /// This partition without records, because something must be downloaded first. Its session is woken then.
    FetchedPartition awaiting(CompletableFuture<?> ready) {
        source.runWhen(ready);
        return new FetchedPartition(source, target, data.setRecords(MemoryRecords.EMPTY), null, true);
    }

    int sizeBytes() {
        return data.records().sizeInBytes();
    }

    boolean failed() {
        return data.errorCode() != Errors.NONE.code();
    }

    /// Whether the response must be sent immediately, regardless of `fetch.min.bytes`.
    boolean urgent() {
        return failed()
                || data.divergingEpoch().epoch() >= 0
                || data.preferredReadReplica() != FetchResponse.INVALID_PREFERRED_REPLICA_ID;
    }

    void release() {
        if (data.records() instanceof SliceRecords(var slice)) slice.close();
    }
}
