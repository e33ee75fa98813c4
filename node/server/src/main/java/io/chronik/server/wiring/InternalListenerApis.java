package io.chronik.server.wiring;

import io.chronik.api.request.ApiHandler;
import io.chronik.base.Tags;
import io.chronik.metadata.controller.nodes.FeatureUpdates;
import io.chronik.net.ClientRequest;
import io.chronik.partitions.api.ApiVersionsHandler;
import io.chronik.partitions.api.Apis;
import io.chronik.partitions.api.ProtocolExtensions;
import io.chronik.partitions.api.RequestInterceptor;
import io.chronik.partitions.api.SlowRequestOffloader;
import io.chronik.partitions.api.cluster.ControllerHandlers;
import io.chronik.partitions.api.cluster.DescribeClusterHandler;
import io.chronik.partitions.api.records.ListOffsetsHandler;
import io.chronik.partitions.api.records.PartitionLookup;
import io.chronik.partitions.replica.ReplicaFetchHandler;
import io.chronik.quorum.controller.ControllerRequests;
import io.chronik.server.api.internal.InternalControllerHandlers;
import io.chronik.server.api.internal.RaftHandler;
import io.chronik.server.clock.ClockExchange;
import io.chronik.server.feature.ApiRegistry;
import java.security.SecureRandom;
import java.util.Map;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.FetchRequest;

/// The handlers of the internal listener: the metadata quorum, the controller (for nodes, and for the client
/// requests that they forward), replica fetches, and the inter-broker APIs of features.
record InternalListenerApis(JoinedNode node, ApiRegistry.Handlers ofFeatures) {
    Apis build() {
        MetadataQuorum quorum = node.quorum();
        var controller = quorum.controller();
        RaftHandler raft = new RaftHandler(quorum.log());
        Apis.Builder apis = new Apis.Builder(RequestInterceptor.OPEN).forNodes();
        RaftHandler.APIS.forEach(api -> apis.add(api, raft));
        new InternalControllerHandlers(controller).handlers().forEach(apis::add);
        ofFeatures.forNodes().forEach(apis::add);
        PartitionLookup lookup = new PartitionLookup(controller, node.replicas().registry())
                .with(node.resources().config());
        apis.add(ApiKeys.FETCH, fetch(raft, lookup));
        apis.add(
                ApiKeys.LIST_OFFSETS,
                new ListOffsetsHandler(
                        lookup,
                        node.resources().lanes().workers(),
                        node.resources().lanes().lane("internal offset lookup timers")));
        ApiHandler describeCluster =
                ofFeatures.nodeExtensions().orElse(new DescribeClusterHandler(controller, node.addresses()));
        apis.add(
                ApiKeys.DESCRIBE_CLUSTER,
                new ProtocolExtensions(Map.of(
                                Tags.PEER_REPAIR,
                                node.replicas().repairs().handler(),
                                Tags.PEER_CLOCK,
                                ClockExchange.handler(node.resources().clock()),
                                Tags.PEER_CLUSTER_QUERY,
                                node.resources().peers().discovery()))
                        .orElse(node.membership().fitness().extensions().orElse(describeCluster)));
        new ControllerHandlers(controller).of(ControllerRequests.OF_CLIENTS).forEach((api, handler) -> {
            if (!RaftHandler.APIS.contains(api)) apis.add(api, SlowRequestOffloader.offLoop(handler));
        });
        var identity = quorum.identity();
        return apis.build(new ApiVersionsHandler.Identity(
                identity.internalClusterId(),
                identity.nodeId(),
                () -> Math.max(0, controller.image().appliedIndex()),
                feature -> FeatureUpdates.level(controller.image(), feature)));
    }

    private ApiHandler fetch(RaftHandler raft, PartitionLookup lookup) {
        MetadataQuorum quorum = node.quorum();
        ReplicaFetchHandler replicas = new ReplicaFetchHandler(
                (topicId, partition) -> lookup.find("", topicId, partition),
                quorum.controller()::image,
                node.resources().lanes()::lane,
                node.resources().lanes().diskReaders(),
                node.resources().lanes().pacedReaders(),
                new SecureRandom(),
                node.resources().config().cluster().replication().lagTimeMaxMs(),
                node.replicas().throttles().leader());
        return routeFetch(raft, replicas);
    }

    /// Fetch on the internal listener is either for the metadata log or from a follower of a partition.
    static ApiHandler routeFetch(ApiHandler raft, ApiHandler replicas) {
        return request -> {
            if (isOfMetadata(request)) raft.handle(request);
            else replicas.handle(request);
        };
    }

    private static boolean isOfMetadata(ClientRequest request) {
        FetchRequestData fetch = ((FetchRequest) request.body()).data();
        return fetch.topics().size() == 1 && fetch.topics().getFirst().topicId().equals(Uuid.METADATA_TOPIC_ID);
    }
}
