package io.chronik.metadata.controller.partitions;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.NodeImage;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.TopicImage;
import io.chronik.metadata.config.ConfigCatalog;
import io.chronik.metadata.controller.ControllerSettings;
import io.chronik.metadata.controller.Decision;
import io.chronik.metadata.election.Elr;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.AlterPartitionRequestData;
import org.apache.kafka.common.message.AlterPartitionRequestData.BrokerState;
import org.apache.kafka.common.message.AlterPartitionResponseData;
import org.apache.kafka.common.protocol.Errors;

/// AlterPartition: a leader changes the ISR of its partitions. The change is a compare-and-set on the leader epoch
/// and the partition epoch. A replica joins only if its node still has the registration that the leader saw
/// fetching. If the new ISR lets a reassignment advance, that happens in the same decision.
///
/// A leader that proposes the current ISR asks to drop the eligible leader replicas, so that it may commit.
public final class AlterPartitions {
    private static final long UNKNOWN_EPOCH = -1;

    private final int sender;
    private final ElrPolicy policy;
    private final List<Command> commands = new ArrayList<>();
    private ClusterImage image;

    private AlterPartitions(int sender, ClusterImage image, ElrPolicy policy) {
        this.policy = policy;
        this.sender = sender;
        this.image = image;
    }

    public static Decision<AlterPartitionResponseData> decide(
            AlterPartitionRequestData request, ClusterImage image, ControllerSettings settings, ConfigCatalog catalog) {
        boolean present = image.node(request.brokerId())
                .filter(node -> node.epoch() == request.brokerEpoch() && !node.fenced())
                .isPresent();
        if (!present) {
            return Decision.none(new AlterPartitionResponseData().setErrorCode(Errors.STALE_BROKER_EPOCH.code()));
        }
        AlterPartitions decision = new AlterPartitions(
                request.brokerId(), image, new ElrPolicy(image, settings.effective(catalog, image)));
        AlterPartitionResponseData response = new AlterPartitionResponseData();
        for (AlterPartitionRequestData.TopicData requested : request.topics()) {
            AlterPartitionResponseData.TopicData result =
                    new AlterPartitionResponseData.TopicData().setTopicId(requested.topicId());
            for (AlterPartitionRequestData.PartitionData partition : requested.partitions()) {
                result.partitions()
                        .add(decision.alter(requested.topicId(), partition)
                                .setPartitionIndex(partition.partitionIndex()));
            }
            response.topics().add(result);
        }
        return new Decision<>(decision.commands, response);
    }

    private AlterPartitionResponseData.PartitionData alter(
            Uuid topicId, AlterPartitionRequestData.PartitionData requested) {
        Optional<TopicImage> topic = image.topic(topicId);
        if (topic.isEmpty()) return rejected(Errors.UNKNOWN_TOPIC_ID);
        int index = requested.partitionIndex();
        if (index < 0 || index >= topic.get().partitions().size()) {
            return rejected(Errors.UNKNOWN_TOPIC_OR_PARTITION);
        }
        PartitionImage before = topic.get().partitions().get(index);
        Map<Integer, Long> members = members(requested);
        Errors problem = problem(requested, topic.get(), before, members);
        if (problem != Errors.NONE) return rejected(problem);
        // In the order of the replicas, so that equal sets are equal lists.
        List<Integer> isr =
                before.replicas().stream().filter(members::containsKey).toList();
        boolean sameMembers = isr.size() == before.isr().size() && before.isr().containsAll(isr);
        Elr elr = sameMembers ? Elr.NONE : policy.after(topic.get(), before, isr);
        if (!isr.equals(before.isr()) || !elr.equals(before.elr())) {
            add(new Command.UpdateIsr(topicId, index, isr, before.leaderEpoch(), before.partitionEpoch() + 1, elr));
        }
        advance(topicId, index);
        PartitionImage after = state(topicId, index);
        return after.leader() == before.leader() ? result(after) : rejected(Errors.NEW_LEADER_ELECTED);
    }

