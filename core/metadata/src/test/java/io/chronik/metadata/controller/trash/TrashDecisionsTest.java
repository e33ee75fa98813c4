package io.chronik.metadata.controller.trash;

import static io.chronik.metadata.controller.Images.CATALOG;
import static io.chronik.metadata.controller.Images.SETTINGS;
import static io.chronik.metadata.controller.Images.applied;
import static io.chronik.metadata.controller.Images.nodes;
import static io.chronik.metadata.controller.Images.withTopic;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.LinkCommand;
import io.chronik.metadata.MetadataVersions;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.SampleLinks;
import io.chronik.metadata.TopicDeletion;
import io.chronik.metadata.TransactionOutcome;
import io.chronik.metadata.TrashCommand;
import io.chronik.metadata.TrashImage;
import io.chronik.metadata.controller.ControllerSettings;
import io.chronik.metadata.controller.Decision;
import io.chronik.metadata.controller.Images;
import io.chronik.metadata.controller.configs.TrashSettings;
import io.chronik.metadata.controller.nodes.UnregisterNode;
import io.chronik.metadata.controller.partitions.RestoredPartitions;
import io.chronik.metadata.controller.recovery.LostHistory;
import io.chronik.metadata.controller.recovery.RecoveryPlanner;
import io.chronik.metadata.controller.recovery.Survivor;
import io.chronik.metadata.controller.topics.DeleteTopics;
import io.chronik.metadata.controller.topics.PartitionMutationQuota;
import io.chronik.metadata.controller.trash.RestoreDecision.Restored;
import io.chronik.metadata.link.Mirror;
import io.chronik.metadata.link.MirrorState;
import io.chronik.metadata.memory.MemoryLimits;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntFunction;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.TransactionCoordinatorFencedException;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopicConfig;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsResponseData.DeletableTopicResult;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

class TrashDecisionsTest {
    private static final Uuid ORDERS = new Uuid(1, 1);
    private static final Uuid NEW_ID = new Uuid(2, 2);
    private static final long DELETED_MS = 1_000_000;
    private static final long HOUR_MS = 3_600_000;
    private static final ConfigResource CONFIGS = new ConfigResource(ConfigResource.Type.TOPIC, "orders");

    /// Node 3 is out of sync.
    private ClusterImage image = finalized(nodes(4))
            .apply(new Command.CreateTopic(
                    "orders",
                    ORDERS,
                    List.of(
                            new PartitionImage(List.of(3, 1, 2), List.of(1, 2), 2, 7, 9),
                            new PartitionImage(List.of(1, 2, 3), List.of(1, 2), 1, 2, 2)),
                    new TreeMap<>(Map.of("retention.ms", "7200000"))));

    private static ClusterImage finalized(ClusterImage image) {
        return image.apply(new Command.SetFeature(MetadataVersions.FEATURE, MetadataVersions.OPERATIONS));
    }

    private DeletableTopicResult delete(String name, long nowMs) {
        var request = new DeleteTopicsRequestData().setTopicNames(List.of(name));
        var decision = DeleteTopics.decide(request, image, SETTINGS, CATALOG, PartitionMutationQuota.NONE, nowMs);
        image = applied(image, decision);
        return decision.reply().responses().iterator().next();
    }

    private Restored restore(
            String name, Map<String, String> configs, boolean force, Map<Integer, Set<Integer>> missing, long nowMs) {
        var request = new RestoreDecision.Request(ORDERS, name, NEW_ID, configs, force, missing, nowMs);
        Decision<Restored> decision = RestoreDecision.decide(request, image, SETTINGS, CATALOG);
        image = applied(image, decision);
        return decision.reply();
    }

    private Restored restore(String name, boolean force) {
        return restore(name, Map.of(), force, Map.of(), DELETED_MS);
    }

    private PartitionImage first() {
        return image.topic("orders").orElseThrow().partitions().getFirst();
    }

    private void set(ConfigResource resource, String name, String value) {
        image = image.apply(new Command.SetConfig(resource, new TreeMap<>(Map.of(name, value)), List.of()));
    }

