package io.chronik.sql.cut;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.admin.scan.Cut;
import io.chronik.api.records.CommitPause.Shard;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.TopicImage;
import io.chronik.metadata.controller.Images;
import io.chronik.sql.cut.CutCheck.Verdict;
import java.util.List;
import org.apache.kafka.common.internals.Topic;
import org.junit.jupiter.api.Test;

class CutCheckTest {
    private final ClusterImage image = Images.withTopic(
            Images.withTopic(Images.nodes(1), "orders", 1, 1), Topic.TRANSACTION_STATE_TOPIC_NAME, 1, 1);
    private final TopicImage orders = image.topic("orders").orElseThrow();
    private final int epoch = orders.partitions().getFirst().leaderEpoch();
    private final Shard idle = new Shard(0, epoch, 5, -1, List.of("orders"), List.of());

    private Verdict verdict(Shard before, int leaderEpochOfEnd, Shard after) {
        Cut.End end = new Cut.End(orders.id(), 0, leaderEpochOfEnd, 3, 4);
        return new CutCheck(image, List.of(before), List.of(end), List.of(after)).of(List.of(orders));
    }

    @Test
    void onlyACommitToTheTopicsOverlaps() {
        assertThat(verdict(idle, epoch, idle)).isEqualTo(Verdict.ATOMIC);
        assertThat(verdict(idle, epoch, new Shard(0, epoch, 6, -1, List.of("other"), List.of())))
                .isEqualTo(Verdict.ATOMIC);
        assertThat(verdict(idle, epoch, new Shard(0, epoch, 6, -1, List.of("orders"), List.of())))
                .isEqualTo(Verdict.OVERLAPPED);
    }

    @Test
    void aCommitThatWasStillWritingItsMarkersOverlaps() {
        assertThat(verdict(new Shard(0, epoch, 5, 0, List.of("orders"), List.of("orders")), epoch, idle))
                .isEqualTo(Verdict.OVERLAPPED);
    }

    @Test
    void aStalledCommitToOtherTopicsDoesNot() {
        Shard stalled = new Shard(0, epoch, 5, 60_000, List.of("orders", "other"), List.of("other"));

        assertThat(verdict(stalled, epoch, stalled)).isEqualTo(Verdict.ATOMIC);
    }

    @Test
    void aReplacedCoordinatorOrLeaderProvesNothing() {
        Shard replaced = new Shard(0, epoch - 1, 5, -1, List.of(), List.of());

        assertThat(verdict(replaced, epoch, idle)).isEqualTo(Verdict.UNKNOWN);
        assertThat(verdict(idle, epoch, replaced)).isEqualTo(Verdict.UNKNOWN);
        assertThat(verdict(idle, epoch - 1, idle)).isEqualTo(Verdict.UNKNOWN);
    }
}
