package io.chronik.metadata.controller.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.Command.RecordNodeIndexes.NodeIndex;
import io.chronik.metadata.MetadataVersions;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.TrashCommand;
import io.chronik.metadata.controller.Decision;
import io.chronik.metadata.controller.Images;
import io.chronik.metadata.election.Elr;
import java.util.List;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

/// Node 3 starts with several data directories in turn. Its first one has held the metadata up to index 500.
class ReturningDirectoryTest {
    private static final Uuid VOLUME = Images.disk(3);
    private static final Uuid EMPTY = new Uuid(9, 9);

    private ClusterImage image = Images.nodes(3)
            .apply(new Command.SetFeature(MetadataVersions.FEATURE, MetadataVersions.LONG_ABSENCES))
            .apply(new Command.RecordNodeIndexes(List.of(new NodeIndex(3, 3, 500))))
            .at(600);
    private IntPredicate heard = _ -> true;

    @Test
    void anOnlyReplicaLeadsAgainWhenItsDirectoryIsBack() {
        create("one", List.of(3), List.of(3));
        start(EMPTY, -1);
        start(new Uuid(9, 10), -1);
        assertThat(state("one").hasLeader()).isFalse();

        start(VOLUME, 500);

        assertThat(state("one").leader()).isEqualTo(3);
        assertThat(state("one").uncleanEpoch()).isEqualTo(PartitionImage.NEVER);
        assertThat(image.formerDirectories()).isEmpty();
    }

    @Test
    void theLastIsrMemberIsACandidateAgainButNoOtherReplicaIs() {
        create("last", List.of(3, 2), List.of(3));
        create("shared", List.of(3, 2), List.of(3, 2));
        start(EMPTY, -1);

        start(VOLUME, 500);

        assertThat(state("last").elr()).isEqualTo(new Elr(List.of(), List.of(3)));
        assertThat(state("shared").candidates()).containsExactly(2);
    }

    @Test
    void aDirectoryThatHasMissedALeaderDoesNotLead() {
        create("one", List.of(3), List.of(3));
        start(EMPTY, -1);
        create("later", List.of(3), List.of(3));
        PartitionImage offline = state("one");
        image = image.apply(new Command.AssignPartition(
                image.topic("one").orElseThrow().id(),
                0,
                new PartitionImage(
                        List.of(3), List.of(3), 3, offline.leaderEpoch() + 1, offline.partitionEpoch() + 1)));

        start(VOLUME, 500);

        assertThat(state("one").candidates()).isEmpty();
        assertThat(state("later").candidates()).isEmpty();
    }

    @Test
    void anEmptyDirectoryLeavesTheIsrsOfTheTrash() {
        create("deleted", List.of(3, 2), List.of(3, 2));
        Uuid topicId = trash("deleted");

        start(EMPTY, -1);

        assertThat(trashed(topicId).candidates()).containsExactly(2);
    }

    @Test
    void aTrashedPartitionGetsItsLastReplicaBack() {
        create("one", List.of(3), List.of(3));
        create("last", List.of(3, 2), List.of(3));
        create("later", List.of(3), List.of(3));
        Uuid one = trash("one");
        Uuid last = trash("last");
        start(EMPTY, -1);
        Uuid later = trash("later");
        start(new Uuid(9, 10), -1);
        assertThat(List.of(one, last, later))
                .allMatch(id -> trashed(id).candidates().isEmpty());

        start(VOLUME, 500);

        assertThat(trashed(one).isr()).containsExactly(3);
        assertThat(trashed(later).isr()).containsExactly(3);
        assertThat(trashed(last).elr()).isEqualTo(new Elr(List.of(), List.of(3)));
        assertThat(image.formerDirectories()).isEmpty();
    }

    @Test
    void anOlderCopyOfTheDirectoryIsNotTakenForIt() {
        create("one", List.of(3), List.of(3));
        start(EMPTY, -1);

        start(VOLUME, 499);

        assertThat(state("one").candidates()).isEmpty();
    }

    @Test
    void nothingIsRecordedBeforeTheUpgradeIsFinalized() {
        image = image.apply(new Command.SetFeature(MetadataVersions.FEATURE, MetadataVersions.FAULT_TOLERANCE));
        create("one", List.of(3), List.of(3));

        start(EMPTY, -1);

        assertThat(image.formerDirectories()).isEmpty();
    }

    @Test
    void afterARestoreOfAllNodesAnOnlyReplicaIsElectedUncleanly() {
        create("one", List.of(3), List.of(3));
        create("three", List.of(3, 1, 2), List.of(3, 1, 2));
        heard = _ -> false;

        start(VOLUME, 480);

        assertThat(state("one").leader()).isEqualTo(3);
        assertThat(state("one").uncleanEpoch()).isPositive();
        assertThat(state("three").isCandidate(3)).isFalse();
    }

    private void create(String name, List<Integer> replicas, List<Integer> isr) {
        image = image.apply(new Command.CreateTopic(
                name, new Uuid(5, name.hashCode()), List.of(PartitionImage.fresh(replicas, isr)), new TreeMap<>()));
    }

    private Uuid trash(String name) {
        Uuid topicId = image.topic(name).orElseThrow().id();
        image = image.apply(new TrashCommand.TrashTopic(topicId, 1_000));
        return topicId;
    }

    private PartitionImage trashed(Uuid topicId) {
        return image.trash().topic(topicId).orElseThrow().partitions().getFirst();
    }

    private void start(Uuid directory, long previousIndex) {
        apply(lifecycle().fence(3, epoch()));
        var versions = MetadataVersions.OF_THIS_RELEASE.supported();
        apply(lifecycle()
                .register(
                        new NodeRegistration(
                                3, directory, new Uuid(6, epoch()), List.of(), null, previousIndex, versions, -1),
                        heard));
        apply(lifecycle().unfence(3, epoch()));
    }

    private void apply(Decision<?> decision) {
        for (Command command : decision.commands()) {
            MetadataVersions.OF_THIS_RELEASE.check(command, image);
            image = image.apply(command);
        }
    }

    private long epoch() {
        return image.node(3).orElseThrow().epoch();
    }

    private NodeLifecycle lifecycle() {
        return new NodeLifecycle(image, Images.SETTINGS, Images.CATALOG);
    }

    private PartitionImage state(String topic) {
        return image.topic(topic).orElseThrow().partitions().getFirst();
    }
}
