package io.chronik.metadata.controller.topics;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.ImageSnapshot;
import io.chronik.metadata.InternalTopics;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.TopicDeletion;
import io.chronik.metadata.TopicImage;
import io.chronik.metadata.controller.ControllerSettings;
import io.chronik.metadata.controller.Decision;
import io.chronik.metadata.controller.Members;
import io.chronik.metadata.link.MirrorRules;
import io.chronik.metadata.memory.MetadataAdmission;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.InvalidPartitionsException;
import org.apache.kafka.common.errors.InvalidReplicaAssignmentException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsAssignment;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsTopic;
import org.apache.kafka.common.message.CreatePartitionsResponseData;
import org.apache.kafka.common.message.CreatePartitionsResponseData.CreatePartitionsTopicResult;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;

/// CreatePartitions: adds partitions to topics. New partitions get the replication factor of partition 0,
/// without the replicas that a reassignment is about to remove.
public final class CreatePartitions {
    private final ClusterImage image;
    private final Members members;
    private final List<Command> commands = new ArrayList<>();

    private final PartitionMutationQuota quota;
    private final MetadataAdmission admission;

    private CreatePartitions(ClusterImage image, PartitionMutationQuota quota, ControllerSettings settings) {
        this.admission = new MetadataAdmission(image, settings.memory());
        this.members = settings.members(image);
        this.image = image;
        this.quota = quota;
    }

    /// Decides within the client's quota and the memory limit.
    ///
    /// @throws PolicyViolationException if the request adds too many partitions in total
    public static Decision<CreatePartitionsResponseData> decide(
            CreatePartitionsRequestData request,
            ClusterImage image,
            PartitionMutationQuota quota,
            ControllerSettings settings) {
        if (additional(request, image) > CreateTopics.MAX_PARTITIONS_PER_REQUEST)
            throw new PolicyViolationException(
                    "More than " + CreateTopics.MAX_PARTITIONS_PER_REQUEST + " additional partitions in one request.");
        CreatePartitions decision = new CreatePartitions(image, quota, settings);
        CreatePartitionsResponseData response = new CreatePartitionsResponseData();
        Set<String> repeated = CreateTopics.repeated(request.topics().stream().map(CreatePartitionsTopic::name));
        for (String name : repeated) {
            response.results().add(result(name, new ApiError(Errors.INVALID_REQUEST, "Duplicate topic name.")));
        }
        for (CreatePartitionsTopic topic : request.topics()) {
            if (!repeated.contains(topic.name())) {
                response.results().add(result(topic.name(), decision.grow(topic)));
            }
        }
        return new Decision<>(request.validateOnly() ? List.of() : decision.commands, response);
    }

    private static long additional(CreatePartitionsRequestData request, ClusterImage image) {
        long total = 0;
        for (CreatePartitionsTopic requested : request.topics()) {
            long present = image.topic(requested.name())
                    .map(topic -> topic.partitions().size())
                    .orElse(requested.count());
            total += Math.max(0, requested.count() - present);
        }
        return total;
    }

    private ApiError grow(CreatePartitionsTopic requested) {
        try {
            TopicImage topic = image.topic(requested.name())
                    .orElseThrow(
                            () -> new UnknownTopicOrPartitionException(Errors.UNKNOWN_TOPIC_OR_PARTITION.message()));
            MirrorRules.checkNewPartitions(image.links(), topic.id());
            int additional = additional(requested, topic.partitions().size());
            int leaderEpoch = firstLeaderEpoch(topic);
            List<PartitionImage> added = partitions(requested, topic, additional).stream()
                    .map(partition -> partition.withLeaderEpoch(leaderEpoch))
                    .toList();
            admission.admitPartitions(topic.name(), added, () -> quota.take(additional));
            ImageSnapshot.add(topic.id(), topic.partitions().size(), added, commands::add);
            return ApiError.NONE;
        } catch (ApiException rejected) {
            return ApiError.fromThrowable(rejected);
        }
    }

    /// In an undeleted topic, a lower leader epoch marks the transactions that its deletion has interrupted.
    private int firstLeaderEpoch(TopicImage topic) {
        List<TopicDeletion> deletions = image.trash().deletionsOf(topic.id());
        return deletions.isEmpty() ? 0 : deletions.getLast().endEpoch();
    }

    private int additional(CreatePartitionsTopic requested, int present) {
        if (requested.name().equals(InternalTopics.SCHEMAS)) {
            throw new InvalidPartitionsException("The topic " + requested.name()
                    + " cannot get more partitions: the schema registry uses only one.");
        }
        if (requested.name().equals(InternalTopics.REDRIVE)) {
            throw new InvalidPartitionsException(
                    "The topic " + requested.name() + " cannot get more partitions: redrive uses only one.");
        }
        if (InternalTopics.contains(requested.name())) {
            throw new InvalidPartitionsException("The topic " + requested.name()
                    + " cannot get more partitions: its partition count maps groups and transactions to their"
                    + " coordinators. To change the count, delete the topic.");
        }
        if (requested.count() == present) {
            throw new InvalidPartitionsException("Topic already has " + present + " partition(s).");
        }
        if (requested.count() < present) {
            throw new InvalidPartitionsException("The topic " + requested.name() + " currently has " + present
                    + " partition(s); " + requested.count() + " would not be an increase.");
        }
        return requested.count() - present;
    }

    private List<PartitionImage> partitions(CreatePartitionsTopic requested, TopicImage topic, int additional) {
        NewPartitions fresh = new NewPartitions(members);
        int first = topic.partitions().size();
        int replicationFactor = topic.replicationFactor();
        List<CreatePartitionsAssignment> assignments = requested.assignments();
        if (assignments == null) {
            return fresh.placed(first, additional, replicationFactor, topic.id().getMostSignificantBits());
        }
        if (assignments.size() != additional) {
            throw new InvalidReplicaAssignmentException("Attempted to add " + additional
                    + " additional partition(s), but only " + assignments.size() + " assignment(s) were specified.");
        }
        List<PartitionImage> partitions = new ArrayList<>(additional);
        for (CreatePartitionsAssignment assignment : assignments) {
            partitions.add(fresh.assigned(first + partitions.size(), assignment.brokerIds(), replicationFactor));
        }
        return partitions;
    }

    private static CreatePartitionsTopicResult result(String name, ApiError error) {
        return new CreatePartitionsTopicResult()
                .setName(name)
                .setErrorCode(error.error().code())
                .setErrorMessage(error.message());
    }
}
