package io.chronik.partitions.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.host.config.NodeConfig;
import io.chronik.host.config.TopicSettings;
import io.chronik.host.config.loader.NodeConfigLoader;
import io.chronik.host.config.loader.StartFlags;
import io.chronik.log.config.LogSettings;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.config.KafkaConfigCatalog;
import io.chronik.net.RecordedConnection;
import io.chronik.net.RecordedRequest;
import io.chronik.partitions.RemoteStorage;
import io.chronik.partitions.TopicSettingsSource;
import io.chronik.partitions.api.records.DeleteRecordsHandler;
import io.chronik.partitions.api.records.PartitionLookup;
import io.chronik.partitions.holds.NoHolds;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.kafka.common.message.DeleteRecordsRequestData;
import org.apache.kafka.common.message.DeleteRecordsRequestData.DeleteRecordsPartition;
import org.apache.kafka.common.message.DeleteRecordsRequestData.DeleteRecordsTopic;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DeleteRecordsRequest;
import org.apache.kafka.common.requests.DeleteRecordsResponse;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DeleteRecordsPolicyTest {
    @TempDir
    Path directory;

    private record Settings(NodeConfig config) implements TopicSettingsSource {
        @Override
        public LogSettings logSettings(ClusterImage image, String topic) {
            return TopicSettings.logSettings(image, topic, config);
        }

        @Override
        public int minInSyncReplicas(ClusterImage image, String topic) {
            return 1;
        }
    }

    @ParameterizedTest
    @CsvSource({"delete, NONE", "'compact,delete', NONE", "'', NONE", "compact, POLICY_VIOLATION"})
    void recordsCanBeDeletedUnlessTheTopicIsCompactedOnly(String policy, Errors expected) {
        try (OneNode node = new OneNode(directory)) {
            // Given
            OneNode.assign(node.leader(0, 1), OneNode.SELF, 2, List.of(OneNode.SELF));
            ClusterImage image = ClusterImage.EMPTY.apply(new Command.CreateTopic(
                    "topic",
                    node.topicId,
                    List.of(PartitionImage.fresh(List.of(1), List.of(1))),
                    new TreeMap<>(Map.of("cleanup.policy", policy))));
            NodeConfig config =
                    new NodeConfigLoader(new KafkaConfigCatalog()).load(null, Map.of(), List.of(), StartFlags.NONE);
            PartitionLookup lookup =
                    new PartitionLookup(() -> image, id -> Optional.ofNullable(node.partitions.get(id.partition())));
            DeleteRecordsRequestData data = new DeleteRecordsRequestData()
                    .setTopics(List.of(new DeleteRecordsTopic()
                            .setName("topic")
                            .setPartitions(List.of(new DeleteRecordsPartition().setOffset(0)))));
            RecordedRequest request = new RecordedRequest(
                    new DeleteRecordsRequest.Builder(data).build((short) 2), new RecordedConnection());

            // When
            new DeleteRecordsHandler(lookup, new Settings(config), NoHolds.create(), RemoteStorage.NONE, Runnable::run)
                    .handle(request);

            // Then
            assertThat(request.answer(DeleteRecordsResponse.class).errorCounts())
                    .containsOnlyKeys(expected);
        }
    }
}