    private void remove(int node) {
        image = image.apply(new Command.FenceNode(node, node));
        image = applied(image, UnregisterNode.decide(node, image, SETTINGS, CATALOG));
    }

    @Test
    void aRestoredTopicHasItsIdConfigsAndLeadersInANewEpoch() {
        delete("orders", DELETED_MS);
        assertThat(image.configOf(CONFIGS)).isEmpty();

        Restored restored = restore("orders", false);

        assertThat(restored).isEqualTo(new Restored(ORDERS, List.of()));
        assertThat(first()).isEqualTo(new PartitionImage(List.of(3, 1, 2), List.of(1, 2), 2, 8, 10));
        assertThat(image.configOf(CONFIGS)).isEqualTo(Map.of("retention.ms", "7200000"));
        assertThat(image.trash().topics()).isEmpty();
    }

    @Test
    void aReusedNameNeedsAnotherOneWhichComesWithANewId() {
        delete("orders", DELETED_MS);
        image = withTopic(image, "orders", 1, 1);

        assertThatThrownBy(() -> restore("orders", false)).hasMessageContaining("--as");
        assertThatThrownBy(() -> restore("no good", false)).isInstanceOf(InvalidTopicException.class);
        assertThatThrownBy(() -> restore("__consumer_offsets", false)).hasMessageContaining("reserved");
        assertThat(restore("orders-old", false).topicId()).isEqualTo(NEW_ID);
        assertThat(restore("orders-old", false).topicId()).as("a retry").isEqualTo(NEW_ID);
        assertThat(image.topic(ORDERS)).isEmpty();
        assertThat(image.trash().formerIds(NEW_ID)).containsExactly(ORDERS);
    }

    @Test
    void aPartitionWaitsForItsInSyncReplicasThoughAnotherIsAlive() {
        delete("orders", DELETED_MS);
        image = image.apply(new Command.FenceNode(1, 1)).apply(new Command.FenceNode(2, 2));

        Restored restored = restore("orders", true);

        assertThat(first().hasLeader()).isFalse();
        assertThat(first().isr()).containsExactly(1, 2);
        assertThat(restored.warnings()).singleElement().asString().contains("partitions 0, 1", "node 1 or 2");
    }

    @Test
    void aRemovedNodeIsReplaced() {
        delete("orders", DELETED_MS);
        remove(2);

        restore("orders", false);

        assertThat(first()).isEqualTo(new PartitionImage(List.of(3, 1, 4), List.of(1), 1, 8, 10));
    }

    @Test
    void anOnlyReplicaLeadsAfterAnUncleanStart() {
        delete("orders", DELETED_MS);
        var trashed = image.trash().oldestFirst().getFirst();
        var doubted = trashed.partitions().getFirst().outside(List.of()).doubting(1);
        var state = new PartitionImage(
                List.of(1, 2), List.of(), List.of(), List.of(), -1, 7, 9, -1, doubted.filter(node -> node == 1));
        for (int node = 2; node <= 4; node++) remove(node);

        assertThat(new RestoredPartitions(image, 8).clean(state, List.of(1)).leader())
                .isOne();
    }

    @Test
    void lostInSyncReplicasFailTheRestoreUnlessItIsForced() {
        image = image.apply(new Command.SetFeature(MetadataVersions.FEATURE, MetadataVersions.LOST_HISTORY));
        delete("orders", DELETED_MS);
        remove(2);
        Map<Integer, Set<Integer>> missing = Map.of(1, Set.of(0));

        assertThatThrownBy(() -> restore("orders", Map.of(), false, missing, DELETED_MS))
                .hasMessageContainingAll("partition 0 of orders", "--force");
        Restored forced = restore("orders", Map.of(), true, missing, DELETED_MS);

        assertThat(forced.warnings()).singleElement().asString().contains("records are missing");
        assertThat(first().leader()).isEqualTo(3);
        assertThat(first().uncleanEpoch()).isEqualTo(first().leaderEpoch());
        assertThat(image.recovery().losses().of(ORDERS, 0))
                .singleElement()
                .matches(loss -> loss.leaderEpoch() == first().leaderEpoch() && loss.isUnreported());
    }

