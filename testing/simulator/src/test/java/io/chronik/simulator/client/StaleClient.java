package io.chronik.simulator.client;

import io.chronik.api.records.BatchCheck;
import io.chronik.api.request.ApiHandler;
import io.chronik.base.Lane;
import io.chronik.base.MemoryKind;
import io.chronik.base.MemoryPool;
import io.chronik.metadata.ClusterImage;
import io.chronik.net.response.RequestOutcome;
import io.chronik.partitions.api.records.FetchMeter;
import io.chronik.partitions.api.records.LeaderHints;
import io.chronik.partitions.api.records.ListOffsetsHandler;
import io.chronik.partitions.api.records.ProduceHandler;
import io.chronik.partitions.api.records.TransactionVerifier;
import io.chronik.partitions.fetch.FetchHandler;
import io.chronik.partitions.fetch.ReadAuthorizer;
import io.chronik.partitions.fetch.ReadReplicas;
import io.chronik.simulator.Cluster;
import io.chronik.simulator.ServerEnd;
import io.chronik.simulator.SimulatedNode;
import io.chronik.simulator.oracle.Oracle;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.apache.kafka.common.requests.ListOffsetsResponse;

/// Knows what is committed, but sends its requests to any node, through the real handlers and the lease.
///
/// - H1: no node calls a committed offset out of range, or an acknowledged batch out of order.
/// - H2: no node reports an end offset below what was committed before the request.
/// - H3: no node serves a fetch as the leader half a session timeout after it was replaced.
public final class StaleClient {
    /// Has topic names, and no reads from followers.
    private static final short FETCH_VERSION = 10;
    private static final short OTHER_VERSION = 7;

    private record Leadership(int node, int partition) {}

    private final Cluster cluster;
    private final Map<Leadership, Long> endsMs = new HashMap<>();
    private int responses;
    private int successes;

    public StaleClient(Cluster cluster) {
        this.cluster = cluster;
        onCommitted(cluster.image());
        cluster.addCommitListener(this::onCommitted);
    }

    private void onCommitted(ClusterImage image) {
        endsMs.replaceAll((_, endMs) -> Math.min(endMs, cluster.time().nowMs()));
        for (int index = 0; index < cluster.topics().dataCount(); index++)
            endsMs.put(new Leadership(cluster.topics().partition(image, index).leader(), index), Long.MAX_VALUE);
    }

    public int responses() {
        return responses;
    }

    public int successes() {
        return successes;
    }

    public void read(SimulatedNode node, int partition) {
        node.running().filter(SimulatedNode.RunningNode::isServing).ifPresent(running -> {
            long committed = cluster.oracle().committedEndOffset(partition);
            long own = running.partition(partition)
                    .map(replica -> replica.view().highWatermark())
                    .orElse(0L);
            listOffsets(running, partition, committed);
            fetch(running, new Leadership(node.id(), partition), committed);
            fetch(running, new Leadership(node.id(), partition), own);
        });
    }

    private void listOffsets(SimulatedNode.RunningNode node, int partition, long committed) {
        var request = new ListOffsetsRequestData()
                .setReplicaId(-1)
                .setTopics(List.of(new ListOffsetsRequestData.ListOffsetsTopic()
                        .setName(cluster.topics().name(partition))
                        .setPartitions(List.of(new ListOffsetsRequestData.ListOffsetsPartition()
                                .setPartitionIndex(cluster.topics().number(partition))
                                .setTimestamp(ListOffsetsRequest.LATEST_TIMESTAMP)))));
        Lane lane = node.process().exactLane();
        send(node, new ListOffsetsHandler(node.lookup(), lane::execute, lane), request, OTHER_VERSION, response -> {
            var found = ((ListOffsetsResponse) response)
                    .topics()
                    .getFirst()
                    .partitions()
                    .getFirst();
            Oracle.check(
                    found.errorCode() != 0 || found.offset() >= committed || wasTruncated(partition),
                    "H2: %d was committed: %s",
                    committed,
                    found);
        });
    }

