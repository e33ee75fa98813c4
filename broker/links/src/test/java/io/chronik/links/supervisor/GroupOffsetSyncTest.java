package io.chronik.links.supervisor;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

class GroupOffsetSyncTest {
    private static final TopicPartition MIRRORED = new TopicPartition("mirrored", 0);

    @Test
    void anOffsetIsCopiedUpToTheMirrorsEndWithoutTheSourcesEpoch() {
        var atSource = Map.of(
                "ahead", Map.of(MIRRORED, new OffsetAndMetadata(11, Optional.of(4), "note")),
                "behind", Map.of(MIRRORED, new OffsetAndMetadata(9)),
                "elsewhere", Map.of(new TopicPartition("other", 0), new OffsetAndMetadata(1)));

        assertThat(GroupOffsetSync.clamped(atSource, Map.of(MIRRORED, new GroupOffsetSync.End(10, false))))
                .isEqualTo(Map.of(
                        "ahead", Map.of(MIRRORED, new OffsetAndMetadata(10, "note")),
                        "behind", Map.of(MIRRORED, new OffsetAndMetadata(9))));
    }
}