    @Test
    void aRestoreAfterARecoveryUsesTheSurvivorAndSaysHowToRegainReplicas() {
        recoverFrom(1);

        Restored restored = restore("orders", false);

        assertThat(first().replicas()).containsExactly(1);
        assertThat(first().leader()).isEqualTo(1);
        assertThat(restored.warnings())
                .singleElement()
                .asString()
                .contains("topic alter orders --replication-factor 3");
    }

    @Test
    void aRestoreAfterARecoveryFailsIfTheSurvivorWasNotInSync() {
        recoverFrom(3);

        assertThatThrownBy(() -> restore("orders", false)).hasMessageContainingAll("No in-sync replica", "--force");
    }

    /// Deletes the topic, loses all other nodes, and starts `node` again.
    private void recoverFrom(int node) {
        delete("orders", DELETED_MS);
        List<Survivor> survivors = List.of(new Survivor(node, Images.disk(node), Map.of()));
        image = RecoveryPlanner.plan(image, survivors, new RecoveryPlanner.Options(1, DELETED_MS, Integer.MAX_VALUE))
                .image();
        long epoch = image.node(node).orElseThrow().epoch();
        image = image.apply(new Command.UnfenceNode(node, epoch));
    }

    @Test
    void aReassignmentContinues() {
        PartitionImage moving =
                new PartitionImage(List.of(4, 1, 2), List.of(4), List.of(2), List.of(1, 2), 2, 7, 10, -1);
        image = image.apply(new Command.AssignPartition(ORDERS, 0, moving));
        delete("orders", DELETED_MS);

        restore("orders", false);

        assertThat(first().adding()).containsExactly(4);
        assertThat(first().removing()).containsExactly(2);
    }

    @Test
    void aTopicWhoseRecordsHaveAllExpiredNeedsALongerRetention() {
        delete("orders", DELETED_MS);
        long laterMs = DELETED_MS + 3 * HOUR_MS;

        assertThatThrownBy(() -> restore("orders", Map.of(), false, Map.of(), laterMs))
                .hasMessageContaining("-c retention.ms=-1");
        assertThatThrownBy(() -> restore("orders", Map.of("retention.ms", "soon"), false, Map.of(), laterMs))
                .isInstanceOf(InvalidConfigurationException.class);
        assertThat(restore("orders", Map.of("retention.ms", "-1"), false, Map.of(), laterMs)
                        .warnings())
                .isEmpty();
        assertThat(image.configOf(CONFIGS)).containsEntry("retention.ms", "-1");
    }

    @Test
    void aMirrorComesBackAsAnOrdinaryTopic() {
        image = image.apply(SampleLinks.all().getFirst())
                .apply(new LinkCommand.SetMirror(
                        new Mirror(ORDERS, "orders", "old", Uuid.ZERO_UUID, new MirrorState.Paused())));
        delete("orders", DELETED_MS);

        assertThat(restore("orders", false).warnings())
                .singleElement()
                .asString()
                .contains("mirror of link old");
        assertThat(image.links().mirror(ORDERS)).isEmpty();
    }

    @Test
    void aWithheldMirrorComesBackOnlyByForce() {
        image = image.apply(new Command.SetFeature(MetadataVersions.FEATURE, MetadataVersions.TRASHED_MIRROR_GAPS))
                .apply(SampleLinks.all().getFirst())
                .apply(new LinkCommand.SetMirror(
                        new Mirror(ORDERS, "orders", "old", Uuid.ZERO_UUID, new MirrorState.Paused())))
                .apply(new LinkCommand.SetMirrorGaps(ORDERS, 0, 10));
        delete("orders", DELETED_MS);
        String doubt = "In partition 0, the mirror may have keys that its source has deleted.";

        assertThatThrownBy(() -> restore("orders", false)).hasMessageContainingAll(doubt, "--force");
        assertThat(restore("orders", true).warnings()).contains(doubt);
        assertThat(image.links().gapsEnds()).isEmpty();
    }

