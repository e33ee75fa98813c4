package io.chronik.metadata.controller.partitions;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.Rebalance.PartitionKey;
import io.chronik.metadata.TopicImage;
import io.chronik.metadata.controller.Decision;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.message.ElectLeadersRequestData;
import org.apache.kafka.common.message.ElectLeadersRequestData.TopicPartitions;
import org.apache.kafka.common.message.ElectLeadersResponseData;
import org.apache.kafka.common.message.ElectLeadersResponseData.PartitionResult;
import org.apache.kafka.common.message.ElectLeadersResponseData.ReplicaElectionResult;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;

/// ElectLeaders: preferred and unclean leader elections at an operator's request.
public final class ElectLeaders {
    private final ClusterImage image;
    private final ElectionType type;
    private final LogEnds logs;
    private final PartitionElections elections;
    private final ElectionBatches elected = new ElectionBatches();
    /// A request can name a partition several times.
    private final Set<PartitionKey> decided = new HashSet<>();

    private ElectLeaders(ClusterImage image, ElectionType type, LogEnds logs) {
        this.logs = logs;
        this.image = image;
        this.type = type;
        this.elections = new PartitionElections(image, _ -> true);
    }

    /// @throws InvalidRequestException for an unknown election type
    public static Decision<ElectLeadersResponseData> decide(
            ElectLeadersRequestData request, ClusterImage image, LogEnds logs) {
        ElectLeaders decision = new ElectLeaders(image, type(request.electionType()), logs);
        ElectLeadersResponseData response = new ElectLeadersResponseData();
        if (request.topicPartitions() == null) {
            for (TopicImage topic : new TreeMap<>(image.topicsByName()).values()) decision.all(topic, response);
        } else {
            for (TopicPartitions requested : request.topicPartitions()) decision.some(requested, response);
        }
        return new Decision<>(decision.elected.commands(), response);
    }

    private static ElectionType type(byte requested) {
        for (ElectionType type : ElectionType.values()) {
            if (type.value == requested) return type;
        }
        throw new InvalidRequestException("Unknown election type " + requested);
    }

    /// A request for all partitions gets results only for those that needed an election.
    private void all(TopicImage topic, ElectLeadersResponseData response) {
        ReplicaElectionResult result = new ReplicaElectionResult().setTopic(topic.name());
        IntStream.range(0, topic.partitions().size())
                .mapToObj(partition -> elect(topic.name(), partition))
                .filter(one -> one.errorCode() != Errors.ELECTION_NOT_NEEDED.code())
                .forEach(result.partitionResult()::add);
        if (!result.partitionResult().isEmpty()) {
            response.replicaElectionResults().add(result);
        }
    }

    private void some(TopicPartitions requested, ElectLeadersResponseData response) {
        ReplicaElectionResult result = new ReplicaElectionResult().setTopic(requested.topic());
        for (int partition : requested.partitions()) result.partitionResult().add(elect(requested.topic(), partition));
        response.replicaElectionResults().add(result);
    }

    private PartitionResult elect(String name, int partition) {
        Optional<TopicImage> topic = image.topic(name);
        ApiError error;
        // The messages omit the topic name: repeated for each partition, it could exhaust the memory.
        if (topic.isEmpty()) {
            error = new ApiError(Errors.UNKNOWN_TOPIC_OR_PARTITION, "No such topic");
        } else if (partition < 0 || partition >= topic.get().partitions().size()) {
            error = new ApiError(Errors.UNKNOWN_TOPIC_OR_PARTITION, "No such partition");
        } else {
            PartitionImage state = topic.get().partitions().get(partition);
            error = switch (type) {
                case PREFERRED -> preferred(topic.get(), partition, state);
                case UNCLEAN -> unclean(topic.get(), partition, state);
            };
        }
        return new PartitionResult()
                .setPartitionId(partition)
                .setErrorCode(error.error().code())
                .setErrorMessage(error.message());
    }

    private ApiError preferred(TopicImage topic, int partition, PartitionImage state) {
        if (state.leader() == state.replicas().getFirst()) return new ApiError(Errors.ELECTION_NOT_NEEDED);
        if (!elections.imbalanced(state)) return new ApiError(Errors.PREFERRED_LEADER_NOT_AVAILABLE);
        add(topic, PartitionElections.preferred(partition, state));
        return ApiError.NONE;
    }

    private ApiError unclean(TopicImage topic, int partition, PartitionImage state) {
        if (state.hasLeader()) return new ApiError(Errors.ELECTION_NOT_NEEDED);
        Optional<Command.Election> election =
                elections.unclean(partition, state, logs.of(new PartitionKey(topic.id(), partition), state, image));
        if (election.isEmpty()) return new ApiError(Errors.ELIGIBLE_LEADERS_NOT_AVAILABLE);
        add(topic, election.get());
        return ApiError.NONE;
    }

    private void add(TopicImage topic, Command.Election election) {
        if (decided.add(new PartitionKey(topic.id(), election.partition()))) elected.add(topic.id(), election);
    }
}
