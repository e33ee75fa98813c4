package io.chronik.groups.sharestate;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.metadata.ClusterImage;
import io.chronik.quorum.controller.InMemoryMetadata;
import java.util.Set;
import org.apache.kafka.server.share.SharePartitionKey;
import org.junit.jupiter.api.Test;

class StartOffsetsTest {
    private static final int GROUPS = 70_000;

    private final StartOffsets starts = new StartOffsets();
    private final InMemoryMetadata metadata = new InMemoryMetadata();

    @Test
    void eachOfManyWaitingGroupsStartsANewTopicAtItsFirstRecord() {
        createTopicWhileAllWait();

        for (int group = 0; group < GROUPS; group++) assertThat(startOf(group)).isZero();
    }

    @Test
    void onlySubscriptionsThatHaveEndedAreForgotten() {
        createTopicWhileAllWait();
        for (String group : starts.takeGroupsToSweep()) starts.retain(metadata.image(), group, _ -> group.equals("g0"));

        assertThat(starts.takeGroupsToSweep()).isEmpty();
        assertThat(startOf(0)).isZero();
        assertThat(startOf(1)).isEqualTo(-1);
    }

    @Test
    void aResetOutlastsSweepsWhileTheGroupIsEmpty() {
        metadata.addTopic("jobs", 2);
        var topic = metadata.image().topic("jobs").orElseThrow();
        starts.onReset("g", topic);

        starts.retain(metadata.image(), "g", _ -> false);

        var notReset = SharePartitionKey.getInstance("g", topic.id(), 1);
        assertThat(starts.of(metadata.image(), notReset, Set.of(1))).isEqualTo(-1);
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
