package io.chronik.groups.coordinator;

import com.yammer.metrics.core.MetricsRegistry;
import io.chronik.base.MemoryPool;
import io.chronik.coordinators.ShardPorts;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.internals.Plugin;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.coordinator.common.runtime.CoordinatorLoader;
import org.apache.kafka.coordinator.common.runtime.CoordinatorRecord;
import org.apache.kafka.coordinator.group.GroupConfigManager;
import org.apache.kafka.coordinator.group.GroupCoordinator;
import org.apache.kafka.coordinator.group.GroupCoordinatorRecordSerde;
import org.apache.kafka.coordinator.group.GroupCoordinatorService;
import org.apache.kafka.coordinator.group.metrics.GroupCoordinatorMetrics;
import org.apache.kafka.coordinator.group.metrics.GroupCoordinatorRuntimeMetrics;
import org.apache.kafka.server.authorizer.Authorizer;
import org.apache.kafka.server.share.persister.NoOpStatePersister;
import org.apache.kafka.server.util.PartitionMetadataClient;

/// Builds Kafka's group coordinator on our log, timer and metadata.
final class KafkaGroupCoordinator {
    private KafkaGroupCoordinator() {}

    static GroupShards on(
            ShardPorts ports, int nodeId, GroupSettings settings, Optional<Authorizer> authorizer, MemoryPool memory) {
        ClassicMembers members = new ClassicMembers(ports.timer());
        GroupLedgers ledgers = new GroupLedgers(memory);
        return new GroupShards(
                library(ports, members, ledgers, nodeId, settings, authorizer),
                members,
                new GroupConfigs(nodeId, settings),
                ledgers,
                ports);
    }

    static GroupCoordinator library(
            ShardPorts ports,
            ClassicMembers members,
            GroupLedgers ledgers,
            int nodeId,
            GroupSettings settings,
            Optional<Authorizer> authorizer) {
        Metrics metrics = new Metrics(ports.time());
        return new GroupCoordinatorService.Builder(nodeId, settings.groups())
                .withWriter(ledgers.watching(ports.writer(members::letGo)))
                .withLoader(ledgers.watching(loader(ports, settings)))
                .withTime(ports.time())
                .withTimer(ports.timer())
                .withCoordinatorRuntimeMetrics(new GroupCoordinatorRuntimeMetrics(metrics))
                .withGroupCoordinatorMetrics(new GroupCoordinatorMetrics(new MetricsRegistry(), metrics))
                .withGroupConfigManager(new GroupConfigManager(settings.groups(), settings.shareGroups()))
                .withPersister(new NoOpStatePersister())
                .withAuthorizerPlugin(authorizer.map(one -> Plugin.wrapInstance(one, null, "authorizer.class.name")))
                .withPartitionMetadataClient(new NoShareGroups())
                .build();
    }

    static CoordinatorLoader<CoordinatorRecord> loader(ShardPorts ports, GroupSettings settings) {
        return ports.loader(new GroupCoordinatorRecordSerde(), settings.groups().offsetsLoadBufferSize());
    }

    /// Only share groups ask for end offsets, and there are none.
    static final class NoShareGroups implements PartitionMetadataClient {
        @Override
        public Map<TopicPartition, CompletableFuture<OffsetResponse>> listLatestOffsets(
                Set<TopicPartition> partitions) {
            return partitions.stream()
                    .collect(Collectors.toMap(
                            partition -> partition,
                            partition -> CompletableFuture.failedFuture(
                                    new UnsupportedVersionException("share groups are not served"))));
        }

        @Override
        public void close() {}
    }
}
