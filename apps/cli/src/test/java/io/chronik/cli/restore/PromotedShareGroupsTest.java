package io.chronik.cli.restore;

import static io.chronik.protocol.AdminResults.await;
import static io.chronik.server.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.server.share.SharePartitionKey;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class PromotedShareGroupsTest {
    @Test
    void aPromotionNamesEachShareGroupWithProgressWhetherTheSourceListsItOrNot(@TempDir Path directory) {
        try (LocalNode source = new LocalNode(directory.resolve("source"));
                LocalNode target = new LocalNode(directory.resolve("target"))) {
            // Given
            for (String topic : List.of("undeleted", "unlisted", "unread")) source.createTopic(topic, Map.of());
            eventually(() -> await(source.admin
                    .alterShareGroupOffsets("workers", Map.of(new TopicPartition("undeleted", 0), 0L))
                    .all()));
            source.output("topic delete undeleted");
            source.output("topic restore undeleted");
            // An undelete by an earlier release has left such a state.
            Uuid unlisted = source.image().topic("unlisted").orElseThrow().id();
            await(source.shareStates().create(SharePartitionKey.getInstance("workers", unlisted, 0), 1, 0));
            target.output(
                    "link create old --source " + source.properties(Map.of()).get("bootstrap.servers"));

            // When
            String report = target.output("link promote old --wait 60s");

            // Then
            assertThat(report)
                    .containsPattern("undeleted .* not copied: workers")
                    .containsPattern("unlisted .* not copied: workers")
                    .containsPattern("unread .* has all records and group offsets");
        }
    }
}
