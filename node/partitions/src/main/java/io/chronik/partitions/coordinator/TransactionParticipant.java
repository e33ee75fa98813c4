package io.chronik.partitions.coordinator;

import io.chronik.log.batch.EndMarker;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicPartition;

/// A coordinator whose internal topic takes transactional writes, as `__consumer_offsets` does. Transaction markers
/// for that topic must go through the coordinator, which holds the pending writes in memory.
@FunctionalInterface
public interface TransactionParticipant {
    /// Appends `marker` to `partition`, and completes when it is committed. Fails with a coordinator's error code,
    /// such as NOT_COORDINATOR. Any thread.
    CompletableFuture<Void> completeTransaction(TopicPartition partition, EndMarker marker, short transactionVersion);
}
