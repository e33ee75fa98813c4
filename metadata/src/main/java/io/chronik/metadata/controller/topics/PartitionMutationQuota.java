package io.chronik.metadata.controller.topics;

import org.apache.kafka.common.errors.ThrottlingQuotaExceededException;

/// How many partitions whoever asks may still make and remove.
@FunctionalInterface
public interface PartitionMutationQuota {
    PartitionMutationQuota NONE = _ -> {};

    /// @throws ThrottlingQuotaExceededException when he has to wait first; then nothing is counted
    void take(int partitions);
}
