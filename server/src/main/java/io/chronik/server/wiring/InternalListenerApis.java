package io.chronik.server.wiring;

import io.chronik.metadata.controller.nodes.FeatureUpdates;
import io.chronik.server.api.AdvertisedAddress;
import io.chronik.server.api.ApiHandler;
import io.chronik.server.api.ApiVersionsHandler;
import io.chronik.server.api.Apis;
import io.chronik.server.api.RequestInterceptor;
import io.chronik.server.api.SlowRequestOffloader;
import io.chronik.server.api.cluster.ControllerHandlers;
import io.chronik.server.api.cluster.DescribeClusterHandler;
import io.chronik.server.api.internal.InternalControllerHandlers;
import io.chronik.server.api.internal.RaftHandler;
import io.chronik.server.api.records.PartitionLookup;
import io.chronik.server.config.NodeConfig;
import io.chronik.server.controller.ControllerRequests;
import io.chronik.server.lane.Lanes;
import io.chronik.server.net.ClientRequest;
import io.chronik.server.partitions.PartitionRegistry;
import io.chronik.server.replica.ReplicaFetchHandler;
import io.chronik.server.replica.ReplicationThrottle;
import java.security.SecureRandom;
import java.util.Map;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.FetchRequest;

/// What nodes ask of this one: of the metadata quorum, of the controller as themselves and on behalf of clients, and
/// the records of the partitions that it leads.
public record InternalListenerApis(
        NodeConfig config,
        MetadataQuorum quorum,
        PartitionRegistry registry,
        AdvertisedAddress addresses,
        Lanes strands,
        ReplicationThrottle throttle,
        Map<ApiKeys, ApiHandler> ofTransactions) {
    public Apis build() {
        var controller = quorum.controller();
        RaftHandler raft = new RaftHandler(quorum.log());
        Apis.Builder apis = new Apis.Builder(RequestInterceptor.OPEN).forNodes();
        RaftHandler.APIS.forEach(api -> apis.add(api, raft));
        new InternalControllerHandlers(controller).handlers().forEach(apis::add);
        ofTransactions.forEach(apis::add);
        apis.add(ApiKeys.FETCH, fetch(raft));
        apis.add(ApiKeys.DESCRIBE_CLUSTER, new DescribeClusterHandler(controller, addresses));
        new ControllerHandlers(controller).of(ControllerRequests.OF_CLIENTS).forEach((api, handler) -> {
            if (!RaftHandler.APIS.contains(api)) apis.add(api, SlowRequestOffloader.offLoop(handler));
        });
        var identity = quorum.identity();
        return apis.build(new ApiVersionsHandler.Identity(
                identity.clusterId(),
                identity.nodeId(),
                () -> Math.max(0, controller.image().appliedIndex()),
                feature -> FeatureUpdates.level(controller.image(), feature)));
    }

    private ApiHandler fetch(RaftHandler raft) {
        PartitionLookup lookup = new PartitionLookup(quorum.controller(), registry);
        ReplicaFetchHandler replicas = new ReplicaFetchHandler(
                (topicId, partition) -> lookup.find("", topicId, partition),
                quorum.controller()::image,
                strands::lane,
                new SecureRandom(),
                config.cluster().replication().lagTimeMaxMs(),
                throttle);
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
