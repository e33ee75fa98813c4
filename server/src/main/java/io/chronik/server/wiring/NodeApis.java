package io.chronik.server.wiring;

import io.chronik.base.MemoryKind;
import io.chronik.metadata.controller.nodes.FeatureUpdates;
import io.chronik.security.api.SecurityApis;
import io.chronik.server.api.AdvertisedAddress;
import io.chronik.server.api.ApiHandler;
import io.chronik.server.api.ApiVersionsHandler;
import io.chronik.server.api.Apis;
import io.chronik.server.api.RequestInterceptor;
import io.chronik.server.api.SlowRequestOffloader;
import io.chronik.server.api.cluster.AutoTopicCreator;
import io.chronik.server.api.cluster.ControllerHandlers;
import io.chronik.server.api.cluster.DescribeClusterHandler;
import io.chronik.server.api.cluster.DescribeTopicPartitionsHandler;
import io.chronik.server.api.cluster.MetadataHandler;
import io.chronik.server.api.configs.ConfigApis;
import io.chronik.server.api.configs.GeneratedSettings;
import io.chronik.server.api.records.DeleteRecordsHandler;
import io.chronik.server.api.records.DescribeLogDirsHandler;
import io.chronik.server.api.records.DescribeProducersHandler;
import io.chronik.server.api.records.FetchMeter;
import io.chronik.server.api.records.LeaderHints;
import io.chronik.server.api.records.ListOffsetsHandler;
import io.chronik.server.api.records.OffsetForLeaderEpochHandler;
import io.chronik.server.api.records.PartitionLookup;
import io.chronik.server.api.records.ProduceHandler;
import io.chronik.server.config.NodeConfig;
import io.chronik.server.controller.MetadataService;
import io.chronik.server.fetch.FetchHandler;
import io.chronik.server.fetch.ReadAuthorizer;
import io.chronik.server.fetch.ReadReplicas;
import io.chronik.server.lane.Lanes;
import io.chronik.server.memory.NodeMemory;
import io.chronik.server.metrics.NodeMetrics;
import io.chronik.server.quorum.NodeIdentity;
import io.chronik.server.security.NodeSecurity;
import io.chronik.server.tls.ClusterTls;
import io.chronik.server.tls.NodeCertificateRequest;
import io.chronik.server.watch.NodeWatch;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import org.apache.kafka.common.protocol.ApiKeys;

/// Registers a handler for every API that the node serves; what is not here is not advertised.
public record NodeApis(
        NodeResources ground,
        MetadataService metadata,
        NodeReplicas replicas,
        AdvertisedAddress addresses,
        NodeCoordinators coordinators,
        NodeWatch watch,
        NodeIdentity identity) {
    public Apis ofClients(NodeSecurity security) {
        return build(
                security.requestAuthorizer(),
                security.readAuthorizer(),
                ground.metrics().fetched());
    }

    /// For nodes that ask as clients do: no rule counts, and what they read is no traffic of consumers.
    public Apis ofNodes() {
        return build(RequestInterceptor.OPEN, ReadAuthorizer.ALL, FetchMeter.NONE);
    }

    private Apis build(RequestInterceptor guard, ReadAuthorizer rights, FetchMeter fetched) {
        Apis.Builder apis = new Apis.Builder(new SlowRequestOffloader(guard, metadata::image));
        addRecords(apis, rights, fetched);
        addDescriptions(apis);
        coordinators.handlers().forEach((api, handler) -> apis.add(api, watch.seeing(api, handler)));
        SecurityApis security = new SecurityApis(metadata, config().settings());
        Map<ApiKeys, ApiHandler> admin = new ControllerHandlers(metadata).ofClients();
        admin.putAll(security.handlers());
        admin.putAll(new ConfigApis(metadata, config(), ownSettings(), workers()).handlers());
        admin.forEach(apis::add);
        return apis.build(new ApiVersionsHandler.Identity(
                identity.clusterId(),
                identity.nodeId(),
                () -> Math.max(0, metadata.image().appliedIndex()),
                feature -> FeatureUpdates.level(metadata.image(), feature)));
    }

    private GeneratedSettings ownSettings() {
        NodeCertificateRequest request = new NodeCertificateRequest(
                config().storage().directory(),
                identity.clusterId(),
                identity.nodeId(),
                () -> OwnHost.names(config(), ground.internalAddress()));
        // Most clients ask for all settings, never for one: so an authority in the cluster's settings asks too.
        return wanted -> {
            Map<String, String> own = new HashMap<>();
            request.text(wanted.contains(NodeCertificateRequest.SETTING) || ClusterTls.hasCa(metadata.image()))
                    .ifPresent(text -> own.put(NodeCertificateRequest.SETTING, text));
            List<String> warnings = ground.memory().warnings();
            if (!warnings.isEmpty()) own.put(NodeMemory.WARNINGS, String.join("\n", warnings));
            return own;
        };
    }

    private NodeConfig config() {
        return ground.config();
    }

    /// For what blocks.
    private Executor workers() {
        return ground.strands().workers();
    }

    private void addRecords(Apis.Builder apis, ReadAuthorizer rights, FetchMeter fetched) {
        PartitionLookup lookup = new PartitionLookup(metadata, replicas.registry());
        NodeMetrics metrics = ground.metrics();
        Lanes strands = ground.strands();
        LeaderHints leaders = new LeaderHints(metadata::image, addresses);
        apis.add(ApiKeys.PRODUCE, new ProduceHandler(lookup, leaders, coordinators.gate(), metrics.produced()));
        apis.add(
                ApiKeys.FETCH,
                new FetchHandler(
                        lookup,
                        new ReadReplicas(
                                config().nodeId(),
                                metadata::image,
                                config().cluster().replication().rackAware()),
                        leaders,
                        new java.security.SecureRandom(),
                        strands.lane("fetch timers"),
                        fetched,
                        config().network().maxFetchBytes(),
                        rights,
                        ground.memory().pool(MemoryKind.FETCH_SESSIONS)));
        apis.add(ApiKeys.LIST_OFFSETS, new ListOffsetsHandler(lookup, workers()));
        apis.add(ApiKeys.OFFSET_FOR_LEADER_EPOCH, new OffsetForLeaderEpochHandler(lookup));
        apis.add(ApiKeys.DELETE_RECORDS, new DeleteRecordsHandler(lookup, replicas.settings(), workers()));
        apis.add(ApiKeys.DESCRIBE_PRODUCERS, new DescribeProducersHandler(lookup));
    }

    private void addDescriptions(Apis.Builder apis) {
        AutoTopicCreator creation =
                new AutoTopicCreator(metadata, config().topics().autoCreate());
        apis.add(ApiKeys.METADATA, new MetadataHandler(metadata, addresses, creation));
        apis.add(ApiKeys.DESCRIBE_CLUSTER, new DescribeClusterHandler(metadata, addresses));
        apis.add(
                ApiKeys.DESCRIBE_TOPIC_PARTITIONS,
                new DescribeTopicPartitionsHandler(metadata, config().network().maxDescribedPartitions()));
        apis.add(
                ApiKeys.DESCRIBE_LOG_DIRS,
                watch.seeing(
                        ApiKeys.DESCRIBE_LOG_DIRS,
                        new DescribeLogDirsHandler(
                                replicas.registry(),
                                ground.store(),
                                config().storage().directory(),
                                workers())));
    }
}
