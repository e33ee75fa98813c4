package io.chronik.metadata;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.metadata.Command.SetPartitionLeader.TopicElections;
import io.chronik.metadata.controller.recovery.LostHistory;
import io.chronik.metadata.link.Mirror;
import io.chronik.metadata.link.MirrorState;
import io.chronik.metadata.recovery.Loss;
import io.chronik.metadata.recovery.Loss.Cause;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

class LostHistoryTest {
    private static final Uuid ORDERS = new Uuid(1, 1);
    private static final Uuid SCHEMAS = new Uuid(1, 2);
    private static final ClusterImage NEW =
            ClusterImage.EMPTY.apply(new Command.SetFeature(MetadataVersions.FEATURE, MetadataVersions.LOST_HISTORY));

    private ClusterImage image =
            applied(NEW, List.of(create("orders", ORDERS), create(InternalTopics.SCHEMAS, SCHEMAS)));

    private static Command create(String name, Uuid id) {
        return new Command.CreateTopic(
                name, id, List.of(PartitionImage.fresh(List.of(1), List.of(1))), new TreeMap<>());
    }

    private static ClusterImage applied(ClusterImage before, List<Command> commands) {
        ClusterImage after = before;
        for (Command command : commands) after = after.apply(command);
        return after;
    }

    private void lose(Cause cause, Uuid topicId, int epoch, long from, long to) {
        image = applied(image, LostHistory.ofPartition(image, new Loss(cause, 0, epoch, topicId, 0, epoch, from, to)));
    }

    private Loss oldest(Uuid topicId) {
        return image.recovery().losses().of(topicId, 0).getFirst();
    }

    @Test
    void aRepeatedReportIsRecordedOnce() {
        lose(Cause.UNCLEAN_ELECTION, SCHEMAS, 2, 5, 5);
        lose(Cause.UNCLEAN_ELECTION, SCHEMAS, 2, 5, 5);
        lose(Cause.UNCLEAN_ELECTION, ORDERS, 2, 5, 5);

        assertThat(LostHistory.all(image)).hasSize(2);
        assertThat(LostHistory.count(image)).isEqualTo(1);
    }

    @Test
    void manyLossesTakeBoundedRoomAndStillCoverTheFirst() {
        for (int i = 1; i <= 100; i++) lose(Cause.SKIP, SCHEMAS, i, 10L * i, 10L * i + 1);

        List<Loss> kept = image.recovery().losses().of(SCHEMAS, 0);
        assertThat(kept).hasSize(8);
        assertThat(List.of(kept.getFirst().fromOffset(), kept.getFirst().toOffset()))
                .containsExactly(10L, 931L);
        assertThat(LostHistory.count(image)).isEqualTo(100);
        List<Command> snapshot = new ArrayList<>();
        ImageSnapshot.write(image, snapshot::add);
        assertThat(applied(ClusterImage.EMPTY, snapshot).recovery()).isEqualTo(image.recovery());
    }

    @Test
    void lossesStayWithATopicThroughTheTrashAndEndWithIt() {
        lose(Cause.SKIP, ORDERS, 0, 5, 6);
        Uuid renamed = new Uuid(1, 3);

        image = image.apply(new TrashCommand.TrashTopic(ORDERS, 0))
                .apply(new TrashCommand.RestoreTopic(ORDERS, renamed, "old", new TreeMap<>()));

        assertThat(LostHistory.all(image)).extracting(Loss::topicId).containsExactly(renamed);
        assertThat(LostHistory.all(image.apply(new Command.DeleteTopic(renamed))))
                .isEmpty();
    }

    @Test
    void theCountGoesOnThroughRestores() {
        lose(Cause.SKIP, SCHEMAS, 0, 5, 6);
        image = applied(image, LostHistory.ofPromotion(image, "old", true, 1));

        ClusterImage first = applied(NEW, LostHistory.ofRestore(NEW, image, 2));
        ClusterImage second = applied(NEW, LostHistory.ofRestore(NEW, first, 3));

        assertThat(List.of(image, first, second)).map(LostHistory::count).containsExactly(2, 3, 4);
        assertThat(LostHistory.ofRestore(first, image, 4)).as("a repeated step").isEmpty();
    }

    @Test
    void anElectionIsRecordedWithItselfAndCompletedByAnyLeader() {
        Command election = new Command.SetPartitionLeader(
                List.of(new TopicElections(SCHEMAS, List.of(new Command.Election(0, 1, List.of(1), 1, 1, true)))));
        image = applied(image, LostHistory.withElections(image, List.of(election), 7));
        assertThat(LostHistory.count(image)).isEqualTo(1);
        assertThat(oldest(SCHEMAS).isUnreported()).isTrue();

        lose(Cause.UNCLEAN_ELECTION, SCHEMAS, 1, 5, 10);
        lose(Cause.UNCLEAN_ELECTION, SCHEMAS, 1, 0, 20);

        assertThat(LostHistory.count(image)).isEqualTo(1);
        assertThat(oldest(SCHEMAS).toOffset()).isEqualTo(10);
    }

    @Test
    void aGroupThatMissesMoreElectionsThanAreKeptSkipsNoRecord() {
        for (int i = 1; i <= 20; i++) lose(Cause.UNCLEAN_ELECTION, ORDERS, i, 10L * i, 10L * i);

        assertThat(oldest(ORDERS).toOffset()).isEqualTo(10);
    }

    @Test
    void electionsOfLongAgoMoveNoGroupBackThatHasCommittedSince() {
        int dayMs = 86_400_000;
        for (int i = 1; i <= 20; i++) lose(Cause.UNCLEAN_ELECTION, ORDERS, i * dayMs, 10L * i, 10L * i);

        assertThat(oldest(ORDERS).toOffset()).isEqualTo(130);
    }

    @Test
    void theTopicsThatOneLinkPromotesInADaySkipIdsOnceAndAreNoLoss() {
        image = applied(image, LostHistory.ofPromotion(image, "old", false, 1));
        var promoted = new MirrorState.Promoted(1, false, List.of(), Optional.empty());
        image = image.with(image.links().with(new Mirror(ORDERS, "orders", "old", ORDERS, promoted)));

        assertThat(LostHistory.count(image)).isEqualTo(1);
        assertThat(LostHistory.all(image)).isEmpty();
        assertThat(LostHistory.ofPromotion(image, "old", false, 2)).isEmpty();
        assertThat(LostHistory.ofPromotion(image, "other", false, 2)).hasSize(1);
        assertThat(LostHistory.ofPromotion(image, "old", true, 2)).hasSize(1);
        assertThat(LostHistory.ofPromotion(image, "old", false, 90_000_000)).hasSize(1);
    }
}