    private void fetch(SimulatedNode.RunningNode node, Leadership at, long offset) {
        var request = new FetchRequestData()
                .setTopics(List.of(new FetchRequestData.FetchTopic()
                        .setTopic(cluster.topics().name(at.partition))
                        .setPartitions(List.of(new FetchRequestData.FetchPartition()
                                .setPartition(cluster.topics().number(at.partition))
                                .setFetchOffset(offset)
                                .setPartitionMaxBytes(1)))));
        Lane lane = node.process().exactLane();
        FetchHandler handler = new FetchHandler(
                node.lookup(),
                new ReadReplicas(at.node, node::known, false),
                hints(node),
                new Random(0),
                lane,
                lane::execute,
                FetchMeter.NONE,
                1 << 20,
                ReadAuthorizer.ALL,
                MemoryPool.unlimited(MemoryKind.FETCH_SESSIONS));
        long sentMs = cluster.time().nowMs();
        send(node, handler, request, FETCH_VERSION, response -> {
            Errors error = Errors.forCode(((FetchResponse) response)
                    .data()
                    .responses()
                    .getFirst()
                    .partitions()
                    .getFirst()
                    .errorCode());
            // An offset that more records have followed may have been deleted since.
            boolean isKept = offset == cluster.oracle().committedEndOffset(at.partition)
                    || node.partition(at.partition)
                            .filter(replica -> replica.view().startOffset() <= offset)
                            .isPresent();
            Oracle.check(
                    error != Errors.OFFSET_OUT_OF_RANGE || !isKept || wasTruncated(at.partition),
                    "H1: %s resets a consumer at %d",
                    at,
                    offset);
            Oracle.check(
                    error != Errors.NONE || endsMs.getOrDefault(at, 0L) > sentMs - SimulatedNode.SESSION_MS / 2,
                    "H3: %s is over",
                    at);
        });
    }

    /// Sends the last acknowledged batch of a producer again.
    public void repeat(SimulatedNode node, SimulatedClient producer) {
        SimulatedNode.RunningNode running = node.running().orElseThrow();
        ProduceRequestData request = new ProduceRequestData().setAcks((short) -1);
        request.topicData()
                .add(new ProduceRequestData.TopicProduceData()
                        .setName(cluster.topics().name(producer.partition()))
                        .setPartitionData(List.of(new ProduceRequestData.PartitionProduceData()
                                .setIndex(cluster.topics().number(producer.partition()))
                                .setRecords(producer.lastAcked()))));
        var handler = new ProduceHandler(
                running.lookup(),
                hints(running),
                new TransactionVerifier((_, _, _) -> new CompletableFuture<>()),
                BatchCheck.Source.NONE,
                (_, _, _, _) -> {});
        send(
                running,
                handler,
                request,
                OTHER_VERSION,
                response -> Oracle.check(
                        !response.errorCounts().containsKey(Errors.OUT_OF_ORDER_SEQUENCE_NUMBER),
                        "H1: node %d resets a producer",
                        node.id()));
    }

    private static LeaderHints hints(SimulatedNode.RunningNode node) {
        return new LeaderHints(node::known, (_, _) -> Optional.empty());
    }

    /// By an unclean election that the operator has asked for.
    private boolean wasTruncated(int partition) {
        return cluster.state(partition).uncleanEpoch() >= 0;
    }

    private void send(
            SimulatedNode.RunningNode node,
            ApiHandler handler,
            ApiMessage request,
            short version,
            Consumer<AbstractResponse> check) {
        ServerEnd connection = new ServerEnd(node.process(), cluster.newConnectionId(), "PLAINTEXT");
        ClientCall call = new ClientCall(
                cluster,
                node,
                connection,
                ClientCall.parse(ApiKeys.forId(request.apiKey()), version, request),
                response -> {
                    responses++;
                    if (response.errorCounts().keySet().equals(Set.of(Errors.NONE))) successes++;
                    check.accept(response);
                    node.process().run(() -> {
                        new RequestOutcome.Body(response).discard();
                        connection.close(true);
                    });
                });
        node.process().run(() -> node.gate().handle(call, handler));
    }
}
