package io.chronik.server.fetch;

import io.chronik.replication.Partition;
import io.chronik.replication.PartitionView;
import io.chronik.server.net.response.SliceRecords;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FetchResponse;
import org.jspecify.annotations.Nullable;

/// The result of reading one target. A waiting fetch watches `replica` for changes from the view `seen`; both are
/// null if there is no local replica. It holds a file slice until it is sent or [released][#release].
record FetchedPartition(
        FetchTarget target,
        String topicName,
        PartitionData data,
        @Nullable Partition replica,
        @Nullable PartitionView seen) {

    int sizeBytes() {
        return data.records() == null ? 0 : data.records().sizeInBytes();
    }

    Errors error() {
        return Errors.forCode(data.errorCode());
    }

    /// Whether the response must be sent immediately, regardless of `fetch.min.bytes`.
    boolean urgent() {
        return error() != Errors.NONE
                || data.divergingEpoch().epoch() >= 0
                || data.preferredReadReplica() != FetchResponse.INVALID_PREFERRED_REPLICA_ID;
    }

    void release() {
        if (data.records() instanceof SliceRecords(var slice)) slice.close();
    }
}
