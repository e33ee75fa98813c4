package io.chronik.metadata.controller.partitions;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.TopicImage;
import io.chronik.metadata.controller.Decision;
import io.chronik.metadata.memory.MemoryLimits;
import io.chronik.metadata.memory.MetadataAdmission;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.InvalidReplicaAssignmentException;
import org.apache.kafka.common.errors.InvalidReplicationFactorException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.NoReassignmentInProgressException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData.ReassignablePartition;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData.ReassignableTopic;
import org.apache.kafka.common.message.AlterPartitionReassignmentsResponseData;
import org.apache.kafka.common.message.AlterPartitionReassignmentsResponseData.ReassignablePartitionResponse;
import org.apache.kafka.common.message.AlterPartitionReassignmentsResponseData.ReassignableTopicResponse;
import org.apache.kafka.common.requests.ApiError;

/// AlterPartitionReassignments: starts, changes or cancels reassignments.
public final class AlterReassignments {
    private final ClusterImage image;
    private final boolean replicationFactorMayChange;
    private final IntPredicate mayLead;
    private final MetadataAdmission admission;
    private final Set<TopicPartition> repeated = new HashSet<>();
    private final List<Command> commands = new ArrayList<>();

    private AlterReassignments(ClusterImage image, boolean replicationFactorMayChange, MemoryLimits memory) {
        this.admission = new MetadataAdmission(image, memory);
        this.image = image;
        this.replicationFactorMayChange = replicationFactorMayChange;
        this.mayLead = new PartitionElections(image, _ -> false)::mayLead;
    }

    /// `memory` limits the replicas that a node may get.
    public static Decision<AlterPartitionReassignmentsResponseData> decide(
            AlterPartitionReassignmentsRequestData request, ClusterImage image, MemoryLimits memory) {
        AlterReassignments decision = new AlterReassignments(image, request.allowReplicationFactorChange(), memory);
        decision.findRepeated(request);
        AlterPartitionReassignmentsResponseData response = new AlterPartitionReassignmentsResponseData()
                .setErrorMessage(null)
                .setAllowReplicationFactorChange(request.allowReplicationFactorChange());
        for (ReassignableTopic topic : request.topics()) {
            ReassignableTopicResponse answer = new ReassignableTopicResponse().setName(topic.name());
            for (ReassignablePartition partition : topic.partitions()) {
                ApiError error = decision.alter(topic.name(), partition);
                answer.partitions()
                        .add(new ReassignablePartitionResponse()
                                .setPartitionIndex(partition.partitionIndex())
                                .setErrorCode(error.error().code())
                                .setErrorMessage(error.message()));
            }
            response.responses().add(answer);
        }
        return new Decision<>(decision.commands, response);
    }

    private void findRepeated(AlterPartitionReassignmentsRequestData request) {
        Set<TopicPartition> seen = new HashSet<>();
        for (ReassignableTopic topic : request.topics()) {
            int count = image.topic(topic.name())
                    .map(known -> known.partitions().size())
                    .orElse(0);
            for (ReassignablePartition partition : topic.partitions()) {
                TopicPartition id = new TopicPartition(topic.name(), partition.partitionIndex());
                if (id.partition() >= 0 && id.partition() < count && !seen.add(id)) repeated.add(id);
            }
        }
    }

    private ApiError alter(String name, ReassignablePartition requested) {
        // The messages omit the topic name: repeated for each partition, it could exhaust the memory.
        try {
            TopicImage topic = image.topic(name)
                    .orElseThrow(() -> new UnknownTopicOrPartitionException("There is no such topic."));
            int partition = requested.partitionIndex();
            if (partition < 0 || partition >= topic.partitions().size()) {
                throw new UnknownTopicOrPartitionException("There is no such partition.");
            }
            if (repeated.contains(new TopicPartition(name, partition)))
                throw new InvalidRequestException("Duplicate partition.");
            PartitionImage state = topic.partitions().get(partition);
            Optional<PartitionImage> next =
                    requested.replicas() == null ? cancelled(state) : move(state, requested.replicas());
            next.ifPresent(one -> admission.admitMove(state, one));
            next.ifPresent(one -> commands.add(new Command.AssignPartition(topic.id(), partition, one)));
            return ApiError.NONE;
        } catch (ApiException rejected) {
            return ApiError.fromThrowable(rejected);
        }
    }

