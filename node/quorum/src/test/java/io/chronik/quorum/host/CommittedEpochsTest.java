package io.chronik.quorum.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.MetadataVersions;
import io.chronik.metadata.NodeImage;
import io.chronik.quorum.directory.CommitMark;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

class CommittedEpochsTest {
    private static final ClusterImage FINALIZED =
            ClusterImage.EMPTY.apply(new Command.SetFeature(MetadataVersions.FEATURE, MetadataVersions.LONG_ABSENCES));

    private final CommittedEpochs epochs = new CommittedEpochs();

    @Test
    void aSnapshotContradictsOnlyTheMarksOfAnotherHistory() {
        // Given
        List<CommitMark> own = List.of(
                new CommitMark(10, 2, 500),
                new CommitMark(15, 2, 400),
                new CommitMark(20, 2, 600),
                new CommitMark(25, 4, 100));
        for (CommitMark batch : own) epochs.onCommitted(batch, batch.offset() + 4);

        // When
        CommittedEpochs loaded = new CommittedEpochs();
        loaded.onSnapshot(List.copyOf(epochs.trimFor(FINALIZED)));

        // Then
        assertThat(own).noneMatch(loaded::contradicts);
        assertThat(List.of(new CommitMark(9, 1, 0), new CommitMark(30, 5, 0)))
                .as("unknown offsets")
                .noneMatch(loaded::contradicts);
        assertThat(List.of(new CommitMark(29, 2, 100), new CommitMark(15, 2, 399), new CommitMark(15, 2, 601)))
                .allMatch(loaded::contradicts);
    }

    @Test
    void theEpochsThatAnAbsentNodeNeedsStayHoweverManyFollow() {
        int count = 3 * CommittedEpochs.MIN_KEPT;
        for (int epoch = 0; epoch < count; epoch++) epochs.onCommitted(new CommitMark(epoch, epoch, 0), epoch);
        ClusterImage present = FINALIZED.apply(registration(1, count));

        assertThat(epochs.trimFor(present.apply(registration(2, 7)))).hasSize(count - 7);
        assertThat(epochs.trimFor(present)).hasSize(CommittedEpochs.MIN_KEPT);
    }

    @Test
    void aSnapshotHasNoneWhileTheClusterCanRollBack() {
        epochs.onCommitted(new CommitMark(0, 1, 0), 0);

        assertThat(epochs.trimFor(ClusterImage.EMPTY)).isEmpty();
    }

    private static Command registration(int nodeId, long offset) {
        return new Command.AddNode(new NodeImage(nodeId, offset, new Uuid(1, nodeId), List.of(), null, true));
    }
}
