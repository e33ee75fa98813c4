package io.chronik.partitions.replica;

import io.chronik.base.Cap;
import io.chronik.base.Lane;
import io.chronik.metadata.NodeImage;
import io.chronik.quorum.controller.ControllerChannel;
import io.chronik.replication.Partition;
import io.chronik.replication.isr.IsrProposal;
import io.chronik.replication.isr.IsrProposalResult;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.function.IntFunction;
import java.util.function.LongSupplier;
import java.util.function.ToIntFunction;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.AlterPartitionRequestData;
import org.apache.kafka.common.message.AlterPartitionRequestData.BrokerState;
import org.apache.kafka.common.message.AlterPartitionRequestData.PartitionData;
import org.apache.kafka.common.message.AlterPartitionRequestData.TopicData;
import org.apache.kafka.common.message.AlterPartitionResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AlterPartitionRequest;
import org.apache.kafka.common.requests.AlterPartitionResponse;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Sends the ISR changes that this node's leaders propose to the controller. They are batched into one
/// AlterPartition request at a time. Owned by its own lane.
public final class IsrProposals {
    private static final Logger LOG = LoggerFactory.getLogger(IsrProposals.class);
    private static final int GATHER_MS = 2;
    private static final Cap MAX_PARTITIONS = Cap.of("replication.isr-proposals", 1_000, 1);
    private static final int TIMEOUT_MS = 5_000;

    /// An unsuccessful outcome is delivered after this delay, so that the partition does not retry immediately.
    private static final int PAUSE_MS = 100;

    /// `isr` is the partition's ISR at the time of the proposal.
    private record Pending(Partition partition, IsrProposal proposal, List<Integer> isr) {}

    private final int self;
    private final LongSupplier nodeEpoch;
    private final ControllerChannel controller;
    private final Lane lane;
    private final ReplicationMeter meter;

    /// Bounded by the number of partitions that this node leads, since each has one proposal at a time.
    private final Queue<Pending> queue = new ArrayDeque<>();

    private volatile IntFunction<Optional<NodeImage>> nodes = _ -> Optional.empty();
    private volatile ToIntFunction<TopicIdPartition> requiredInSync = _ -> 0;
    private boolean gathering;
    private boolean inFlight;

    /// `nodeEpoch` supplies this node's broker epoch.
    public IsrProposals(
            int self, LongSupplier nodeEpoch, ControllerChannel controller, Lane lane, ReplicationMeter meter) {
        this.self = self;
        this.nodeEpoch = nodeEpoch;
        this.controller = controller;
        this.lane = lane;
        this.meter = meter;
    }

    /// A node that has handed over goes on fetching. It is proposed only for an ISR that is otherwise smaller than
    /// `required`. The controller would reject the whole proposal, and until then `acks=all` would wait for the
    /// very node that is too slow.
    public IsrProposals knowing(IntFunction<Optional<NodeImage>> nodesById, ToIntFunction<TopicIdPartition> required) {
        requiredInSync = required;
        nodes = nodesById;
        return this;
    }

    /// Whether the member is fenced, which is also true for a process that another has replaced. Any thread.
    public boolean isFenced(IsrProposal.Member member) {
        return nodes.apply(member.replica())
                .filter(node ->
                        node.epoch() > member.nodeEpoch() || (node.epoch() == member.nodeEpoch() && node.fenced()))
                .isPresent();
    }

    private boolean hasHandedOver(int replica) {
        return nodes.apply(replica)
                .filter(node -> node.state() == NodeImage.State.SHUTTING_DOWN)
                .isPresent();
    }

    /// Any thread. The outcome is delivered once, on the partition's lane.
    public void propose(Partition partition, IsrProposal proposal) {
        List<Integer> isr = partition.view().assignment().isr();
        lane.execute(() -> {
            Pending pending = new Pending(partition, proposal, isr);
            List<Integer> wanted = proposal.replicas();
            List<IsrProposal.Member> allowed = proposal.isr().stream()
                    .filter(member -> isr.contains(member.replica()) || !hasHandedOver(member.replica()))
                    .toList();
            if (allowed.size() == wanted.size() || allowed.size() < requiredInSync.applyAsInt(partition.id()))
                queue.add(pending);
            else if (allowed.size() == isr.size() && wanted.containsAll(isr))
                deliver(pending, new IsrProposalResult.Rejected(Errors.INELIGIBLE_REPLICA));
            else
                queue.add(new Pending(
                        partition,
                        new IsrProposal(
                                proposal.proposalId(), proposal.leaderEpoch(), proposal.partitionEpoch(), allowed),
                        isr));
            gather();
        });
    }

    private void gather() {
        if (gathering || inFlight || queue.isEmpty()) return;
        if (MAX_PARTITIONS.isReachedBy(queue.size())) {
            send();
            return;
        }
        gathering = true;
        lane.after(GATHER_MS, () -> {
            gathering = false;
            if (!inFlight && !queue.isEmpty()) send();
        });
    }