    @Test
    void aMirrorThatIsUndeletedCountsAsPromoted() {
        image = image.apply(new Command.SetFeature(MetadataVersions.FEATURE, MetadataVersions.LOST_HISTORY))
                .apply(SampleLinks.all().getFirst())
                .apply(new LinkCommand.SetMirror(
                        new Mirror(ORDERS, "orders", "old", Uuid.ZERO_UUID, new MirrorState.Paused())));
        delete("orders", DELETED_MS);

        restore("orders", false);

        assertThat(LostHistory.count(image)).isOne();
    }

    @Test
    void aProtectedTopicIsNotDeleted() {
        set(CONFIGS, TrashSettings.PROTECTION, "true");

        DeletableTopicResult result = delete("orders", DELETED_MS);

        assertThat(result.errorCode()).isEqualTo(Errors.POLICY_VIOLATION.code());
        assertThat(result.errorMessage()).contains("chronik.deletion.protection=false");
        assertThat(image.topic("orders")).isPresent();
    }

    @Test
    void beforeTheUpgradeIsFinalizedNothingNewIsWritten() {
        image = withTopic(nodes(1), "orders", 1, 1);
        var guarded = Images.topic("guarded", 1, 1);
        guarded.configs()
                .add(new CreatableTopicConfig()
                        .setName(TrashSettings.PROTECTION)
                        .setValue("true"));

        delete("orders", DELETED_MS);

        assertThat(image.trash()).isEqualTo(TrashImage.EMPTY);
        assertThat(Images.createTopics(image, guarded)
                        .reply()
                        .topics()
                        .find("guarded")
                        .errorMessage())
                .contains("chronik cluster upgrade finalize");
    }

    @Test
    void topicsExpireAfterADayAndAtOnceWhenTheTrashIsSwitchedOff() {
        image = withTopic(withTopic(image, "later", 1, 1), "last", 1, 1);
        delete("orders", DELETED_MS);
        delete("later", DELETED_MS + HOUR_MS);

        TrashPurges.Due due = TrashPurges.due(image, SETTINGS, CATALOG, DELETED_MS + 24 * HOUR_MS)
                .reply();
        set(ClusterImage.ALL_NODES, TrashSettings.RETENTION_MS, "0");
        image = applied(image, TrashPurges.due(image, SETTINGS, CATALOG, DELETED_MS));
        delete("last", DELETED_MS);

        assertThat(due.purged()).containsExactly(new TrashPurges.Purged("orders", ORDERS, TrashPurges.Reason.EXPIRED));
        assertThat(due.nextExpiryMs()).isEqualTo(DELETED_MS + 25 * HOUR_MS);
        assertThat(image.trash()).isEqualTo(TrashImage.EMPTY);
    }

    @Test
    void theOldestTopicsYieldToTheCountAndMemoryLimits() {
        // Given
        for (int i = 0; i <= TrashPurges.MAX_TOPICS; i++) {
            Uuid id = new Uuid(5, i);
            var partitions = List.of(PartitionImage.fresh(List.of(1), List.of(1)));
            image = image.apply(new Command.CreateTopic("t" + i, id, partitions, new TreeMap<>()))
                    .apply(new TrashCommand.TrashTopic(id, i));
        }
        ControllerSettings small = SETTINGS.with(new MemoryLimits(1, 10 << 20, Map.of(), (_, _) -> {}));

        // When
        var overCount = TrashPurges.due(image, SETTINGS, CATALOG, 0).reply().purged();
        ClusterImage withinMemory = applied(image, TrashPurges.due(image, small, CATALOG, 0));

        // Then
        assertThat(overCount).extracting(TrashPurges.Purged::name).containsExactly("t0");
        assertThat(withinMemory.trash().topics()).hasSizeBetween(900, 1_100);
        assertThat(withinMemory.trash().oldestFirst().getLast().name()).isEqualTo("t10000");
    }

