package io.chronik.queues.runtime;

import io.chronik.admin.share.QueueStatus.Stall;
import io.chronik.queues.partition.SharePartitionStatus;
import java.util.Optional;
import org.apache.kafka.common.TopicIdPartition;

/// A share partition at one moment, for operators.
///
/// @param endOffset the high watermark, or the last stable offset for a `read_committed` group
/// @param redriven dead letters that were returned to the group and are not counted in `queue`
/// @param isCounting whether the ledger has yet to say how many those are now
/// @param obstacle what keeps failing, outside the share partition itself
public record PartitionStatus(
        String groupId,
        TopicIdPartition partition,
        long endOffset,
        QueueConfig config,
        SharePartitionStatus queue,
        long redriven,
        boolean isCounting,
        Optional<Stall> obstacle) {}
