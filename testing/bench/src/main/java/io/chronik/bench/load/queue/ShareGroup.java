package io.chronik.bench.load.queue;

import io.chronik.bench.load.Target;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/// A share group that reads one topic from its start, and has that topic's name.
public record ShareGroup(Target target, String topic) {
    public static ShareGroup create(Target target, String topic, Map<String, String> settings) {
        Map<String, String> all = new HashMap<>(settings);
        all.put("share.auto.offset.reset", "earliest");
        List<AlterConfigOp> changes = all.entrySet().stream()
                .map(each ->
                        new AlterConfigOp(new ConfigEntry(each.getKey(), each.getValue()), AlterConfigOp.OpType.SET))
                .toList();
        try (Admin admin = Admin.create(
                target.settings(Map.of(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG, target.bootstrap())))) {
            admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.GROUP, topic), changes))
                    .all()
                    .toCompletionStage()
                    .toCompletableFuture()
                    .join();
        }
        return new ShareGroup(target, topic);
    }

    /// A new member with default settings. Each poll accepts the records of the poll before.
    public ShareConsumer<byte[], byte[]> join() {
        Map<String, Object> settings = Map.of(
                CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG,
                target.bootstrap(),
                CommonClientConfigs.GROUP_ID_CONFIG,
                topic);
        ShareConsumer<byte[], byte[]> consumer = new KafkaShareConsumer<>(
                target.settings(settings), new ByteArrayDeserializer(), new ByteArrayDeserializer());
        consumer.subscribe(List.of(topic));
        return consumer;
    }
}
