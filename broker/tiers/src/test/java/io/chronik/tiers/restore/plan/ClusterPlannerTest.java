package io.chronik.tiers.restore.plan;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.log.space.DiskSpace;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.LinkCommand;
import io.chronik.metadata.MetadataVersions;
import io.chronik.metadata.NodeImage;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.TierCommand;
import io.chronik.metadata.TopicImage;
import io.chronik.metadata.TrashCommand;
import io.chronik.metadata.config.ConfigCatalog;
import io.chronik.metadata.config.KafkaConfigCatalog;
import io.chronik.metadata.controller.ControllerSettings;
import io.chronik.metadata.controller.balancing.DiskReport;
import io.chronik.metadata.controller.topics.GroupWaits;
import io.chronik.metadata.link.Link;
import io.chronik.metadata.link.LinkSource;
import io.chronik.metadata.link.Mirror;
import io.chronik.metadata.link.MirrorState;
import io.chronik.metadata.memory.MemoryLimits;
import io.chronik.metadata.security.SecurityMode;
import io.chronik.metadata.share.AwaitedGroups;
import io.chronik.metadata.tier.ObjectAddress;
import io.chronik.metadata.tier.RemoteLog;
import io.chronik.tiers.backup.point.BackupPoint;
import io.chronik.tiers.backup.point.PartitionKey;
import io.chronik.tiers.backup.point.PointDetails;
import io.chronik.tiers.backup.point.Protection;
import io.chronik.tiers.backup.point.SampleImages;
import java.net.URL;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.internals.Topic;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ClusterPlannerTest {
    private static final String URL = "file:///old";
    private static final RestoredSecurity OPEN_NODE = new RestoredSecurity(Set.of(), Optional.empty(), "");
    private static final long NOW_MS = 1_000;
    private static final long WEEK_MS = 604_800_000;
    private static final ConfigCatalog CATALOG = new KafkaConfigCatalog();
    private static final ControllerSettings SETTINGS = ControllerSettings.defaults();
    private static final RemoteLog.OpenTransaction OPEN = new RemoteLog.OpenTransaction(7, (short) 2, 40);

    @Test
    void anOlderPointIsJudgedByItsMetadata() {
        var withUsers = new BackupPoint("old", 1, 1, SampleImages.empty(), Map.of(), BackupPoint.Secrets.OMITTED);

        assertThat(OPEN_NODE.missing(source(SampleImages.empty(), "").point())).isEmpty();
        assertThat(OPEN_NODE.missing(withUsers)).containsExactly(Protection.CLIENT_AUTHENTICATION);
        assertThat(OPEN_NODE.missing(source(backup(), "").point()))
                .contains(Protection.AUTHORIZATION, Protection.INTERNAL_TLS);
    }

    @Test
    void anAnonymousSuperUserInTheBackupDoesNotAdmitANodeThatAllowsEveryone() {
        var details = new PointDetails(
                1, Map.of(), true, Map.of(), Optional.of(Set.of(Protection.AUTHORIZATION, Protection.ACL_REQUIRED)));
        var point = new BackupPoint("old", 1, 1, SampleImages.empty(), Map.of(), BackupPoint.Secrets.NONE, details);

        assertThat(new RestoredSecurity(Set.of(Protection.AUTHORIZATION), Optional.empty(), "").missing(point))
                .containsExactly(Protection.ACL_REQUIRED);
    }

    @Test
    void anUndeletedTopicKeepsItsFormerIds() {
        Uuid id = topic(backup(), "events").id();
        Uuid former = new Uuid(77, 77);
        ClusterImage backup = backup().apply(new TrashCommand.AddTopicDeletion(id, former, "old", 5, 1));

        ClusterImage image = restored(backup, "", NOW_MS, cluster(3));

        assertThat(image.trash().deletionsOf(id)).isEqualTo(backup.trash().deletionsOf(id));
        assertThat(image.trash().currentId(former)).isEqualTo(id);
        assertThat(image.trash().topics()).isEmpty();
    }

    @Test
    void restoresWhatClientsCreatedAndNothingOfTheOldNodes() {
        // Given
        ClusterImage backup = backup();

        // When
        ClusterImage image = restored(backup, "", NOW_MS, cluster(3));

        // Then
        assertThat(image.topicsByName().keySet())
                .containsExactlyInAnyOrder("orders", "events", "table", Topic.GROUP_METADATA_TOPIC_NAME);
        assertThat(topic(image, "events").id())
                .isEqualTo(topic(backup, "events").id());
        assertThat(image.security()).isEqualTo(backup.security());
        assertThat(image.links().links()).isEmpty();
        assertThat(image.configOf(ClusterImage.ALL_NODES))
                .containsEntry("super.users", "User:ann")
                .doesNotContainKey(SecurityMode.NAME);
        assertThat(image.configOf(new ConfigResource(ConfigResource.Type.BROKER, "1")))
                .isEmpty();
        assertThat(configs(image, "events")).containsOnlyKeys("min.insync.replicas", "retention.ms");
        assertThat(image.nextProducerId()).isGreaterThan(backup.nextProducerId() + 1_000_000);
        assertThat(image.features()).containsEntry("transaction.version", (short) 1);
        assertThat(image.tiers().claim()).isEmpty();
        assertThat(String.join(
                        "\n", image.tiers().restores().cluster().orElseThrow().notes()))
                .contains(
                        "chronik.security was required",
                        "Cluster links were not restored: old.",
                        "single nodes were not restored: 1.",
                        "Transactional ids");
    }

    @Test
    void servesPlainTopicsFromTheStoreAndLoadsCompactedAndInternalOnes() {
        // When
        ClusterImage image = restored(backup(), "", NOW_MS, cluster(3));

        // Then
        RemoteLog events = log(image, "events");
        assertThat(events.mode()).isEqualTo(RemoteLog.Mode.RESTORED);
        assertThat(events.cut()).isTrue();
        assertThat(events.open()).containsExactly(OPEN);
        assertThat(events.manifest()).contains(new ObjectAddress(URL, "events.manifest"));
        assertThat(first(image, "events").isr()).hasSize(3);
        assertThat(first(image, "events").leaderEpoch()).isGreaterThan(5_000);
        for (String loaded : List.of("table", Topic.GROUP_METADATA_TOPIC_NAME)) {
            assertThat(log(image, loaded).mode()).isEqualTo(RemoteLog.Mode.LOADING);
            assertThat(first(image, loaded).isr())
                    .containsExactly(first(image, loaded).leader());
        }
        assertThat(image.tiers().restores().endOffset(topic(image, "events").id(), 0))
                .isEqualTo(50);
        assertThat(image.tiers().restores().endOffset(topic(image, "events").id(), 1))
                .isZero();
    }

    @Test
    void aClusterThatTakesOverTheStoreKeepsRelativeAddressesAndTiering() {
        // When
        ClusterImage image = restored(backup(), URL, NOW_MS, cluster(3));

        // Then
        assertThat(log(image, "events").manifest()).contains(new ObjectAddress("", "events.manifest"));
        assertThat(configs(image, "events")).containsEntry("remote.storage.enable", "true");
    }

    @Test
    void aSmallerClusterLowersTheReplicationFactorAndSaysSo() {
        // When
        ClusterImage image = restored(backup(), URL, NOW_MS, cluster(1));

        // Then
        assertThat(first(image, "events").replicas()).containsExactly(1);
        assertThat(notes(image, "events"))
                .singleElement()
                .asString()
                .contains("from 3 to 1", "min.insync.replicas of 2 acts as 1");
    }

    @Test
    void aTopicThatWasRestoredOnItsOwnStillWaitsForItsGroups() {
        Uuid id = topic(backup(), "events").id();
        var mark = new Command.AwaitGroups(id, new AwaitedGroups(7, List.of("send-at")));
        var newest = new Command.SetFeature(MetadataVersions.FEATURE, MetadataVersions.FAULT_TOLERANCE);

        ClusterImage image = restored(backup().apply(mark), URL, 20, cluster(3).apply(newest));

        assertThat(GroupWaits.current(image, id, 30)).contains(new AwaitedGroups(20, List.of("send-at")));
        assertThat(GroupWaits.current(image, id, 20 + 2 * WEEK_MS)).isEmpty();
        assertThat(GroupWaits.current(image, topic(image, "table").id(), 30)).isEmpty();
    }

    @Test
    void retentionDoesNotEmptyATopicOfAnOldBackup() {
        // When
        ClusterImage image = restored(backup(), URL, 3 * WEEK_MS + 5, cluster(3));

        // Then
        assertThat(configs(image, "events")).containsEntry("retention.ms", String.valueOf(4 * WEEK_MS));
        assertThat(notes(image, "events")).singleElement().asString().contains("was raised from " + WEEK_MS);
        assertThat(configs(image, "table")).doesNotContainKey("retention.ms");
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void theResultIsTheSameWhicheverPrefixesOfItsCommandsAreCommitted(long seed) {
        // Given
        Random random = new Random(seed);
        ClusterPlanner planner = new ClusterPlanner(source(backup(), ""), OPEN_NODE, NOW_MS);
        ClusterImage image = cluster(3);
        for (int failover = 0; failover < 4; failover++) {
            List<Command> first = planner.begin(image, SETTINGS);
            List<Command> all = new ArrayList<>(first);
            all.addAll(planner.nextTopics(apply(image, first), SETTINGS, CATALOG));
            image = apply(image, all.subList(0, random.nextInt(all.size() + 1)));
        }

        // When
        ClusterImage resumed = restored(backup(), "", NOW_MS, image);

        // Then
        assertThat(resumed.at(0))
                .isEqualTo(restored(backup(), "", NOW_MS, cluster(3)).at(0));
        assertThat(planner.begin(resumed, SETTINGS)).isEmpty();
    }

    @Test
    void aClusterWithOtherDataIsRejected() {
        // Given
        ClusterImage used = SampleImages.withTopic(cluster(1), "mine", new Uuid(9, 9), 1);

        // When, Then
        assertThatThrownBy(() -> restored(backup(), "", NOW_MS, used)).hasMessageContaining("other data");
    }

    @Test
    void topicsThatExceedTheMemoryLimitAreRejected() {
        // Given
        ClusterPlanner planner = new ClusterPlanner(
                source(SampleImages.withTopic(backup(), "big", new Uuid(9, 9), 9_000), ""), OPEN_NODE, NOW_MS);
        ControllerSettings small = SETTINGS.with(new MemoryLimits(1, 32 << 20, Map.of(), (_, _) -> {}));
        ClusterImage begun = apply(cluster(1), planner.begin(cluster(1), small));

        // When, Then
        assertThatThrownBy(() -> planner.nextTopics(begun, small, CATALOG))
                .isInstanceOf(PolicyViolationException.class)
                .hasMessageContaining("'big'");
    }

    @Test
    void onlyTheCurrentLeaderEndsLoadingAndDoesSoInANewEpoch() {
        // Given
        ClusterImage image = restored(backup(), "", NOW_MS, cluster(3));
        Uuid id = topic(image, "table").id();
        int epoch = first(image, "table").leaderEpoch();
        var current = new LoadingEnd(List.of(new LoadingEnd.Loaded(id, 0, epoch)));

        // When
        ClusterImage loaded = apply(image, current.commands(image, false));

        // Then
        assertThat(log(loaded, "table").mode()).isEqualTo(RemoteLog.Mode.BACKUP);
        assertThat(first(loaded, "table").leaderEpoch()).isEqualTo(epoch + 1);
        assertThat(current.commands(loaded, false)).isEmpty();
        assertThat(new LoadingEnd(List.of(new LoadingEnd.Loaded(id, 0, epoch - 1))).commands(image, false))
                .isEmpty();
    }

    @Test
    void theNotesNameThePartitionsOfAMirrorThatMayHaveDeletedKeys() {
        Uuid id = topic(backup(), "table").id();
        ClusterImage backup = backup().apply(new LinkCommand.SetLink(new Link(
                        "old",
                        new Uuid(6, 6),
                        LinkSource.of("source:9092", "source", Map.of()),
                        List.of(),
                        List.of(),
                        0,
                        Set.of(),
                        Link.State.ACTIVE)))
                .apply(new LinkCommand.SetMirror(
                        new Mirror(id, "table", "old", Uuid.ZERO_UUID, new MirrorState.Paused())))
                .apply(new LinkCommand.SetMirrorGaps(id, 1, 50));

        assertThat(notes(restored(backup, URL, NOW_MS, cluster(3)), "table"))
                .contains("Its partitions [1] may have keys that the source of the link had deleted.");
    }

    @Test
    void aTopicKeepsItsIcebergTableOnlyInAClusterWithAStore() {
        ClusterImage backup = with(backup(), "lake", Map.of("chronik.iceberg.enable", "true"));

        ClusterImage withoutStore = restored(backup, "", NOW_MS, cluster(3));

        assertThat(configs(withoutStore, "lake")).doesNotContainKey("chronik.iceberg.enable");
        assertThat(notes(withoutStore, "lake"))
                .contains("It has no Iceberg table, because this cluster has no chronik.storage.url.");
        assertThat(configs(restored(backup, URL, NOW_MS, cluster(3)), "lake"))
                .containsEntry("chronik.iceberg.enable", "true");
    }

    @ParameterizedTest
    @ValueSource(shorts = {MetadataVersions.LONG_ABSENCES, MetadataVersions.RESTORE_SOURCES})
    void aRestoredTopicRecordsTheIdsOfItsSourceOnceAllNodesCanReadThem(short version) {
        // Given
        TopicImage events = topic(backup(), "events");
        Uuid former = new Uuid(77, 77);
        ClusterImage backup = backup().apply(new TrashCommand.AddTopicDeletion(events.id(), former, "old", 5, 1));
        ClusterImage cluster = cluster(1).apply(new Command.SetFeature(MetadataVersions.FEATURE, version));
        var target = new TopicPlanner.Target("events", new Uuid(78, 78), Map.of(), Map.of(), false);

        // When
        TopicPlan plan = new TopicPlanner(source(backup, ""), SETTINGS.effective(CATALOG, cluster), NOW_MS)
                .plan(events, target)
                .with(Map.of(), List.of("A note."));
        var origin =
                TopicCreation.decide(plan, cluster, SETTINGS, CATALOG, Map.of()).reply();

        // Then
        boolean isFinalized = version == MetadataVersions.RESTORE_SOURCES;
        assertThat(origin.sourceIds())
                .isEqualTo(Optional.of(List.of(events.id(), former)).filter(_ -> isFinalized));
        assertThat(MetadataVersions.OF_THIS_RELEASE
                        .requiredVersion()
                        .applyAsInt(new TierCommand.SetTopicOrigin(plan.id(), origin)))
                .isEqualTo(isFinalized ? version : MetadataVersions.TIERS);
    }

    @Test
    void aTopicThatWouldFillADiskIsRejected() {
        // Given
        RestoreSource source = source(backup(), "");
        TopicImage table = topic(source.point().image(), "table");
        TopicPlan plan = new TopicPlanner(source, SETTINGS.effective(CATALOG, cluster(1)), NOW_MS)
                .plan(table, TopicPlanner.Target.unchanged(table));
        var disks = Map.of(1, new DiskReport("fs", 1_000, 150, Map.of(), 0));

        // When, Then
        assertThatThrownBy(() -> TopicCreation.decide(plan, cluster(1), SETTINGS, CATALOG, disks))
                .hasMessageContaining("download 100 bytes to node 1");
        assertThatThrownBy(() -> TopicCreation.checkSpace(plan, 1, new DiskSpace.Usage(150, 1_000)))
                .hasMessageContaining("which has 57 bytes free");
    }

    private static ClusterImage backup() {
        ClusterImage image = SampleImages.secured()
                .apply(new Command.SetFeature("transaction.version", (short) 1))
                .apply(new Command.AllocateProducerIds(1, 1, 5_000))
                .apply(config("", Map.of(SecurityMode.NAME, SecurityMode.REQUIRED, "super.users", "User:ann")))
                .apply(config("1", Map.of("chronik.node.drain", "true")));
        Map<String, String> tiered = Map.of(
                "remote.storage.enable",
                "true",
                "min.insync.replicas",
                "2",
                "retention.ms",
                "" + WEEK_MS,
                "leader.replication.throttled.replicas",
                "0:7");
        image = with(image, "events", tiered);
        image = with(image, "table", Map.of("cleanup.policy", "compact"));
        image = with(image, Topic.GROUP_METADATA_TOPIC_NAME, Map.of());
        return with(image, Topic.TRANSACTION_STATE_TOPIC_NAME, Map.of());
    }

    private static Command config(String node, Map<String, String> values) {
        return new Command.SetConfig(
                new ConfigResource(ConfigResource.Type.BROKER, node), new TreeMap<>(values), List.of());
    }

    /// Only the first of its two partitions has been copied.
    private static ClusterImage with(ClusterImage image, String name, Map<String, String> configs) {
        Uuid id = new Uuid(8, name.hashCode());
        PartitionImage partition = new PartitionImage(List.of(7, 8, 9), List.of(7), 7, 12, 20);
        var manifest = Optional.of(new ObjectAddress("", name + ".manifest"));
        RemoteLog log =
                new RemoteLog(9, RemoteLog.Mode.BACKUP, 10, 50, 11, 100, 5, manifest, List.of(OPEN), false, false, 5);
        return image.apply(new Command.CreateTopic(name, id, List.of(partition, partition), new TreeMap<>(configs)))
                .apply(new TierCommand.SetRemoteLog(id, 0, log));
    }

    @Test
    void anUnknownInheritedRetentionDeletesNothingUnlessTheNewNodesHaveOne() {
        RestoreSource old = source(SampleImages.plain(), "").withOldest(Map.of(SampleImages.ORDERS, 0L));
        ClusterPlanner late =
                new ClusterPlanner(old, OPEN_NODE, Duration.ofDays(30).toMillis());

        assertThat(late.preview(Map.of()).getFirst().configs()).containsEntry("retention.ms", "-1");
        assertThat(late.preview(Map.of("log.retention.hours", "1")).getFirst().configs())
                .isEmpty();
        assertThat(new ClusterPlanner(old, OPEN_NODE, 1_000)
                        .preview(Map.of())
                        .getFirst()
                        .configs())
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"40, false", "41, true"})
    void aCopyThatWasCompactedIntoAnOpenTransactionSaysThatItMayLackKeys(long cleanEndOffset, boolean says) {
        var key = new PartitionKey(SampleImages.ORDERS, 0);
        var manifest = Optional.of(new ObjectAddress("", "m"));
        var log = new RemoteLog(9, RemoteLog.Mode.BACKUP, 10, 50, 11, 100, 5, manifest, List.of(OPEN), false, true, 5);
        var details = new PointDetails(1, Map.of(), true, Map.of(key, new PointDetails.Traits(true, cleanEndOffset)));
        var point = new BackupPoint(
                "old", 1, 10, key.withLog(SampleImages.plain(), log), Map.of(), BackupPoint.Secrets.NONE, details);

        TopicPlan plan = new ClusterPlanner(new RestoreSource(point, URL, "", 8), OPEN_NODE, 10)
                .preview(Map.of())
                .getFirst();

        assertThat(plan.origin().notes())
                .filteredOn(note -> note.contains("[0] may lack keys"))
                .hasSize(says ? 1 : 0);
    }

    @Test
    void aShorterBackupRetentionThanTheOldClustersIsNamed() {
        var details = new PointDetails(1, Map.of("chronik.backup.retention.ms", "" + WEEK_MS), true, Map.of());
        var point = new BackupPoint("old", 1, 10, SampleImages.plain(), Map.of(), BackupPoint.Secrets.NONE, details);
        var planner = new ClusterPlanner(new RestoreSource(point, URL, "", 8), OPEN_NODE, 10);

        assertThat(planner.record(Map.of()).notes())
                .filteredOn(note -> note.contains("retention.ms=" + WEEK_MS))
                .singleElement()
                .asString()
                .contains("backup points");
        assertThat(planner.record(details.nodeSettings()).notes()).noneMatch(note -> note.contains("retention"));
    }

    @Test
    void aPartitionThatWasBeingDownloadedIsDownloadedAgain() {
        ClusterImage backup =
                SampleImages.copied(SampleImages.plain(), 0, 10, RemoteLog.Mode.LOADING, new ObjectAddress("", "m"));

        TopicPlan plan = new ClusterPlanner(source(backup, ""), OPEN_NODE, 10)
                .preview(Map.of())
                .getFirst();

        assertThat(plan.partitions()).extracting(TopicPlan.Start::isLoading).containsExactly(true, false);
    }

    private static ClusterImage cluster(int size) {
        ClusterImage image =
                ClusterImage.EMPTY.apply(new Command.SetFeature(MetadataVersions.FEATURE, MetadataVersions.TIERS));
        for (int id = 1; id <= size; id++)
            image = image.apply(new Command.AddNode(new NodeImage(id, 1, new Uuid(5, id), List.of(), null, false)));
        return image;
    }

    private static RestoreSource source(ClusterImage backup, String ownUrl) {
        return new RestoreSource(
                new BackupPoint("old", 1, 10, backup, Map.of(), BackupPoint.Secrets.INCLUDED), URL, ownUrl, 8);
    }

    private static ClusterImage restored(ClusterImage backup, String ownUrl, long nowMs, ClusterImage cluster) {
        ClusterPlanner planner = new ClusterPlanner(source(backup, ownUrl), OPEN_NODE, nowMs);
        ClusterImage image = apply(cluster, planner.begin(cluster, SETTINGS));
        for (List<Command> next; !(next = planner.nextTopics(image, SETTINGS, CATALOG)).isEmpty(); )
            image = apply(image, next);
        return apply(image, ClusterPlanner.complete(image));
    }

    private static ClusterImage apply(ClusterImage image, List<Command> commands) {
        ClusterImage next = image;
        for (Command command : commands) next = next.apply(command);
        return next;
    }

    private static TopicImage topic(ClusterImage image, String name) {
        return image.topic(name).orElseThrow();
    }

    private static PartitionImage first(ClusterImage image, String name) {
        return topic(image, name).partitions().getFirst();
    }

    private static RemoteLog log(ClusterImage image, String name) {
        return image.tiers().remoteLog(topic(image, name).id(), 0);
    }

    private static Map<String, String> configs(ClusterImage image, String name) {
        return image.configOf(new ConfigResource(ConfigResource.Type.TOPIC, name));
    }

    private static List<String> notes(ClusterImage image, String name) {
        return requireNonNull(
                        image.tiers().restores().topics().get(topic(image, name).id()))
                .notes();
    }
}
