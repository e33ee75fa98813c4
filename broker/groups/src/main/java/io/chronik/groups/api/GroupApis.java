package io.chronik.groups.api;

import io.chronik.api.request.ApiHandler;
import io.chronik.coordinators.Coordinator;
import io.chronik.groups.coordinator.Groups;
import io.chronik.groups.monitoring.GroupEventRecorder;
import io.chronik.groups.monitoring.GroupTimelines;
import io.chronik.log.batch.EndMarker;
import io.chronik.metadata.controller.nodes.FeatureUpdates;
import io.chronik.net.ClientRequest;
import io.chronik.partitions.coordinator.CoordinatorRequest;
import io.chronik.partitions.coordinator.CoordinatorTopic;
import io.chronik.partitions.coordinator.Coordinators;
import io.chronik.partitions.coordinator.TransactionParticipant;
import io.chronik.quorum.controller.MetadataService;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FindCoordinatorRequest.CoordinatorType;
import org.apache.kafka.common.requests.TransactionResult;

/// Dispatches the requests of consumer groups to their handlers.
public final class GroupApis implements ApiHandler, TransactionParticipant {
    private final Groups groups;
    private final GroupTimelines timelines;
    private final MetadataService metadata;
    private final MembershipHandlers members;
    private final GroupAdminHandlers admin;
    private final ApiHandler offsetCommit;
    private final ApiHandler txnOffsetCommit;
    private final ApiHandler offsetFetch;
    private final ApiHandler offsetDelete;

    public GroupApis(Groups groups, GroupTimelines timelines, Coordinators coordinators, MetadataService metadata) {
        CoordinatorTopic topic = coordinators.topic(CoordinatorType.GROUP);
        this.groups = groups;
        this.timelines = timelines;
        this.metadata = metadata;
        this.members = new MembershipHandlers(topic, groups);
        this.admin = new GroupAdminHandlers(topic, groups);
        this.offsetCommit = new OffsetCommitHandler(topic, groups, metadata);
        this.txnOffsetCommit = new TransactionalOffsetCommitHandler(topic, groups, metadata);
        this.offsetFetch = new OffsetFetchHandler(topic, groups, metadata);
        this.offsetDelete = new OffsetDeleteHandler(topic, groups, metadata);
    }

    public Groups groups() {
        return groups;
    }

    public Coordinator<?> coordinator() {
        return groups.coordinator();
    }

    @Override
    public void handle(ClientRequest request) {
        switch (request.header().apiKey()) {
            case JOIN_GROUP -> members.join(recorded(request));
            case SYNC_GROUP -> members.sync(request);
            case HEARTBEAT -> members.heartbeat(recorded(request));
            case LEAVE_GROUP -> members.leave(recorded(request));
            case CONSUMER_GROUP_HEARTBEAT -> ifConsumerProtocol(recorded(request), members::consumerGroupHeartbeat);
            case OFFSET_COMMIT -> offsetCommit.handle(recorded(request));
            case TXN_OFFSET_COMMIT -> txnOffsetCommit.handle(request);
            case OFFSET_FETCH -> offsetFetch.handle(request);
            case OFFSET_DELETE -> offsetDelete.handle(request);
            case LIST_GROUPS -> admin.list(request);
            case DESCRIBE_GROUPS -> admin.describe(recorded(request));
            case CONSUMER_GROUP_DESCRIBE -> ifConsumerProtocol(request, admin::consumerGroupDescribe);
            case DELETE_GROUPS -> admin.delete(request);
            default -> throw new IllegalArgumentException(request.header().apiKey() + " is not a group API");
        }
    }

    /// The request, with its outcome entered into the timeline of its group.
    public ClientRequest recorded(ClientRequest request) {
        return new GroupEventRecorder(request, timelines);
    }

    /// The APIs of KIP-848 are always advertised. They are rejected while the node's configuration or the cluster's
    /// `group.version` disables the consumer protocol.
    private void ifConsumerProtocol(ClientRequest request, ApiHandler handler) {
        boolean enabled = groups.settings().servesConsumerProtocol()
                && FeatureUpdates.level(metadata.image(), "group.version") > 0;
        if (enabled) handler.handle(request);
        else new CoordinatorRequest(request).reply(Errors.UNSUPPORTED_VERSION);
    }

    @Override
    public CompletableFuture<Void> completeTransaction(
            TopicPartition partition, EndMarker marker, short transactionVersion) {
        return groups.completeTransaction(
                partition,
                marker.producerId(),
                marker.producerEpoch(),
                marker.coordinatorEpoch(),
                marker.aborts() ? TransactionResult.ABORT : TransactionResult.COMMIT,
                transactionVersion);
    }
}
