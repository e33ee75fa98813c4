package io.chronik.metadata.controller.topics;

import org.apache.kafka.common.errors.ThrottlingQuotaExceededException;

/// A client's quota for creating and deleting partitions (KIP-599).
@FunctionalInterface
public interface PartitionMutationQuota {
    PartitionMutationQuota NONE = _ -> {};

    /// @throws ThrottlingQuotaExceededException if the client must wait first; nothing is charged then
    void take(int partitions);
}
