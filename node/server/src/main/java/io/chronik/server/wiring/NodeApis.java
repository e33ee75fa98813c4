package io.chronik.server.wiring;

import io.chronik.api.ComputedDefaults;
import io.chronik.api.HealthChecks;
import io.chronik.api.memory.ProcessBudget;
import io.chronik.api.request.ApiHandler;
import io.chronik.base.MemoryKind;
import io.chronik.host.config.ClusterConfig;
import io.chronik.host.config.NodeConfig;
import io.chronik.host.lane.Lanes;
import io.chronik.metadata.controller.nodes.FeatureUpdates;
import io.chronik.net.NetworkSettings;
import io.chronik.partitions.api.ApiVersionsHandler;
import io.chronik.partitions.api.Apis;
import io.chronik.partitions.api.RequestInterceptor;
import io.chronik.partitions.api.SlowRequestOffloader;
import io.chronik.partitions.api.cluster.AutoTopicCreator;
import io.chronik.partitions.api.cluster.ControllerHandlers;
import io.chronik.partitions.api.cluster.DescribeClusterHandler;
import io.chronik.partitions.api.cluster.DescribeTopicPartitionsHandler;
import io.chronik.partitions.api.cluster.LibrdkafkaMetadataHandler;
import io.chronik.partitions.api.cluster.MetadataHandler;
import io.chronik.partitions.api.cluster.PacedElections;
import io.chronik.partitions.api.records.DeleteRecordsHandler;
import io.chronik.partitions.api.records.DescribeLogDirsHandler;
import io.chronik.partitions.api.records.DescribeProducersHandler;
import io.chronik.partitions.api.records.FetchMeter;
import io.chronik.partitions.api.records.LeaderHints;
import io.chronik.partitions.api.records.ListOffsetsHandler;
import io.chronik.partitions.api.records.OffsetForLeaderEpochHandler;
import io.chronik.partitions.api.records.PartitionLookup;
import io.chronik.partitions.api.records.ProduceHandler;
import io.chronik.partitions.coordinator.Coordinators;
import io.chronik.partitions.fetch.FetchHandler;
import io.chronik.partitions.fetch.ReadAuthorizer;
import io.chronik.partitions.fetch.ReadReplicas;
import io.chronik.quorum.NodeIdentity;
import io.chronik.server.api.configs.ConfigApis;
import io.chronik.server.api.configs.GeneratedSettings;
import io.chronik.server.authorization.ApiAuthorization;
import io.chronik.server.authorization.core.CoreAuthorization;
import io.chronik.server.feature.ApiRegistry;
import io.chronik.server.history.StatsHistory;
import io.chronik.server.memory.NodeMemory;
import io.chronik.server.metrics.NodeMetrics;
import io.chronik.server.security.NodeSecurity;
import io.chronik.tls.ClusterTls;
import io.chronik.tls.NodeCertificateRequest;
import java.security.SecureRandom;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.apache.kafka.common.protocol.ApiKeys;

/// Builds the handlers of the client listeners: the core APIs and those of the features. ApiVersions advertises
/// exactly these.
record NodeApis(JoinedNode node, Coordinators coordinators, StatsHistory stats, ApiRegistry.Handlers ofFeatures) {
    Apis forClients(NodeSecurity security) {
        return build(
                security.requestAuthorizer(),
                security.readAuthorizer(),
                node.resources().metrics().fetched(),
                new LibrdkafkaMetadataHandler(node.metadata(), metadataHandler(), leaderChecks()));
    }

    /// The APIs for nodes that act as clients. No ACL applies, and their fetches do not count as consumer traffic.
    Apis forNodes() {
        return build(RequestInterceptor.OPEN, ReadAuthorizer.ALL, FetchMeter.NONE, metadataHandler());
    }

    private Apis build(RequestInterceptor interceptor, ReadAuthorizer reads, FetchMeter fetched, ApiHandler metadata) {
        Apis.Builder apis = new Apis.Builder(new SlowRequestOffloader(
                node.membership().fitness().gate().behind(interceptor), node.metadata()::image));
        addRecords(apis, reads, fetched);
        apis.add(ApiKeys.METADATA, metadata);
        addDescriptions(apis);
        apis.add(ApiKeys.FIND_COORDINATOR, coordinators.findCoordinatorHandler(node.addresses()));
        addAdministration(apis);
        ofFeatures.forClients().forEach(apis::add);
        NodeIdentity identity = node.quorum().identity();
        return apis.build(new ApiVersionsHandler.Identity(
                identity.clusterId(),
                identity.nodeId(),
                () -> Math.max(0, node.metadata().image().appliedIndex()),
                feature -> FeatureUpdates.level(node.metadata().image(), feature)));
    }

    /// The controller also decides requests that belong to features, such as CreateAcls. Only the feature serves
    /// those, so that they cannot be served without its authorization.
    private void addAdministration(Apis.Builder apis) {
        Map<ApiKeys, ApiHandler> handlers = new ControllerHandlers(node.metadata()).ofClients();
        handlers.keySet()
                .retainAll(CoreAuthorization.all().map(ApiAuthorization::api).toList());
        handlers.put(
                ApiKeys.ELECT_LEADERS,
                new PacedElections(node.metadata(), node.resources().lanes().lane("elections")));
        handlers.putAll(new ConfigApis(node.metadata(), config(), generatedSettings(), computedDefaults(), workers())
                .handlers());
        handlers.forEach(apis::add);
    }