    /// The new ISR may complete a reassignment, or give a leader in controlled shutdown a successor.
    private void advance(Uuid topicId, int index) {
        PartitionElections elections = new PartitionElections(image, _ -> false);
        Reassignments.next(state(topicId, index), elections::mayLead)
                .ifPresent(moved -> add(new Command.AssignPartition(topicId, index, moved)));
        image.topic(topicId)
                .flatMap(topic -> elections.settled(topic, index, state(topicId, index)))
                .ifPresent(election -> {
                    ElectionBatches batch = new ElectionBatches();
                    batch.add(topicId, election);
                    batch.commands().forEach(this::add);
                });
    }

    private Errors problem(
            AlterPartitionRequestData.PartitionData requested,
            TopicImage topic,
            PartitionImage before,
            Map<Integer, Long> members) {
        if (requested.leaderEpoch() < before.leaderEpoch()) return Errors.FENCED_LEADER_EPOCH;
        if (requested.leaderEpoch() > before.leaderEpoch()) return Errors.NOT_CONTROLLER;
        if (before.leader() != sender) return Errors.INVALID_REQUEST;
        if (requested.partitionEpoch() < before.partitionEpoch()) return Errors.INVALID_UPDATE_VERSION;
        if (requested.partitionEpoch() > before.partitionEpoch()) return Errors.NOT_CONTROLLER;
        if (!members.containsKey(sender) || !new HashSet<>(before.replicas()).containsAll(members.keySet())) {
            return Errors.INVALID_REQUEST;
        }
        for (Map.Entry<Integer, Long> member : members.entrySet()) {
            if (eligible(member.getKey(), member.getValue(), before)) continue;
            if (!hasHandedOver(member.getKey(), member.getValue()) || suffice(members, topic, before))
                return Errors.INELIGIBLE_REPLICA;
        }
        return Errors.NONE;
    }

    private boolean hasHandedOver(int replica, long epoch) {
        return image.node(replica)
                .filter(node -> node.epoch() == epoch && node.state() == NodeImage.State.SHUTTING_DOWN)
                .isPresent();
    }

    /// Whether `acks=all` works without adding a node that has handed over.
    private boolean suffice(Map<Integer, Long> members, TopicImage topic, PartitionImage before) {
        return members.entrySet().stream()
                        .filter(member -> eligible(member.getKey(), member.getValue(), before))
                        .count()
                >= policy.required(topic, before);
    }

    /// A current ISR member is eligible without an epoch, because a new registration would have removed it from the
    /// ISR.
    private boolean eligible(int replica, long epoch, PartitionImage before) {
        Optional<NodeImage> node = image.node(replica);
        boolean present = node.filter(one -> one.epoch() == epoch).isPresent();
        if (before.isr().contains(replica)) return present || epoch == UNKNOWN_EPOCH;
        return present && node.orElseThrow().mayJoinIsr();
    }

    /// The proposed ISR, with each node's epoch. Requests before version 3 have no epochs.
    private static Map<Integer, Long> members(AlterPartitionRequestData.PartitionData requested) {
        Map<Integer, Long> members = new HashMap<>();
        for (BrokerState member : requested.newIsrWithEpochs()) members.put(member.brokerId(), member.brokerEpoch());
        for (int member : requested.newIsr()) members.putIfAbsent(member, UNKNOWN_EPOCH);
        return members;
    }

    private void add(Command command) {
        commands.add(command);
        image = image.apply(command);
    }

    private PartitionImage state(Uuid topicId, int index) {
        return image.topic(topicId).orElseThrow().partitions().get(index);
    }

    private static AlterPartitionResponseData.PartitionData result(PartitionImage state) {
        return new AlterPartitionResponseData.PartitionData()
                .setLeaderId(state.leader())
                .setLeaderEpoch(state.leaderEpoch())
                .setIsr(state.isr())
                .setPartitionEpoch(state.partitionEpoch());
    }

    private static AlterPartitionResponseData.PartitionData rejected(Errors error) {
        return new AlterPartitionResponseData.PartitionData().setErrorCode(error.code());
    }
}
