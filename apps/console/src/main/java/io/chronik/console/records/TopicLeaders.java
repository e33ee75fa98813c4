package io.chronik.console.records;

import io.chronik.admin.cluster.Topics;
import io.chronik.admin.record.Decoding;
import io.chronik.admin.record.FoundRecord;
import io.chronik.admin.record.LeaderClient;
import io.chronik.admin.record.Search;
import io.chronik.console.api.TopicRoutes;
import io.chronik.console.client.ClientPool;
import io.chronik.http.Call;
import io.chronik.http.Parameter;
import io.chronik.http.protocol.HttpError;
import io.chronik.protocol.AdminResults;
import io.chronik.protocol.NodeClient;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;

/// The partition leaders of the topic that a request names, reached as the request's user.
record TopicLeaders(
        ClientPool clients,
        Call call,
        TopicDescription description,
        Map<TopicPartition, Node> leaders,
        IsolationLevel isolation,
        Decoding decoding) {
    static final Parameter ISOLATION =
            Parameter.choice("isolation", "The consumer's isolation level.", "read_uncommitted", "read_committed");

    static final Parameter RAW = Parameter.flag("raw", "Uses the stored bytes of keys and values that have a schema.");

    static TopicLeaders of(ClientPool clients, Call call) {
        TopicDescription topic = TopicRoutes.named(clients.admin(call), call);
        boolean committed = ISOLATION.chosen(call).equals("read_committed");
        return new TopicLeaders(
                clients,
                call,
                topic,
                Topics.leaders(List.of(topic)),
                committed ? IsolationLevel.READ_COMMITTED : IsolationLevel.READ_UNCOMMITTED,
                RAW.isSet(call) ? Decoding.NONE : new Decoding(clients.decoder(call), topic.name()));
    }

    /// @throws HttpError if the partition does not exist or has no leader
    TopicPartition partition(long index) {
        int count = description.partitions().size();
        if (index >= count)
            throw new HttpError(
                    404, "topic " + description.name() + " has no partition " + index + "; it has " + count);
        TopicPartition partition = new TopicPartition(description.name(), (int) index);
        if (!leaders.containsKey(partition)) throw new HttpError(503, "partition " + partition + " has no leader");
        return partition;
    }

    /// The partitions without a leader.
    List<Integer> offline() {
        return IntStream.range(0, description.partitions().size())
                .filter(index -> !leaders.containsKey(new TopicPartition(description.name(), index)))
                .boxed()
                .toList();
    }

    LeaderClient leader(NodeClient client, TopicPartition partition) {
        return new LeaderClient(client, AdminResults.resultFor(partition, leaders), isolation);
    }

    /// The complete record. Empty if it was deleted or compacted, or if the offset holds a transaction marker.
    Optional<FoundRecord> read(RecordPosition position, Search.Budget budget) {
        TopicPartition partition = partition(position.partition());
        return clients.withNodeClient(
                        call,
                        client -> Search.first(
                                leader(client, partition).log(partition),
                                position.offset(),
                                Integer.MAX_VALUE,
                                budget,
                                decoding))
                .filter(found -> found.offset() == position.offset());
    }
}
