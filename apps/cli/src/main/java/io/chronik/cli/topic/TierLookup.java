package io.chronik.cli.topic;

import io.chronik.admin.cluster.TopicDetails;
import io.chronik.admin.storage.StorageStatus.TopicStorage;
import io.chronik.admin.storage.StorageStatusRequest;
import io.chronik.commands.client.ConnectionOptions;
import io.chronik.commands.output.Output;
import io.chronik.protocol.Failure;
import io.chronik.protocol.extension.ExtensionClient;
import java.util.Optional;
import org.apache.kafka.common.config.TopicConfig;

/// Adds to a tiered topic what it has in each tier.
final class TierLookup {
    private TierLookup() {}

    static TopicDetails withStorage(TopicDetails topic, ConnectionOptions connection, Output output) {
        if (topic.configs().stream().noneMatch(TierLookup::enablesTiering)) return topic;
        String name = topic.summary().name();
        String warning = "cannot tell what " + name + " has in each tier; see `chronik storage status " + name + "`";
        return BoundedLookup.of(() -> storage(name, connection), connection, output, warning)
                .map(topic::withStorage)
                .orElse(topic);
    }

    private static boolean enablesTiering(TopicDetails.Setting setting) {
        return setting.key().equals(TopicConfig.REMOTE_LOG_STORAGE_ENABLE_CONFIG)
                && Boolean.parseBoolean(String.valueOf(setting.value()).strip());
    }

    private static Optional<TopicStorage> storage(String topic, ConnectionOptions connection) {
        try (ExtensionClient cluster = new ExtensionClient(connection.clientProperties())) {
            return cluster
                    .send(StorageStatusRequest.extension(), new StorageStatusRequest(Optional.of(topic)))
                    .topics()
                    .stream()
                    .findFirst();
        } catch (Failure failure) {
            if (ExtensionClient.isUnsupported(failure)) return Optional.empty();
            throw failure;
        }
    }
}
