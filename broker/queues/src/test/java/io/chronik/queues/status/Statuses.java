package io.chronik.queues.status;

import io.chronik.admin.share.QueueCounts;
import io.chronik.log.TestLogs;
import io.chronik.queues.partition.QueueSettings;
import io.chronik.queues.partition.SharePartitionStatus;
import io.chronik.queues.partition.Totals;
import io.chronik.queues.runtime.PartitionStatus;
import io.chronik.queues.runtime.QueueConfig;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.TopicIdPartition;

/// Builds the runtime's status of a share partition.
final class Statuses {
    private Statuses() {}

    static PartitionStatus stalled(String group, SharePartitionStatus.Stall stall, long waiting, long unread) {
        return of(group, TestLogs.ID, queue(stall, waiting, unread, 0));
    }

    static PartitionStatus accepted(int partition, long count) {
        var id = new TopicIdPartition(TestLogs.ID.topicId(), partition, "orders");
        return of("workers", id, queue(SharePartitionStatus.Stall.NONE, 0, 0, count));
    }

    private static SharePartitionStatus queue(
            SharePartitionStatus.Stall stall, long waiting, long unread, long accepted) {
        var totals = new Totals();
        totals.add(Totals.Outcome.ACCEPTED, accepted);
        return new SharePartitionStatus(
                0, 0, new QueueCounts(waiting, 0, 0, 0, 0, 0, 0), unread, 0, false, stall, List.of(), totals);
    }

    private static PartitionStatus of(String group, TopicIdPartition id, SharePartitionStatus queue) {
        return new PartitionStatus(
                group,
                id,
                100,
                new QueueConfig(QueueSettings.DEFAULTS, false, "latest"),
                queue,
                0,
                false,
                Optional.empty());
    }
}
