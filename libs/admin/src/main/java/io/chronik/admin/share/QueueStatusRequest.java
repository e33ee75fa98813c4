package io.chronik.admin.share;

import io.chronik.base.Tags;
import io.chronik.protocol.extension.Extension;
import java.util.List;

/// Asks any node for the state of share partitions. Like DescribeShareGroupOffsets, it needs DESCRIBE on each group
/// and on each topic.
///
/// @param maxHolds the most [holds][QueueStatus.Hold] to list for one partition
public record QueueStatusRequest(List<QueuePartition> partitions, int maxHolds) {
    /// Keeps a request below the size limit of an extension, with names of the usual length.
    public static final int MAX_PARTITIONS = 2_000;

    /// One entry for each requested partition, in the order of the request.
    public record Response(List<QueueStatus.Result> partitions) {}

    public static Extension<QueueStatusRequest, Response> extension() {
        return new Extension<>(Tags.QUEUE_STATUS, "the status of queues", QueueStatusRequest.class, Response.class);
    }
}
