package io.chronik.it.absence;

import io.chronik.it.cluster.ClusterProcess;
import io.chronik.it.node.Clients;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;

/// Changes and reads compacted topics.
final class Topics {
    static final long DAY_MS = 86_400_000;
    /// An absent replica is awaited for this many times `delete.retention.ms`.
    static final int PATIENCE = 7;

    private Topics() {}

    static void configure(ClusterProcess cluster, Collection<String> topics, Map<String, Object> configs) {
        List<AlterConfigOp> changes = configs.entrySet().stream()
                .map(config -> new AlterConfigOp(
                        new ConfigEntry(config.getKey(), config.getValue().toString()), AlterConfigOp.OpType.SET))
                .toList();
        Map<ConfigResource, Collection<AlterConfigOp>> all = new HashMap<>();
        for (String topic : topics) all.put(new ConfigResource(ConfigResource.Type.TOPIC, topic), changes);
        Clients.get(cluster.admin().incrementalAlterConfigs(all).all());
    }

    /// The keys that a `read_committed` consumer ends up with, and their values.
    static Map<String, String> table(ClusterProcess cluster, String topic) {
        Map<String, String> table = new TreeMap<>();
        try (var consumer = Clients.consumer(cluster, "isolation.level", "read_committed", "fetch.max.wait.ms", 10)) {
            Clients.readAll(consumer, topic, record -> table.compute(record.key(), (_, _) -> record.value()));
        }
        return table;
    }
}
