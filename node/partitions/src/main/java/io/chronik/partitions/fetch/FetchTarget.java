package io.chronik.partitions.fetch;

import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.record.internal.RecordBatch;

/// What a consumer asks of one partition. `currentLeaderEpoch` is -1 if the client sent none.
record FetchTarget(int partition, long fetchOffset, int maxBytes, int currentLeaderEpoch, int lastFetchedEpoch) {
    /// In a Fetch, any negative epoch means none. In ListOffsets and OffsetForLeaderEpoch only -1 does.
    static FetchTarget of(FetchPartition partition) {
        return new FetchTarget(
                partition.partition(),
                partition.fetchOffset(),
                partition.partitionMaxBytes(),
                Math.max(RecordBatch.NO_PARTITION_LEADER_EPOCH, partition.currentLeaderEpoch()),
                partition.lastFetchedEpoch());
    }
}