    /// While added replicas stand in for original ones, it is a reassignment to those.
    private Optional<PartitionImage> cancelled(PartitionImage state) {
        if (!state.moving()) {
            throw new NoReassignmentInProgressException("No partition reassignment is in progress.");
        }
        List<Integer> original = Reassignments.original(state);
        PartitionImage back = Reassignments.settle(state, original, mayLead)
                .orElseThrow(() -> new InvalidReplicaAssignmentException(
                        "Cannot cancel the reassignment: none of the original replicas can become leader now."));
        return standIns(state, original).isEmpty() ? Optional.of(back) : moved(state, original, mayLead);
    }

    private Optional<PartitionImage> move(PartitionImage state, List<Integer> target) {
        checkAssignment(state, target);
        return moved(state, target, mayLead);
    }

    private void checkAssignment(PartitionImage state, List<Integer> target) {
        if (target.isEmpty()) throw new InvalidReplicaAssignmentException("The replica list is empty.");
        Set<Integer> seen = new HashSet<>();
        for (int replica : target) {
            if (image.node(replica).isEmpty()) {
                throw new InvalidReplicaAssignmentException(
                        "The assignment includes broker " + replica + ", but no such broker is registered.");
            }
            if (!seen.add(replica)) {
                throw new InvalidReplicaAssignmentException(
                        "The assignment includes the broker " + replica + " more than once.");
            }
        }
        int present = Reassignments.original(state).size();
        if (!replicationFactorMayChange && target.size() != present) {
            throw new InvalidReplicationFactorException("The replication factor would change from " + present + " to "
                    + target.size() + ", which is not allowed.");
        }
    }

    /// The state with which the controller begins a reassignment of its own. Empty if nothing changes, or if the
    /// partition has no eligible leader at the moment.
    public static Optional<PartitionImage> begin(ClusterImage image, PartitionImage state, List<Integer> target) {
        try {
            return moved(state, target, new PartitionElections(image, _ -> false)::mayLead);
        } catch (InvalidReplicaAssignmentException leaderless) {
            return Optional.empty();
        }
    }

    /// The partition's state while it is reassigned to `target`, or its final state if that is possible
    /// immediately. Empty if nothing changes. Replicas that were being added and are not in `target` are dropped at
    /// once, unless the ISR needs them.
    ///
    /// @throws InvalidReplicaAssignmentException if no replica could lead it meanwhile
    private static Optional<PartitionImage> moved(PartitionImage state, List<Integer> target, IntPredicate mayLead) {
        List<Integer> original = Reassignments.original(state);
        List<Integer> kept = standIns(state, target);
        List<Integer> removing = concat(Reassignments.without(original, target), kept);
        List<Integer> adding = concat(Reassignments.without(target, original), kept);
        List<Integer> replicas = concat(target, removing);
        if (replicas.equals(state.replicas()) && adding.equals(state.adding()) && removing.equals(state.removing())) {
            return Optional.empty();
        }
        PartitionImage onTheWay = Reassignments.settle(state, replicas, mayLead)
                .map(settled -> new PartitionImage(
                        replicas,
                        adding,
                        removing,
                        settled.isr(),
                        settled.leader(),
                        settled.leaderEpoch(),
                        settled.partitionEpoch(),
                        settled.uncleanEpoch(),
                        settled.elr()))
                .orElseThrow(() -> new InvalidReplicaAssignmentException(
                        "None of the ISR members that would remain can become leader of the partition."));
        return Optional.of(Reassignments.next(onTheWay, mayLead)
                .map(done -> atOnce(done, onTheWay))
                .orElse(onTheWay));
    }

    /// The added replicas outside `target` that make up for original ones outside the ISR. Records may have been
    /// committed on them, so they stay until the end, as both adding and removing.
    private static List<Integer> standIns(PartitionImage state, List<Integer> target) {
        List<Integer> unwanted = Reassignments.without(state.adding(), target);
        int missing = Reassignments.original(state).size()
                - Reassignments.without(state.isr(), unwanted).size();
        return unwanted.stream()
                .filter(state.isr()::contains)
                .limit(Math.max(0, missing))
                .toList();
    }

    private static List<Integer> concat(List<Integer> first, List<Integer> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }

    /// Two steps in one command take one partition epoch.
    private static PartitionImage atOnce(PartitionImage done, PartitionImage onTheWay) {
        return new PartitionImage(
                done.replicas(),
                done.adding(),
                done.removing(),
                done.isr(),
                done.leader(),
                done.leaderEpoch(),
                onTheWay.partitionEpoch(),
                done.uncleanEpoch(),
                done.elr());
    }
}
