package io.chronik.groups.sharestate;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.metadata.ClusterImage;
import io.chronik.quorum.controller.InMemoryMetadata;
import java.util.Set;
import org.apache.kafka.server.share.SharePartitionKey;
import org.junit.jupiter.api.Test;

class StartOffsetsTest {
    private static final int GROUPS = 12_000;

    private long nowMs;
    private final StartOffsets starts = new StartOffsets(256 << 20, () -> nowMs);
    private final InMemoryMetadata metadata = new InMemoryMetadata();

    @Test
    void eachOfManyWaitingGroupsStartsANewTopicAtItsFirstRecord() {
        createTopicWhileAllWait();

        for (int group = 0; group < GROUPS; group++) assertThat(startOf(group)).isZero();
    }

    @Test
    void onlySubscriptionsThatHaveEndedAreForgotten() {
        createTopicWhileAllWait();
        nowMs += 3_600_000;

        starts.onHeartbeat(metadata.image(), "g0", "jobs", true);

        assertThat(startOf(0)).isZero();
        assertThat(startOf(1)).isEqualTo(-1);
    }

    private void createTopicWhileAllWait() {
        for (int group = 0; group < GROUPS; group++) starts.onHeartbeat(metadata.image(), "g" + group, "jobs", false);
        metadata.addTopic("jobs", 1);
        for (int group = 0; group < GROUPS; group++) starts.onHeartbeat(metadata.image(), "g" + group, "jobs", true);
    }

    private long startOf(int group) {
        ClusterImage image = metadata.image();
        var topicId = image.topic("jobs").orElseThrow().id();
        return starts.of(image, SharePartitionKey.getInstance("g" + group, topicId, 0), Set.of(0));
    }
}