    /// Adds those of the core to those of the features.
    private ComputedDefaults computedDefaults() {
        ComputedDefaults defaults = node.resources().node().context().defaults();
        Supplier<ProcessBudget> budget =
                () -> node.resources().memory().children().budget();
        ClusterConfig.Replication replication = config().cluster().replication();
        defaults.add("chronik.cluster.id", () -> node.metadata().clusterId());
        defaults.add(
                "chronik.tail.memory.bytes", () -> config().storage().tails().memoryBytes());
        defaults.add(
                "queued.max.request.bytes", () -> NetworkSettings.defaults().requestMemoryBytes());
        defaults.add(
                "replica.fetch.wait.max.ms",
                () -> Math.min(replication.fetchWaitMaxMs(), replication.lagTimeMaxMs() / 4));
        defaults.add("replica.selector.class", () -> "org.apache.kafka.common.replica.RackAwareReplicaSelector");
        defaults.add(ProcessBudget.TOTAL, () -> budget.get().totalBytes());
        defaults.add(ProcessBudget.SQL_MEMORY, () -> budget.get().queryBytes());
        defaults.add(ProcessBudget.SQL_CONCURRENCY, () -> budget.get().concurrency());
        defaults.add(ProcessBudget.SEARCH_HEAP, () -> budget.get().searchHeapBytes());
        return defaults;
    }

    private GeneratedSettings generatedSettings() {
        NodeIdentity identity = node.quorum().identity();
        NodeCertificateRequest request = new NodeCertificateRequest(
                config().storage().directory(),
                identity.clusterId(),
                identity.nodeId(),
                () -> OwnHost.names(config(), node.resources().internalAddress()),
                node.resources().node().tls().ofCluster()::issuerKey);
        // Most clients describe all settings, never one by name, so a CA in the cluster's settings counts as asking.
        return wanted -> {
            Map<String, String> generated = new HashMap<>();
            request.text(wanted.contains(NodeCertificateRequest.SETTING)
                            || ClusterTls.hasCa(node.metadata().image()))
                    .ifPresent(text -> generated.put(NodeCertificateRequest.SETTING, text));
            List<String> warnings = node.resources().memory().warnings();
            if (!warnings.isEmpty()) generated.put(NodeMemory.WARNINGS, String.join("\n", warnings));
            List<String> findings = node.resources().node().context().health().findings();
            if (!findings.isEmpty()) generated.put(HealthChecks.SETTING, String.join("\n", findings));
            String release = NodeApis.class.getPackage().getImplementationVersion();
            generated.put("chronik.release", Objects.requireNonNullElse(release, "unknown"));
            return generated;
        };
    }

    private NodeConfig config() {
        return node.resources().config();
    }

    private Executor workers() {
        return node.resources().lanes().workers();
    }

    private void addRecords(Apis.Builder apis, ReadAuthorizer reads, FetchMeter fetched) {
        PartitionLookup lookup =
                new PartitionLookup(node.metadata(), node.replicas().registry()).with(config());
        NodeMetrics metrics = node.resources().metrics();
        Lanes lanes = node.resources().lanes();
        LeaderHints leaders = new LeaderHints(node.metadata()::image, node.addresses());
        apis.add(
                ApiKeys.PRODUCE,
                new ProduceHandler(
                        lookup, leaders, coordinators.verifier(), ofFeatures.batchChecks(), metrics.produced()));
        apis.add(
                ApiKeys.FETCH,
                new FetchHandler(
                        lookup,
                        new ReadReplicas(
                                config().nodeId(),
                                node.metadata()::image,
                                config().cluster().replication().rackAware()),
                        leaders,
                        new SecureRandom(),
                        lanes.lane("fetch timers"),
                        lanes.pacedReaders(),
                        fetched,
                        config().network().maxFetchBytes(),
                        reads,
                        node.resources().memory().pool(MemoryKind.FETCH_SESSIONS)));
        apis.add(ApiKeys.LIST_OFFSETS, new ListOffsetsHandler(lookup, workers(), lanes.lane("offset lookup timers")));
        apis.add(ApiKeys.OFFSET_FOR_LEADER_EPOCH, new OffsetForLeaderEpochHandler(lookup));
        apis.add(
                ApiKeys.DELETE_RECORDS,
                new DeleteRecordsHandler(
                        lookup,
                        node.replicas().settings(),
                        node.replicas().registry().holds(),
                        node.replicas().registry().remoteStorage(),
                        workers()));
        apis.add(ApiKeys.DESCRIBE_PRODUCERS, new DescribeProducersHandler(lookup));
    }

    private MetadataHandler metadataHandler() {
        AutoTopicCreator creation =
                new AutoTopicCreator(node.metadata(), config().topics().autoCreate());
        return new MetadataHandler(node.metadata(), node.addresses(), creation);
    }

    private LibrdkafkaMetadataHandler.Environment leaderChecks() {
        NodeResources resources = node.resources();
        return new LibrdkafkaMetadataHandler.Environment(
                config().nodeId(),
                resources.peers().network(),
                resources.lanes().lane("leader checks", resources.peers().clock()),
                resources.loops().executor());
    }

    private void addDescriptions(Apis.Builder apis) {
        apis.add(
                ApiKeys.DESCRIBE_CLUSTER,
                ofFeatures.clientExtensions().orElse(new DescribeClusterHandler(node.metadata(), node.addresses())));
        apis.add(
                ApiKeys.DESCRIBE_TOPIC_PARTITIONS,
                new DescribeTopicPartitionsHandler(
                        node.metadata(), config().network().maxDescribedPartitions()));
        apis.add(
                ApiKeys.DESCRIBE_LOG_DIRS,
                stats.addedTo(new DescribeLogDirsHandler(
                        node.replicas().registry(),
                        node.resources().store(),
                        config().storage().directory(),
                        workers())));
    }
}
