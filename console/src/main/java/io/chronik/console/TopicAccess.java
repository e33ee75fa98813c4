package io.chronik.console;

import io.chronik.admin.AdminResults;
import io.chronik.admin.NodeClient;
import io.chronik.admin.cluster.Topics;
import io.chronik.admin.record.FoundRecord;
import io.chronik.admin.record.LeaderClient;
import io.chronik.admin.record.Search;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;

/// The partitions of one topic, as a visitor reads them.
record TopicAccess(TopicDescription topic, Map<TopicPartition, Node> leaders, IsolationLevel isolation) {
    static TopicAccess of(Call call) {
        TopicDescription topic = TopicRoutes.named(call);
        boolean committed = call.given()
                .oneOf("isolation", "read_uncommitted", "read_committed")
                .equals("read_committed");
        return new TopicAccess(
                topic,
                Topics.leaders(List.of(topic)),
                committed ? IsolationLevel.READ_COMMITTED : IsolationLevel.READ_UNCOMMITTED);
    }

    /// Refuses one that is not there, or has no leader.
    TopicPartition partition(long index) {
        int count = topic.partitions().size();
        if (index >= count)
            throw new Refusal(404, "topic " + topic.name() + " has no partition " + index + "; it has " + count);
        TopicPartition partition = new TopicPartition(topic.name(), (int) index);
        if (!leaders.containsKey(partition)) throw new Refusal(503, "partition " + partition + " has no leader");
        return partition;
    }

    List<Integer> offline() {
        return IntStream.range(0, topic.partitions().size())
                .filter(index -> !leaders.containsKey(new TopicPartition(topic.name(), index)))
                .boxed()
                .toList();
    }

    LeaderClient leader(NodeClient wire, TopicPartition partition) {
        return new LeaderClient(wire, AdminResults.resultFor(partition, leaders), isolation);
    }

    /// Empty when it is deleted, compacted away or no record.
    Optional<FoundRecord> whole(NodeClient wire, RecordPosition spot, Search.Budget budget) {
        TopicPartition partition = partition(spot.partition());
        return Search.first(leader(wire, partition).log(partition), spot.offset(), Integer.MAX_VALUE, budget)
                .filter(found -> found.offset() == spot.offset());
    }
}