    @Test
    void aPurgeWithAnIdSparesTheOtherTopicsOfThatName() {
        delete("orders", DELETED_MS);
        var partitions = List.of(PartitionImage.fresh(List.of(1), List.of(1)));
        image = image.apply(new Command.CreateTopic("orders", NEW_ID, partitions, new TreeMap<>()));
        delete("orders", DELETED_MS + 1);

        assertThat(TrashPurges.named(Set.of("orders"), Optional.of(NEW_ID), image)
                        .reply())
                .extracting(TrashPurges.Purged::topicId)
                .containsExactly(NEW_ID);
        assertThat(TrashPurges.named(Set.of("orders"), Optional.empty(), image).reply())
                .extracting(TrashPurges.Purged::topicId)
                .containsExactly(ORDERS, NEW_ID);
        assertThat(TrashPurges.named(Set.of("other"), Optional.of(NEW_ID), image)
                        .reply())
                .isEmpty();
    }

    @Test
    void aFullDiskTakesTheOldestTopicsThatHaveFilesOnIt() {
        Map<String, Long> sizes = new TreeMap<>(Map.of("a", 0L, "b", 60L, "c", 60L, "d", 60L));
        for (String name : sizes.keySet()) image = withTopic(image, name, 1, 1);
        for (String name : sizes.keySet()) delete(name, name.charAt(0));

        List<Uuid> ids = TrashPurges.toFree(100, image.trash(), topic -> sizes.getOrDefault(topic.name(), 0L));

        assertThat(ids).map(id -> image.trash().topic(id).orElseThrow().name()).containsExactly("b", "c");
    }

    @Test
    void theCommitsOfAllProducersAreRecordedHoweverManyTheyAre() {
        delete("orders", DELETED_MS);

        for (int producerId = 0; producerId < 10_001; producerId++) {
            var commit = new TransactionOutcome(producerId, (short) 1, 0, true, (short) 2);
            var ended = new MissedMarkers.Ended(commit, DELETED_MS - 1, Set.of("orders"), Optional.empty());
            image = applied(image, new Decision<>(MissedMarkers.toRecord(ended, image.trash()), true));
        }

        assertThat(image.trash().deletionsNamed("orders"))
                .map(deletion -> deletion.outcomes().size())
                .containsExactly(10_001);
    }

    @Test
    void onlyTheFirstOutcomeOfATransactionFromBeforeTheDeletionIsRecorded() {
        delete("orders", DELETED_MS);
        TransactionOutcome outcome = new TransactionOutcome(7, (short) 1, 0, true, (short) 2);
        var open = new MissedMarkers.Ended(outcome, DELETED_MS - 1, Set.of("orders", "other"), Optional.empty());
        var later = new MissedMarkers.Ended(outcome, DELETED_MS + HOUR_MS, Set.of("orders"), Optional.empty());

        assertThat(MissedMarkers.toRecord(later, image.trash())).isEmpty();
        image = applied(image, new Decision<>(MissedMarkers.toRecord(open, image.trash()), true));
        restore("orders-old", false);

        assertThat(MissedMarkers.toRecord(open, image.trash())).isEmpty();
        List<TopicDeletion> history = image.trash().deletionsOf(NEW_ID);
        assertThat(MissedMarkers.interruptedBy(history, 7).orElseThrow().outcomes())
                .containsEntry(7L, outcome);
        assertThat(MissedMarkers.interruptedBy(history, 8)).isEmpty();
    }

    @Test
    void aCoordinatorThatHasASuccessorRecordsNoOutcome() {
        delete("orders", DELETED_MS);
        PartitionImage inEpochFour = new PartitionImage(List.of(1), List.of(1), 1, 4, 4);
        image = image.apply(
                new Command.CreateTopic("__transaction_state", new Uuid(8, 8), List.of(inEpochFour), new TreeMap<>()));
        IntFunction<MissedMarkers.Ended> inEpoch = epoch -> new MissedMarkers.Ended(
                new TransactionOutcome(7, (short) 1, epoch, true, (short) 2), 0, Set.of("orders"), Optional.of(0));

        assertThatThrownBy(() -> MissedMarkers.decide(inEpoch.apply(3), image))
                .isInstanceOf(TransactionCoordinatorFencedException.class);
        assertThat(MissedMarkers.decide(inEpoch.apply(4), image)).hasSize(1);
    }
}