    private void send() {
        Map<ReplicaKey, Pending> pending = takeBatch();
        inFlight = true;
        AlterPartitionRequest.Builder request = new AlterPartitionRequest.Builder(new AlterPartitionRequestData()
                .setBrokerId(self)
                .setBrokerEpoch(nodeEpoch.getAsLong())
                .setTopics(topics(pending)));
        var _ = controller
                .send(request, TIMEOUT_MS, AlterPartitionResponse.class)
                .whenComplete((response, failure) -> lane.execute(() -> onResponse(pending, response, failure)));
    }

    /// A request has at most one proposal per partition. A second one, from a later leader epoch, waits for the
    /// next request.
    private Map<ReplicaKey, Pending> takeBatch() {
        Map<ReplicaKey, Pending> batch = new LinkedHashMap<>();
        List<Pending> later = new ArrayList<>();
        while (!queue.isEmpty() && !MAX_PARTITIONS.isReachedBy(batch.size())) {
            Pending next = queue.remove();
            if (batch.putIfAbsent(ReplicaKey.of(next.partition.id()), next) != null) later.add(next);
        }
        queue.addAll(later);
        return batch;
    }

    private List<TopicData> topics(Map<ReplicaKey, Pending> batch) {
        Map<Uuid, TopicData> topics = new LinkedHashMap<>();
        batch.forEach((key, pending) -> topics.computeIfAbsent(key.topicId(), id -> new TopicData().setTopicId(id))
                .partitions()
                .add(new PartitionData()
                        .setPartitionIndex(key.partition())
                        .setLeaderEpoch(pending.proposal.leaderEpoch())
                        .setPartitionEpoch(pending.proposal.partitionEpoch())
                        .setNewIsrWithEpochs(members(pending.proposal))));
        return new ArrayList<>(topics.values());
    }

    private List<BrokerState> members(IsrProposal proposal) {
        List<BrokerState> members = new ArrayList<>();
        for (IsrProposal.Member member : proposal.isr()) {
            long epoch = member.replica() == self ? nodeEpoch.getAsLong() : member.nodeEpoch();
            members.add(new BrokerState().setBrokerId(member.replica()).setBrokerEpoch(epoch));
        }
        return members;
    }

    private void onResponse(
            Map<ReplicaKey, Pending> batch, @Nullable AlterPartitionResponse response, @Nullable Throwable failure) {
        inFlight = false;
        if (response == null) {
            LOG.atWarn()
                    .addKeyValue("partitions", batch.size())
                    .addKeyValue("cause", String.valueOf(failure))
                    .log("no response from the controller to proposed ISR changes; retrying");
        } else {
            for (AlterPartitionResponseData.TopicData topic : response.data().topics()) {
                for (AlterPartitionResponseData.PartitionData result : topic.partitions()) {
                    Pending pending = batch.remove(new ReplicaKey(topic.topicId(), result.partitionIndex()));
                    if (pending != null) onResponse(pending, result);
                }
            }
        }
        for (Pending pending : batch.values()) deliverLater(pending, new IsrProposalResult.Unknown());
        gather();
    }

    private void onResponse(Pending pending, AlterPartitionResponseData.PartitionData result) {
        Errors error = Errors.forCode(result.errorCode());
        if (error == Errors.NONE) {
            report(pending);
            deliver(pending, new IsrProposalResult.Committed(result.partitionEpoch()));
            return;
        }
        // Normal for many partitions at once when a node is fenced or leadership moves, which is logged elsewhere.
        LOG.atDebug()
                .addKeyValue("partition", pending.partition.id())
                .addKeyValue("isr", pending.proposal.isr())
                .addKeyValue("error", error)
                .log("the controller rejected a proposed ISR change");
        deliverLater(
                pending, isCertain(error) ? new IsrProposalResult.Rejected(error) : new IsrProposalResult.Unknown());
    }

    /// A leader removes a follower only for lagging. The controller logs the other causes of a smaller ISR.
    private void report(Pending committed) {
        List<Integer> newIsr = committed.proposal.replicas();
        if (newIsr.size() < committed.isr.size()) meter.onIsrShrunk();
        if (newIsr.size() > committed.isr.size()) meter.onIsrExpanded();
        List<Integer> removed = committed.isr.stream()
                .filter(replica -> !newIsr.contains(replica))
                .toList();
        if (removed.isEmpty()) return;
        LOG.atInfo()
                .addKeyValue("partition", committed.partition.id())
                .addKeyValue("removed", removed)
                .addKeyValue("isr", newIsr)
                .log("ISR shrank: a follower did not catch up within replica.lag.time.max.ms");
    }

    /// Whether the error proves that the proposal was not committed. The channel may have sent the request twice,
    /// so an epoch mismatch can mean that the first attempt succeeded; only the metadata will tell. These two
    /// errors are returned only after the epochs matched, so no earlier attempt was committed, and none will
    /// follow.
    private static boolean isCertain(Errors error) {
        return error == Errors.INELIGIBLE_REPLICA || error == Errors.INVALID_REQUEST;
    }

    private void deliverLater(Pending pending, IsrProposalResult result) {
        lane.after(PAUSE_MS, () -> deliver(pending, result));
    }

    private static void deliver(Pending pending, IsrProposalResult result) {
        pending.partition.lane().execute(() -> pending.partition.onIsrProposalResult(pending.proposal, result));
    }
}
