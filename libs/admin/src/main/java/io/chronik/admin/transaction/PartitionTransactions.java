package io.chronik.admin.transaction;

import io.chronik.admin.cluster.Topics;
import io.chronik.admin.transaction.PartitionTransaction.Writer;
import io.chronik.protocol.AdminResults;
import io.chronik.protocol.Failure;
import io.chronik.protocol.Offsets;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;

/// The open transactions in partitions, as reported by their leaders. `ends` are the high watermarks.
public record PartitionTransactions(Map<Writer, PartitionTransaction> writes, Map<TopicPartition, Long> ends) {
    /// Covers all partitions whose last stable offset is below the high watermark.
    public static PartitionTransactions everywhere(Admin admin) {
        Set<TopicPartition> led = Topics.leaders(Topics.all(admin)).keySet();
        // In this order, a partition that receives records in between is inspected rather than missed.
        Map<TopicPartition, Long> stable = new Offsets(admin, IsolationLevel.READ_COMMITTED).endsOfExisting(led);
        Map<TopicPartition, Long> ends = new Offsets(admin, IsolationLevel.READ_UNCOMMITTED).endsOfExisting(led);
        List<TopicPartition> blocked = led.stream()
                .filter(partition -> stable.getOrDefault(partition, Long.MAX_VALUE) < ends.getOrDefault(partition, 0L))
                .toList();
        return new PartitionTransactions(in(admin, blocked), ends);
    }

    /// Omits partitions whose lookup fails.
    static Map<Writer, PartitionTransaction> in(Admin admin, Collection<TopicPartition> partitions) {
        Map<Writer, PartitionTransaction> writes = new LinkedHashMap<>();
        var responses = admin.describeProducers(partitions);
        for (TopicPartition partition : partitions) {
            try {
                AdminResults.await(responses.partitionResult(partition)).activeProducers().stream()
                        .flatMap(producer -> PartitionTransaction.of(partition, producer).stream())
                        .forEach(write -> writes.put(write.writer(), write));
            } catch (Failure e) {
                // Show the other partitions anyway.
            }
        }
        return writes;
    }

    /// The transactions that no coordinator knows. A coordinator learns of a partition before its first record is
    /// written, and forgets it only after the marker is written. So a transaction is hanging if it was open before
    /// the coordinators were queried, they did not know it, and it is still open afterwards.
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

    /// The number of records that read_committed consumers cannot read until `write` ends: its first record and all
    /// later ones.
    long blockedBy(PartitionTransaction write) {
        return Math.max(0, ends.getOrDefault(write.partition(), 0L) - write.startOffset());
    }
}
