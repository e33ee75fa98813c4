package io.chronik.partitions.coordinator;

import io.chronik.api.request.ApiHandler;
import io.chronik.metadata.PartitionImage;
import io.chronik.net.ClientConnection;
import io.chronik.net.ClientRequest;
import io.chronik.net.response.ErrorResponses;
import io.chronik.partitions.api.AdvertisedAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.FindCoordinatorResponseData.Coordinator;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FindCoordinatorRequest;
import org.apache.kafka.common.requests.FindCoordinatorRequest.CoordinatorType;
import org.apache.kafka.common.requests.FindCoordinatorResponse;
import org.apache.kafka.server.share.SharePartitionKey;
import org.jspecify.annotations.Nullable;

/// Handles FindCoordinator: returns the leader of the key's partition of the coordinator's topic, and creates that
/// topic if necessary. A key type without a coordinator gets an error that clients do not retry, because none will
/// appear while this node runs.
record FindCoordinatorHandler(Coordinators available, AdvertisedAddress addresses) implements ApiHandler {
    private static final short FIRST_SHARE_VERSION = 6;

    @Override
    public void handle(ClientRequest request) {
        new CoordinatorRequest(request).replyWith(() -> find(request));
    }

    private CompletableFuture<FindCoordinatorResponse> find(ClientRequest request) {
        short version = request.header().apiVersion();
        FindCoordinatorRequestData data = ((FindCoordinatorRequest) request.body()).data();
        boolean batched = version >= FindCoordinatorRequest.MIN_BATCHED_VERSION;
        List<String> keys = batched ? data.coordinatorKeys() : List.of(data.key());
        CoordinatorType type = CoordinatorType.forId(data.keyType());
        CompletableFuture<List<Coordinator>> coordinators = available
                .find(type)
                .filter(_ -> type != CoordinatorType.SHARE || version >= FIRST_SHARE_VERSION)
                .map(topic -> topic.ready()
                        .handle((_, failure) -> failure == null
                                ? coordinators(topic, type, keys, request.connection())
                                : refused(
                                        keys,
                                        Errors.COORDINATOR_NOT_AVAILABLE,
                                        ErrorResponses.causeOf(failure).getMessage())))
                .orElseGet(() -> CompletableFuture.completedFuture(notServed(keys, version)));
        return coordinators.thenApply(found -> new FindCoordinatorResponse(
                batched ? new FindCoordinatorResponseData().setCoordinators(found) : single(found.getFirst())));
    }

    private static List<Coordinator> notServed(List<String> keys, short version) {
        return refused(
                keys, Errors.INVALID_REQUEST, version < FIRST_SHARE_VERSION ? null : "Share groups are not served.");
    }

    private List<Coordinator> coordinators(
            CoordinatorTopic topic, CoordinatorType type, List<String> keys, ClientConnection connection) {
        List<Coordinator> found = new ArrayList<>(keys.size());
        for (String key : keys) {
            found.add(
                    type == CoordinatorType.SHARE
                            ? shareCoordinator(topic, key, connection)
                            : coordinator(key, topic.leaderFor(key), connection));
        }
        return found;
    }

    /// The key is `group:topicId:partition`.
    private Coordinator shareCoordinator(CoordinatorTopic topic, String key, ClientConnection connection) {
        SharePartitionKey parsed;
        try {
            parsed = SharePartitionKey.getInstance(key);
        } catch (IllegalArgumentException malformed) {
            return refused(key, Errors.INVALID_REQUEST, null);
        }
        return coordinator(key, topic.leaderFor(Coordinators.keyOf(parsed)), connection);
    }

    private Coordinator coordinator(String key, int leader, ClientConnection connection) {
        if (leader == PartitionImage.NO_LEADER) return refused(key, Errors.COORDINATOR_NOT_AVAILABLE, null);
        return addresses
                .endpointFor(leader, connection)
                .map(endpoint -> new Coordinator()
                        .setKey(key)
                        .setNodeId(leader)
                        .setHost(endpoint.host())
                        .setPort(endpoint.port()))
                .orElseGet(() -> refused(key, Errors.COORDINATOR_NOT_AVAILABLE, null));
    }

    private static List<Coordinator> refused(List<String> keys, Errors error, @Nullable String message) {
        List<Coordinator> refused = new ArrayList<>(keys.size());
        for (String key : keys) refused.add(refused(key, error, message));
        return refused;
    }

    private static Coordinator refused(String key, Errors error, @Nullable String message) {
        return new Coordinator()
                .setKey(key)
                .setErrorCode(error.code())
                .setErrorMessage(message == null ? "" : message)
                .setNodeId(Node.noNode().id())
                .setHost(Node.noNode().host())
                .setPort(Node.noNode().port());
    }

    /// The response before version 4, where Kafka fills in the message of the error, and of none.
    private static FindCoordinatorResponseData single(Coordinator found) {
        String message = found.errorMessage();
        return new FindCoordinatorResponseData()
                .setErrorCode(found.errorCode())
                .setErrorMessage(
                        message.isEmpty() ? Errors.forCode(found.errorCode()).message() : message)
                .setNodeId(found.nodeId())
                .setHost(found.host())
                .setPort(found.port());
    }
}
