package io.chronik.bench.scale;

import io.chronik.bench.load.Topics;
import io.chronik.bench.machine.ProcessFigures;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponsePartition;

/// Partitions that are numbered from 0, in topics of up to 1,000, with their metadata and a connection to each node.
/// One thread uses it at a time.
final class PartitionSet {
    static final int PER_TOPIC = 1000;

    private final Testbed testbed;
    private final List<String> topics;
    private final List<RawConnection> connections;
    private final int[] leaders;
    private int metadataNode = 1;

    /// Of topics that exist.
    PartitionSet(Testbed testbed, String name, int count) {
        this.testbed = testbed;
        topics = IntStream.range(0, Math.ceilDiv(count, PER_TOPIC))
                .mapToObj(i -> name + "-" + i)
                .toList();
        connections = testbed.cluster().nodes().stream().map(RawConnection::new).toList();
        leaders = new int[count];
        testbed.onClose(() -> connections.forEach(RawConnection::close));
    }

    /// Each partition has a replica on each of the nodes 1 to `replicas`, which lead in turn.
    static PartitionSet create(Testbed testbed, String name, int count, int replicas, Map<String, String> configs) {
        long maxOpenFiles =
                ProcessFigures.maxOpenFiles(testbed.cluster().node(1).pid());
        if (!testbed.isChronik() && count + 500 > maxOpenFiles)
            throw new IllegalStateException("Kafka keeps a file open for each of " + count + " partitions, but may"
                    + " open only " + maxOpenFiles + " in all. Raise `ulimit -n`, or lower --scale-size.");
        PartitionSet set = new PartitionSet(testbed, name, count);
        testbed.phase("create " + count + " partitions", () -> {
            for (int first = 0; first < count; first += PER_TOPIC) {
                Map<Integer, List<Integer>> placement = new HashMap<>();
                for (int partition = 0; partition < Math.min(PER_TOPIC, count - first); partition++) {
                    List<Integer> nodes = new ArrayList<>(
                            IntStream.rangeClosed(1, replicas).boxed().toList());
                    Collections.rotate(nodes, partition);
                    placement.put(partition, nodes);
                }
                NewTopic topic = new NewTopic(set.topic(first), placement).configs(configs);
                Testbed.get(testbed.admin().createTopics(List.of(topic)).all());
                testbed.onProgress(first + placement.size() + " created");
            }
            set.awaitInSync(replicas);
        });
        return set;
    }

    int count() {
        return leaders.length;
    }

    List<Integer> all() {
        return IntStream.range(0, count()).boxed().toList();
    }

    String topic(int index) {
        return topics.get(index / PER_TOPIC);
    }

    TopicPartition id(int index) {
        return new TopicPartition(topic(index), index % PER_TOPIC);
    }

    static int firstIndex(String topic) {
        return PER_TOPIC * Integer.parseInt(topic.substring(topic.lastIndexOf('-') + 1));
    }

    /// Below 1 if none is known.
    int leader(int index) {
        return leaders[index];
    }

    RawConnection connection(int node) {
        return connections.get(node - 1);
    }

    void awaitInSync(int replicas) {
        await("partitions to be in sync", partition -> partition.isrNodes().size() == replicas);
    }

    /// Until exactly these nodes have each partition, in sync.
    void awaitOn(List<Integer> nodes) {
        await(
                "partitions to be on " + nodes,
                partition -> partition.replicaNodes().size() == nodes.size()
                        && partition.isrNodes().containsAll(nodes));
    }

    /// Until each partition has a leader and meets the condition.
    void await(String what, Predicate<MetadataResponsePartition> condition) {
        testbed.awaitNone(
                what,
                () -> count()
                        - (int) refresh().stream()
                                .filter(partition -> partition.leaderId() > 0 && condition.test(partition))
                                .count());
    }

    /// Updates the leaders. Returns nothing if the node is down, and then asks another next time.
    List<MetadataResponsePartition> refresh() {
        var request = new MetadataRequestData().setAllowAutoTopicCreation(false);
        for (String topic : topics) request.topics().add(new MetadataRequestTopic().setName(topic));
        List<MetadataResponsePartition> found = new ArrayList<>();
        try {
            for (var topic : connection(metadataNode)
                    .call(request, new MetadataResponseData())
                    .topics()) {
                int first = firstIndex(topic.name());
                for (var each : topic.partitions()) leaders[first + each.partitionIndex()] = each.leaderId();
                found.addAll(topic.partitions());
            }
        } catch (UncheckedIOException _) {
            metadataNode = metadataNode % connections.size() + 1;
        }
        return found;
    }

    /// Before a retry.
    void backOff(String cause) {
        testbed.onProgress("last retry: " + cause);
        Testbed.sleep(0.05);
        var _ = refresh();
    }

    /// Starts to move all partitions to these nodes.
    void reassign(List<Integer> nodes) {
        for (int first = 0; first < count(); first += PER_TOPIC) {
            Map<TopicPartition, Optional<NewPartitionReassignment>> moves = new HashMap<>();
            for (int index = first; index < Math.min(count(), first + PER_TOPIC); index++)
                moves.put(id(index), Optional.of(new NewPartitionReassignment(nodes)));
            Testbed.get(testbed.admin().alterPartitionReassignments(moves).all());
        }
    }

    void delete() {
        try (Topics admin = new Topics(testbed.cluster().target())) {
            topics.forEach(admin::delete);
        }
    }
}
