package io.chronik.junit.hosted;

import io.chronik.metadata.TopicImage;
import io.chronik.protocol.AdminResults;
import io.chronik.replication.Partition;
import io.chronik.replication.PartitionView;
import io.chronik.replication.ReplicaRetention.DeleteRecordsResult;
import io.chronik.server.Node;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;

/// Inspects and empties the partitions directly. DeleteRecords would reject a compacted topic, and requests would make
/// every test wait several times as long.
record LeaderLogs(RunningNodes nodes) {
    boolean wasWritten(String topic) {
        return leaders(topic).values().stream().anyMatch(leader -> leader.view().highWatermark() > 0);
    }

    boolean hasOpenTransaction() {
        return nodes.image().topicsByName().keySet().stream()
                .flatMap(topic -> leaders(topic).values().stream())
                .map(Partition::view)
                .anyMatch(view -> view.lastStableOffset() < view.highWatermark());
    }

    /// A mirror keeps its records.
    void empty(List<String> topics, KeptTopics kept) {
        Map<TopicPartition, CompletableFuture<DeleteRecordsResult>> results = new HashMap<>();
        for (String topic : topics) {
            leaders(topic).forEach((id, leader) -> {
                PartitionView view = leader.view();
                long endOffset = view.highWatermark();
                if (view.startOffset() >= endOffset || view.assignment().isMirror()) return;
                kept.onEmptying(id, endOffset);
                results.put(
                        id.topicPartition(),
                        CompletableFuture.supplyAsync(
                                () -> leader.retention().deleteRecordsBefore(endOffset), leader.lane()::execute));
            });
        }
        // The start offset of a tiered partition is in the metadata.
        Map<TopicPartition, RecordsToDelete> rest = new HashMap<>();
        results.forEach((partition, result) -> {
            if (!(result.join() instanceof DeleteRecordsResult.Deleted))
                rest.put(partition, RecordsToDelete.beforeOffset(-1));
        });
        if (!rest.isEmpty())
            AdminResults.await(nodes.admin().deleteRecords(rest).all());
    }

    /// Waits for them, since the nodes may have just restarted.
    private Map<TopicIdPartition, Partition> leaders(String name) {
        Map<TopicIdPartition, Partition> leaders = new HashMap<>();
        boolean isLed = RunningNodes.await(RunningNodes.TIMEOUT, () -> {
            leaders.clear();
            TopicImage topic = nodes.image().topic(name).orElse(null);
            if (topic == null) return true;
            for (int i = 0; i < topic.partitions().size(); i++) {
                var id = new TopicIdPartition(topic.id(), i, name);
                for (Node node : nodes.nodes()) {
                    node.context()
                            .cluster()
                            .replicas()
                            .find(id)
                            .filter(replica ->
                                    replica.view().leading() && replica.view().servesLatest())
                            .ifPresent(leader -> leaders.put(id, leader));
                }
            }
            return leaders.size() == topic.partitions().size();
        });
        if (!isLed)
            throw new IllegalStateException("cannot clean up the topic " + name + ": a partition has no leader");
        return leaders;
    }
}
