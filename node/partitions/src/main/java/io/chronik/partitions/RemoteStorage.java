package io.chronik.partitions;

import io.chronik.metadata.tier.RemoteLog;
import io.chronik.objectstore.ClusterStore;
import io.chronik.replication.PartitionView;
import io.chronik.replication.RemotePart;
import io.chronik.replication.ReplicaTiering;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.errors.KafkaStorageException;

/// The feature that keeps the older part of tiered logs in an object store. Thread-safe; no method blocks.
public interface RemoteStorage {
    RemoteStorage NONE = new RemoteStorage() {
        @Override
        public RemotePart.Reader reader(TopicIdPartition id, RemoteLog log) {
            return PartitionView::log;
        }

        @Override
        public CompletableFuture<Long> deleteRecords(ReplicaTiering partition, long offset) {
            return CompletableFuture.failedFuture(new KafkaStorageException("This node has no tiered storage."));
        }
    };

    /// Called for each change of `log` while it is served, and for a repair in any mode.
    RemotePart.Reader reader(TopicIdPartition id, RemoteLog log);

    /// Raises the log start offset of a tiered partition that this node leads to `offset`, which is at most its high
    /// watermark. Completes with the new log start offset when that is committed in the metadata, or fails with an
    /// `ApiException`.
    CompletableFuture<Long> deleteRecords(ReplicaTiering partition, long offset);

    /// The store for services that keep objects of their own.
    default Optional<ClusterStore> clusterStore() {
        return Optional.empty();
    }
}
