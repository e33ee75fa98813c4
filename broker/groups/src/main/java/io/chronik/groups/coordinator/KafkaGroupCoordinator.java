package io.chronik.groups.coordinator;

import com.yammer.metrics.core.MetricsRegistry;
import io.chronik.base.MemoryPool;
import io.chronik.coordinators.ShardPorts;
import io.chronik.groups.sharestate.SharePorts;
import java.util.Optional;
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

/// Builds Kafka's group coordinator on our log, timer and metadata.
final class KafkaGroupCoordinator {
    private KafkaGroupCoordinator() {}

    static GroupShards on(
            ShardPorts ports,
            int nodeId,
            GroupSettings settings,
            Optional<Authorizer> authorizer,
            MemoryPool memory,
            SharePorts shares) {
        ClassicMembers members = new ClassicMembers(ports.timer());
        GroupLedgers ledgers = new GroupLedgers(memory);
        return new GroupShards(
                library(ports, members, ledgers, nodeId, settings, authorizer, shares),
                members,
                new GroupConfigs(nodeId, settings),
                ledgers,
                shares.persister().states(),
                ports);
    }

    static GroupCoordinator library(
            ShardPorts ports,
            ClassicMembers members,
            GroupLedgers ledgers,
            int nodeId,
            GroupSettings settings,
            Optional<Authorizer> authorizer,
            SharePorts shares) {
        Metrics metrics = new Metrics(ports.time());
        return new GroupCoordinatorService.Builder(nodeId, settings.groupsOn(ports.time()))
                .withWriter(ledgers.watching(ports.writer(members::letGo)))
                .withLoader(ledgers.watching(loader(ports, settings)))
                .withTime(ports.time())
                .withTimer(ports.timer())
                .withCoordinatorRuntimeMetrics(new GroupCoordinatorRuntimeMetrics(metrics))
                .withGroupCoordinatorMetrics(new GroupCoordinatorMetrics(new MetricsRegistry(), metrics))
                .withGroupConfigManager(new GroupConfigManager(settings.groups(), settings.shareGroups()))
                .withPersister(shares.persister())
                .withAuthorizerPlugin(authorizer.map(one -> Plugin.wrapInstance(one, null, "authorizer.class.name")))
                .withPartitionMetadataClient(shares.endOffsets())
                .build();
    }

    static CoordinatorLoader<CoordinatorRecord> loader(ShardPorts ports, GroupSettings settings) {
        return ports.loader(new GroupCoordinatorRecordSerde(), settings.groups().offsetsLoadBufferSize());
    }
}
