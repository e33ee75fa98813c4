package io.chronik.admin.transaction;

import io.chronik.admin.AdminResults;
import io.chronik.admin.Failure;
import io.chronik.admin.Offsets;
import io.chronik.admin.cluster.Topics;
import io.chronik.admin.transaction.PartitionTransaction.Writer;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;

/// What is undecided in partitions, as their leaders say. `ends` are the high watermarks.
public record PartitionTransactions(Map<Writer, PartitionTransaction> writes, Map<TopicPartition, Long> ends) {
    /// Of all partitions where readers of committed records have to stop before the end.
    public static PartitionTransactions everywhere(Admin admin) {
        Set<TopicPartition> led = Topics.leaders(Topics.all(admin)).keySet();
        // In this order a partition that gets records meanwhile is looked at, rather than missed.
        Map<TopicPartition, Long> stable = new Offsets(admin, IsolationLevel.READ_COMMITTED).endsOfExisting(led);
        Map<TopicPartition, Long> ends = new Offsets(admin, IsolationLevel.READ_UNCOMMITTED).endsOfExisting(led);
        List<TopicPartition> blocked = led.stream()
                .filter(partition -> stable.getOrDefault(partition, Long.MAX_VALUE) < ends.getOrDefault(partition, 0L))
                .toList();
        return new PartitionTransactions(in(admin, blocked), ends);
    }

    /// Without the partitions that nobody answers for.
    static Map<Writer, PartitionTransaction> in(Admin admin, Collection<TopicPartition> partitions) {
        Map<Writer, PartitionTransaction> writes = new LinkedHashMap<>();
        var answers = admin.describeProducers(partitions);
        for (TopicPartition partition : partitions) {
            try {
                AdminResults.await(answers.partitionResult(partition)).activeProducers().stream()
                        .flatMap(producer -> PartitionTransaction.of(partition, producer).stream())
                        .forEach(write -> writes.put(write.writer(), write));
            } catch (Failure e) {
                // The others are worth showing.
            }
        }
        return writes;
    }

    /// Those whose coordinator does not know them. It hears of a partition before that gets a record, and forgets it
    /// after the end is written there: so what was open before it was asked and still is has no coordinator.
    List<PartitionTransaction> hanging(Admin admin, CoordinatedTransactions coordinated) {
        List<PartitionTransaction> unknown = writes.values().stream()
                .filter(write -> coordinated.owner(write.writer()).isEmpty())
                .toList();
        Map<Writer, PartitionTransaction> still = in(
                admin,
                unknown.stream().map(PartitionTransaction::partition).distinct().toList());
        return unknown.stream()
                .filter(write -> {
                    PartitionTransaction now = still.get(write.writer());
                    return now != null && now.startOffset() == write.startOffset();
                })
                .toList();
    }

    /// How many records readers of committed ones can't have before `write` is decided: its first and all behind it.
    long blockedBy(PartitionTransaction write) {
        return Math.max(0, ends.getOrDefault(write.partition(), 0L) - write.startOffset());
    }
}
