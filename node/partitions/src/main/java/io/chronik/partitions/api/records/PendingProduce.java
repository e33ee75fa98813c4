package io.chronik.partitions.api.records;

import io.chronik.base.Lane;
import io.chronik.net.ClientConnection;
import io.chronik.net.ClientRequest;
import io.chronik.replication.append.Acks;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ProduceResponseData.LeaderIdAndEpoch;
import org.apache.kafka.common.message.ProduceResponseData.NodeEndpoint;
import org.apache.kafka.common.message.ProduceResponseData.NodeEndpointCollection;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.message.ProduceResponseData.TopicProduceResponse;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ProduceRequest;
import org.apache.kafka.common.requests.ProduceResponse;

/// One Produce request that waits for the results of its batches. The counter publishes all results to the thread
/// that delivers the last one, which builds the response and counts the request in the metrics.
final class PendingProduce {
    private static final short FIRST_VERSION_WITH_HINTS = 10;

    /// A topic as the request names it: by `name` or by `id`, depending on the version.
    record Topic(String name, Uuid id, List<ProducedBatch> batches) {}

    private final ClientRequest request;
    private final LeaderHints leaders;
    private final ProduceMeter meter;
    private final ConnectionRejections rejections;
    private final Acks acks;
    private final int timeoutMs;
    private final List<Topic> topics = new ArrayList<>(1);

    /// The batches without a result, and one more until the handler has passed them all on.
    private final AtomicInteger missing;

    PendingProduce(ClientRequest request, LeaderHints leaders, ProduceMeter meter, ConnectionRejections rejections) {
        ProduceRequestData data = ((ProduceRequest) request.body()).data();
        this.request = request;
        this.leaders = leaders;
        this.meter = meter;
        this.rejections = rejections;
        this.acks = Acks.of(data.acks()).orElse(Acks.LEADER); // An invalid value gets an error response.
        this.timeoutMs = data.timeoutMs();
        int parts = 1;
        for (TopicProduceData topic : data.topicData()) {
            List<ProducedBatch> batches = new ArrayList<>(topic.partitionData().size());
            for (PartitionProduceData partition : topic.partitionData())
                batches.add(new ProducedBatch(this, topic, partition));
            topics.add(new Topic(topic.name(), topic.topicId(), batches));
            parts += batches.size();
        }
        this.missing = new AtomicInteger(parts);
    }

    List<Topic> topics() {
        return topics;
    }

    ClientConnection connection() {
        return request.connection();
    }

    ConnectionRejections rejections() {
        return rejections;
    }

    Acks acks() {
        return acks;
    }

    int timeoutMs() {
        return timeoutMs;
    }

    short version() {
        return request.header().apiVersion();
    }

    /// Responds no sooner than `pauseMs` from now, and within half of the request's timeout. Call it while routing.
    void delay(long pauseMs, Lane timer) {
        if (pauseMs <= 0) return;
        missing.incrementAndGet();
        timer.after(Math.clamp(timeoutMs / 2, 0, pauseMs), this::onPartDone);
    }

    /// A batch has its result, or the handler has finished. Any thread.
    void onPartDone() {
        if (missing.decrementAndGet() == 0) respond();
    }

    /// This usually runs on a partition's lane. A failure to build the response must not stop the node, because the
    /// appends have left the logs consistent.
    private void respond() {
        ProduceResponseData response;
        try {
            response = response();
        } catch (RuntimeException unforeseen) {
            request.fail(unforeseen);
            return;
        }
        if (acks == Acks.NONE) endWithoutResponse(response);
        else request.reply(new ProduceResponse(response));
    }

    private ProduceResponseData response() {
        ProduceResponseData response = new ProduceResponseData();
        for (Topic topic : topics) {
            List<PartitionProduceResponse> partitions = new ArrayList<>(topic.batches.size());
            for (ProducedBatch batch : topic.batches) {
                PartitionProduceResponse partition = batch.response();
                if (!batch.isCommitted()) addLeader(topic, partition, response.nodeEndpoints());
                partitions.add(partition);
            }
            response.responses()
                    .mustAdd(new TopicProduceResponse()
                            .setName(topic.name)
                            .setTopicId(topic.id)
                            .setPartitionResponses(partitions));
            count(topic.batches);
        }
        return response;
    }

    /// Names the current leader and its address, if the partition failed because this node is not its leader.
    private void addLeader(Topic topic, PartitionProduceResponse partition, NodeEndpointCollection endpoints) {
        if (version() < FIRST_VERSION_WITH_HINTS || !LeaderHints.fit(Errors.forCode(partition.errorCode()))) return;
        leaders.leader(topic.name, topic.id, partition.index()).ifPresent(leader -> {
            partition.setCurrentLeader(
                    new LeaderIdAndEpoch().setLeaderId(leader.nodeId()).setLeaderEpoch(leader.epoch()));
            if (endpoints.find(leader.nodeId()) != null) return;
            leaders.node(leader.nodeId(), request.connection())
                    .ifPresent(node -> endpoints.add(new NodeEndpoint()
                            .setNodeId(node.id())
                            .setHost(node.host())
                            .setPort(node.port())
                            .setRack(node.rack())));
        });
    }

    private void count(List<ProducedBatch> ofTopic) {
        ProducedBatch counted = null;
        int batches = 0;
        int failed = 0;
        long sizeBytes = 0;
        for (ProducedBatch batch : ofTopic) {
            if (!batch.hasOutcome()) continue;
            counted = batch;
            batches++;
            if (batch.isCommitted()) sizeBytes += batch.records().sizeInBytes();
            else failed++;
        }
        if (counted != null) meter.onProduced(counted.partition().id().topic(), batches, failed, sizeBytes);
    }

    /// With acks=0, the only way to signal an error is to close the connection. The client then refreshes its
    /// metadata.
    private void endWithoutResponse(ProduceResponseData response) {
        for (TopicProduceResponse topic : response.responses()) {
            for (PartitionProduceResponse partition : topic.partitionResponses()) {
                if (partition.errorCode() == Errors.NONE.code()) continue;
                request.close("produce with acks=0 failed: " + Errors.forCode(partition.errorCode()));
                return;
            }
        }
        request.replyNothing();
    }
}
