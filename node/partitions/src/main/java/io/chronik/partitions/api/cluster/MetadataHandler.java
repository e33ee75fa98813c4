package io.chronik.partitions.api.cluster;

import io.chronik.api.request.ApiHandler;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.InternalTopics;
import io.chronik.metadata.NodeImage;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.TopicImage;
import io.chronik.net.ClientRequest;
import io.chronik.partitions.api.AdvertisedAddress;
import io.chronik.partitions.api.AuthorizedOperations;
import io.chronik.quorum.controller.MetadataService;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseBroker;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponsePartition;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.requests.MetadataResponse;

/// Metadata: describes brokers and topics from the metadata image. Missing topics are created before the response
/// is sent, if auto-creation is allowed.
public final class MetadataHandler implements ApiHandler {
    /// Kafka lists unknown names after the existing topics, and unknown ids before them.
    private static final Comparator<MetadataResponseTopic> EXISTING_FIRST =
            Comparator.comparing(topic -> topic.errorCode() != Errors.NONE.code());

    private final MetadataService metadata;
    private final AdvertisedAddress addresses;
    private final AutoTopicCreator creation;
    private final Predicate<NodeImage> listed;

    public MetadataHandler(MetadataService metadata, AdvertisedAddress addresses, AutoTopicCreator creation) {
        this(metadata, addresses, creation, node -> !node.fenced());
    }

    private MetadataHandler(
            MetadataService metadata,
            AdvertisedAddress addresses,
            AutoTopicCreator creation,
            Predicate<NodeImage> listed) {
        this.metadata = metadata;
        this.addresses = addresses;
        this.creation = creation;
        this.listed = listed;
    }

    /// The same handler, whose responses list `brokers` instead of the unfenced nodes.
    MetadataHandler listing(Predicate<NodeImage> brokers) {
        return new MetadataHandler(metadata, addresses, creation, brokers);
    }

    @Override
    public void handle(ClientRequest request) {
        MetadataRequest body = (MetadataRequest) request.body();
        RequestedTopics requested = RequestedTopics.of(body);
        Set<String> toCreate = body.allowAutoTopicCreation() ? missing(requested) : Set.of();
        if (toCreate.isEmpty()) {
            respond(request, describe(requested));
            return;
        }
        var _ = creation.createMissing(toCreate)
                .exceptionally(_ -> Set.of())
                .thenAccept(rejected -> request.guarded(() -> respond(request, describe(requested, rejected)))
                        .run());
    }

    private List<MetadataResponseTopic> describe(RequestedTopics requested, Set<String> rejected) {
        List<MetadataResponseTopic> topics = describe(requested);
        for (MetadataResponseTopic topic : topics) {
            if (rejected.contains(topic.name())) topic.setErrorCode(Errors.POLICY_VIOLATION.code());
        }
        return topics;
    }

    private Set<String> missing(RequestedTopics requested) {
        if (!creation.automatic() || !(requested instanceof RequestedTopics.ByName(Set<String> wanted)))
            return new HashSet<>();
        ClusterImage image = metadata.image();
        Set<String> names = new LinkedHashSet<>();
        for (String name : wanted) {
            boolean creatable = Topic.isValid(name) && !InternalTopics.contains(name);
            if (creatable && image.topic(name).isEmpty()) names.add(name);
        }
        return names;
    }

    private List<MetadataResponseTopic> describe(RequestedTopics requested) {
        ClusterImage image = metadata.image();
        return switch (requested) {
            case RequestedTopics.All() ->
                image.topicsByName().values().stream().map(this::describe).toList();
            case RequestedTopics.ByName(Set<String> names) ->
                names.stream()
                        .map(name -> describe(image, name))
                        .sorted(EXISTING_FIRST)
                        .toList();
            case RequestedTopics.ById(Set<Uuid> ids) ->
                ids.stream()
                        .map(id -> describe(image, id))
                        .sorted(EXISTING_FIRST.reversed())
                        .toList();
        };
    }

    private MetadataResponseTopic describe(ClusterImage image, Uuid id) {
        return image.topic(id)
                .map(this::describe)
                .orElseGet(() -> failed(Errors.UNKNOWN_TOPIC_ID).setName(null).setTopicId(id));
    }

    private MetadataResponseTopic describe(ClusterImage image, String name) {
        if (!Topic.isValid(name)) return failed(Errors.INVALID_TOPIC_EXCEPTION).setName(name);
        return image.topic(name)
                .map(this::describe)
                .orElseGet(() -> failed(Errors.UNKNOWN_TOPIC_OR_PARTITION)
                        .setName(name)
                        .setTopicId(Uuid.ZERO_UUID)
                        .setIsInternal(InternalTopics.contains(name)));
    }

    private static MetadataResponseTopic failed(Errors error) {
        return new MetadataResponseTopic().setErrorCode(error.code());
    }

    private MetadataResponseTopic describe(TopicImage topic) {
        List<MetadataResponsePartition> partitions = new ArrayList<>();
        for (int index = 0; index < topic.partitions().size(); index++) {
            PartitionImage partition = topic.partitions().get(index);
            boolean led = partition.leader() != PartitionImage.NO_LEADER;
            partitions.add(new MetadataResponsePartition()
                    .setErrorCode((led ? Errors.NONE : Errors.LEADER_NOT_AVAILABLE).code())
                    .setPartitionIndex(index)
                    .setLeaderId(partition.leader())
                    .setLeaderEpoch(partition.leaderEpoch())
                    .setReplicaNodes(partition.replicas())
                    .setIsrNodes(partition.isr())
                    .setOfflineReplicas(offline(partition)));
        }
        return new MetadataResponseTopic()
                .setName(topic.name())
                .setTopicId(topic.id())
                .setIsInternal(InternalTopics.contains(topic.name()))
                .setPartitions(partitions);
    }

    private List<Integer> offline(PartitionImage partition) {
        ClusterImage image = metadata.image();
        List<Integer> offline = new ArrayList<>(0);
        for (Integer replica : partition.replicas()) {
            NodeImage node = image.nodes().get(replica);
            if (node == null || node.fenced()) offline.add(replica);
        }
        return offline;
    }

    private void respond(ClientRequest request, List<MetadataResponseTopic> topics) {
        MetadataRequestData requested = ((MetadataRequest) request.body()).data();
        MetadataResponseData data = new MetadataResponseData()
                .setClusterId(metadata.clusterId())
                .setControllerId(metadata.controllerId())
                .setClusterAuthorizedOperations(
                        requested.includeClusterAuthorizedOperations()
                                ? AuthorizedOperations.CLUSTER
                                : AuthorizedOperations.NOT_ASKED);
        for (NodeImage node : metadata.image().nodes().values()) {
            if (!listed.test(node)) continue;
            addresses
                    .endpointFor(node.id(), request.connection())
                    .ifPresent(endpoint -> data.brokers()
                            .add(new MetadataResponseBroker()
                                    .setNodeId(node.id())
                                    .setHost(endpoint.host())
                                    .setPort(endpoint.port())
                                    .setRack(node.rack())));
        }
        for (MetadataResponseTopic topic : topics) {
            boolean asksOperations =
                    requested.includeTopicAuthorizedOperations() && topic.errorCode() != Errors.UNKNOWN_TOPIC_ID.code();
            topic.setTopicAuthorizedOperations(
                    asksOperations ? AuthorizedOperations.TOPIC : AuthorizedOperations.NOT_ASKED);
            data.topics().add(topic);
        }
        request.reply(new MetadataResponse(data, request.header().apiVersion()));
    }
}
