package io.chronik.tiers.backup;

import static io.chronik.tiers.backup.point.SampleImages.ORDERS;
import static io.chronik.tiers.backup.point.SampleImages.claimed;
import static io.chronik.tiers.backup.point.SampleImages.copied;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.admin.backup.BackupStatus;
import io.chronik.admin.backup.ObjectIssue;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.MetadataVersions;
import io.chronik.metadata.RecoveryCommand;
import io.chronik.metadata.TierCommand;
import io.chronik.metadata.tier.ClusterRestore;
import io.chronik.metadata.tier.ObjectAddress;
import io.chronik.metadata.tier.RemoteLog;
import io.chronik.objectstore.MemoryStore;
import io.chronik.objectstore.StoreFailure;
import io.chronik.tiers.backup.cut.CutNodes;
import io.chronik.tiers.backup.point.BackupKey;
import io.chronik.tiers.backup.point.BackupPoint;
import io.chronik.tiers.backup.point.BackupPoints;
import io.chronik.tiers.backup.point.KeptPoint;
import io.chronik.tiers.backup.point.PartitionKey;
import io.chronik.tiers.backup.point.PointDetails;
import io.chronik.tiers.backup.point.PointId;
import io.chronik.tiers.backup.point.SampleImages;
import io.chronik.tiers.owner.Heartbeat;
import io.chronik.tiers.owner.Takeover;
import io.chronik.tiers.store.NodeStores;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BackupTaskTest {
    private static final long INTERVAL_MS = 300_000;
    private static final long HOUR_MS = 3_600_000;
    private static final long START_MS = 1_000 * HOUR_MS;

    private final MemoryStore store = new MemoryStore();
    private final BackupPoints points = new BackupPoints(store);
    private final StoredRoots roots = new StoredRoots(store);
    private long nowMs = START_MS;
    private List<ObjectIssue> issues = List.of();
    private Optional<Path> keyFile = Optional.empty();

    /// A controller whose one node leads `orders`, and has copied all of it unless it is told otherwise.
    private final class Controller implements BackupTask.Cluster {
        final String id;
        final BackupTask task;
        final Map<Integer, Long> stalledAt = new HashMap<>();
        final Set<Integer> leaderless = new HashSet<>();
        final List<NodeProgress> others = new ArrayList<>();
        ClusterImage image;
        boolean mayWrite = true;
        int hurries;

        Controller(String id, ClusterImage image) {
            this.id = id;
            this.image = image;
            task = new BackupTask(
                    this, store, new BackupSettings(true, INTERVAL_MS, keyFile, 24 * HOUR_MS), roots, () -> nowMs);
        }

        void runAfter(long pauseMs) {
            nowMs += pauseMs;
            task.run();
        }

        @Override
        public String id() {
            return id;
        }

        @Override
        public List<NodeProgress> progress(boolean hurry) {
            if (hurry) hurries++;
            List<NodeProgress.Copy> copies = IntStream.range(0, 2)
                    .filter(index -> !leaderless.contains(index))
                    .mapToObj(index -> new NodeProgress.Copy(
                            ORDERS,
                            index,
                            image.tiers().remoteLog(ORDERS, index).endOffset(),
                            stalledAt.getOrDefault(index, nowMs)))
                    .toList();
            return Stream.concat(
                            Stream.of(new NodeProgress(1, true, "", image.appliedIndex(), nowMs, copies, issues)),
                            others.stream())
                    .toList();
        }

        @Override
        public ClusterImage image() {
            return image;
        }

        @Override
        public Optional<CutNodes> cutNodes() {
            return Optional.empty();
        }

        @Override
        public PointDetails details() {
            return PointDetails.NONE;
        }

        @Override
        public boolean mayWrite() {
            return mayWrite;
        }
    }

    private Controller running() {
        Controller controller = new Controller("a", copied(SampleImages.plain(), 1, 10));
        controller.runAfter(0);
        return controller;
    }

    private BackupStatus storedStatus() {
        return BackupViews.ofStore(new NodeStores(Optional.of(store.url()), _ -> store), nowMs, INTERVAL_MS);
    }

    private long storedRecoveryPointMs() {
        return storedStatus().recoveryPointMs();
    }

    @Test
    void anIdleClusterAdvancesItsRecoveryPointWithoutANewPoint() {
        Controller controller = running();
        controller.image = claimed(controller.image, 2);

        controller.runAfter(HOUR_MS);

        assertThat(points.list()).hasSize(1);
        assertThat(storedRecoveryPointMs())
                .isEqualTo(nowMs)
                .isEqualTo(controller.task.status().recoveryPointMs());
        assertThat(controller.task.status().problems()).isEmpty();
    }

    @Test
    void aPointThatSomebodyDeletedIsWrittenAgain() {
        Controller controller = running();
        store.objects().clear();

        controller.runAfter(1);

        assertThat(storedRecoveryPointMs()).isEqualTo(nowMs);
    }

    @Test
    void aStalledPartitionHoldsTheRecoveryPointBackAndIsNamed() {
        Controller controller = running();
        controller.stalledAt.put(1, START_MS + 5);
        controller.image = copied(controller.image, 0, 20);

        controller.runAfter(2 * INTERVAL_MS);

        assertThat(storedRecoveryPointMs()).isEqualTo(START_MS + 5);
        assertThat(points.newest(null).completeMs(ORDERS, 0)).isEqualTo(nowMs);
        assertThat(controller.task.status().oldest())
                .containsExactly(new BackupStatus.Partition("orders", 1, START_MS + 5));
        assertThat(controller.task.status().problems())
                .singleElement()
                .asString()
                .contains("599 s old");
    }

    @Test
    void aPartitionWithoutALeaderKeepsItsTimeThroughAFailover() {
        // Given
        Controller first = running();
        first.runAfter(1_000);
        Controller second = new Controller("a", first.image.at(100));
        second.leaderless.add(1);

        // When
        second.runAfter(1_000);

        // Then
        assertThat(points.newest(null).recoveryPointMs()).isEqualTo(START_MS + 1_000);
    }

    @Test
    void aPartitionThatWasNeverCopiedOrIsCopiedAnewLeavesNoRecoveryPoint() {
        Controller controller = running();
        controller.stalledAt.put(1, BackupPoint.NEVER);
        controller.image = copied(controller.image, 1, 4);

        controller.runAfter(1_000);

        assertThat(storedRecoveryPointMs()).isEqualTo(BackupPoint.NEVER);
        assertThat(storedStatus().problems()).first().asString().contains("1 partition has never");
    }

    @Test
    void theLastCompletePointIsKeptUntilThereIsAnother() {
        // Given
        Controller controller = running();
        PointId complete = points.list().getLast();
        controller.stalledAt.put(1, BackupPoint.NEVER);

        // When
        for (int round = 1; round < 5; round++) {
            controller.image = copied(controller.image, 1, round);
            controller.runAfter(48 * HOUR_MS);
        }

        // Then
        assertThat(points.list()).hasSize(3).startsWith(complete);
        controller.stalledAt.clear();
        controller.runAfter(48 * HOUR_MS);
        assertThat(points.list()).extracting(PointId::complete).containsExactly(false, true);
    }

    @Test
    void aNewTopicWasCompleteAtTheLastRound() {
        Controller controller = running();
        controller.runAfter(HOUR_MS);
        controller.image = SampleImages.withTopic(controller.image, "new", new Uuid(7, 2), 1);

        controller.runAfter(1_000);

        assertThat(storedRecoveryPointMs()).isEqualTo(START_MS + HOUR_MS);
    }

    @Test
    void progressThatTheImageDoesNotHaveYetIsIgnored() {
        Controller controller = running();
        controller.leaderless.add(1);
        List<NodeProgress.Copy> copies = List.of(new NodeProgress.Copy(ORDERS, 1, 10, START_MS + 900));
        controller.others.add(
                new NodeProgress(2, true, "", controller.image.appliedIndex() + 1, START_MS + 900, copies, List.of()));

        controller.runAfter(1_000);

        assertThat(storedRecoveryPointMs()).isEqualTo(START_MS);
    }

    @Test
    void aRequestedBackupWaitsForARepairWhichIsReportedUntilAPointHasIt() {
        Controller controller = running();
        issues = List.of(new ObjectIssue(ObjectIssue.Kind.REPAIRING, 1, "key"));
        controller.task.awaitObjects();
        controller.task.hurry(false);
        controller.runAfter(100);
        assertThat(controller.task.status().running()).isTrue();

        issues = List.of();
        store.fail(StoreFailure.Kind.TIMEOUT);
        controller.runAfter(100);
        assertThat(controller.task.status().problems()).anyMatch(problem -> problem.contains("missing or damaged"));

        store.heal();
        controller.runAfter(100);
        assertThat(controller.task.status().running()).isFalse();
        assertThat(controller.task.status().problems()).isEmpty();
    }

    @Test
    void anIdleClusterReplacesADamagedPoint() {
        Controller controller = running();
        BackupPoints stored = new BackupPoints(store);
        store.objects().put(stored.list().getLast().key(), new byte[40]);

        controller.runAfter(1_000);

        assertThat(stored.list()).singleElement().satisfies(id -> stored.read(id, null));
    }

    @Test
    void theStoreShowsThatABackupIsStaleByTheIntervalOfItsCluster() {
        running();
        nowMs += INTERVAL_MS + 1;
        assertThat(storedStatus().problems()).anyMatch(problem -> problem.contains("stale"));

        new Heartbeat(1, 0, 2 * INTERVAL_MS, 0, 0).write(store).join();

        assertThat(storedStatus().problems()).noneMatch(problem -> problem.contains("stale"));
    }

    @Test
    void aClockThatIsAheadHidesNoLag() {
        NodeProgress ahead =
                new NodeProgress(2, true, "", 0, 9_000, List.of(new NodeProgress.Copy(ORDERS, 0, 0, 8_500)), List.of());

        assertThat(ahead.receivedAt(1_000).partitions().getFirst().completeMs()).isEqualTo(500);
    }

    @Test
    void theLatePointOfADeposedControllerDoesNotBecomeTheNewest() {
        // Given
        Controller deposed = running();
        Controller successor = new Controller("a", copied(deposed.image.at(100), 0, 50));
        successor.runAfter(1_000);
        deposed.image = copied(deposed.image, 0, 20);

        // When
        nowMs += 1_000;
        points.write(new BackupPoint("a", 1, nowMs, deposed.image, Map.of(), BackupPoint.Secrets.NONE), null);
        points.renew(points.list().getFirst(), nowMs);
        deposed.task.run();

        // Then
        assertThat(points.newest(null).image()).isEqualTo(successor.image);
        assertThat(storedRecoveryPointMs()).isEqualTo(START_MS + 1_000);
    }

    @Test
    void nothingIsWrittenWithoutWriteAccess() {
        Controller controller = new Controller("a", SampleImages.plain());
        controller.mayWrite = false;

        controller.runAfter(INTERVAL_MS + 1);

        assertThat(store.calls()).isEmpty();
        assertThat(controller.task.status().problems()).anyMatch(problem -> problem.contains("does not own it"));
    }

    @Test
    void aFailedWriteDoesNotAdvanceTheRecoveryPoint() {
        Controller controller = running();
        controller.image = copied(controller.image, 0, 20);
        store.fail(StoreFailure.Kind.THROTTLED, call -> call.key().endsWith(".point"));

        controller.runAfter(1_000);

        assertThat(controller.task.status().recoveryPointMs()).isEqualTo(START_MS);
        assertThat(controller.task.status().problems())
                .singleElement()
                .asString()
                .startsWith("no backup point can be written");
    }

    @Test
    void aClusterThatWasNotRestoredReplacesABackupOnlyWhenTold() {
        // Given
        running();
        Controller stranger = new Controller("b", claimed(ClusterImage.EMPTY, 9));

        // When
        stranger.runAfter(48 * HOUR_MS);

        // Then
        assertThat(points.newest(null).clusterId()).isEqualTo("a");
        assertThatThrownBy(() -> stranger.task.hurry(false)).hasMessageContaining("--replace");
        stranger.task.hurry(true);
        stranger.runAfter(1);
        assertThat(points.newest(null).clusterId()).isEqualTo("b");
    }

    @Test
    void aRestoredClusterSucceedsItsSourceOnceItsInternalTopicsAreLoadedAndAllIsCopied() {
        // Given
        ClusterRestore restore = new ClusterRestore(store.url(), "key", "a", 0, 0, false, false, List.of());
        ClusterImage source = claimed(running().image, 9).apply(new TierCommand.SetClusterRestore(restore));
        ObjectAddress manifest = new ObjectAddress("", "m");
        Controller restored = new Controller("b", source);

        // When
        restored.runAfter(1_000);
        ClusterImage served = source.apply(new TierCommand.SetClusterRestore(restore.completed()));
        var offsets = new PartitionKey(new Uuid(7, 3), 0);
        restored.image = offsets.withLog(
                SampleImages.withTopic(served, "__consumer_offsets", offsets.topicId(), 1),
                RemoteLog.NONE.withMode(RemoteLog.Mode.LOADING));
        restored.runAfter(1_000);
        restored.image = copied(served, 1, 10, RemoteLog.Mode.LOADING, manifest);
        restored.stalledAt.put(0, BackupPoint.NEVER);
        restored.runAfter(1_000);

        // Then
        assertThat(points.newest(null).clusterId()).isEqualTo("a");
        restored.stalledAt.clear();
        for (int round = 0; round < 3; round++) {
            restored.image = copied(restored.image, 0, round + 1);
            restored.runAfter(1_000);
        }
        assertThat(points.list()).extracting(id -> id.isOf("a")).containsExactly(true, false, false);
    }

    @Test
    void aTakeoverKeepsTheFormerPointsForTheFormerRetentionFromThenOn() {
        // Given
        ClusterImage source = running().image;
        new Heartbeat(1, 0, INTERVAL_MS, 72 * HOUR_MS, 0).write(store).join();
        nowMs += 100 * HOUR_MS;
        Controller restored = restoredInPlace("b", source, 9);

        // When
        for (int round = 1; round < 72; round++) {
            restored.image = copied(restored.image, 0, round);
            restored.runAfter(HOUR_MS);
        }

        // Then
        assertThat(points.list()).anyMatch(id -> id.isOf("a"));
        restored.runAfter(HOUR_MS);
        assertThat(points.list()).noneMatch(id -> id.isOf("a"));
    }

    @Test
    void aColdCopyThatClaimsTheStoreKeepsTheLaterPointsOfItsOriginal() {
        Controller original = running();
        ClusterImage cold = original.image;
        original.image = copied(original.image, 0, 20);
        original.runAfter(1_000);
        PointId last = points.list().getLast();

        Takeover.record(store, 9, nowMs, 24 * HOUR_MS).join();
        Controller copy = new Controller("a", claimed(cold, 9));
        for (int round = 1; round < 5; round++) {
            copy.image = copied(copy.image, 0, 20 + round);
            copy.runAfter(1_000);
        }

        assertThat(points.list()).contains(last);
    }

    @Test
    void aSecondRestoreOfTheSameSourceSucceedsTheFirst() {
        ClusterImage source = running().image;
        restoredInPlace("b", source, 9).runAfter(1_000);

        restoredInPlace("c", source, 12).runAfter(1_000);

        assertThat(points.list())
                .extracting(id -> points.read(id, null).clusterId())
                .containsExactly("a", "b", "c");
    }

    private Controller restoredInPlace(String id, ClusterImage source, long generation) {
        Takeover.record(store, generation, nowMs, 24 * HOUR_MS).join();
        var restore = new ClusterRestore(store.url(), "key", "a", 0, nowMs, false, true, List.of());
        return new Controller(id, claimed(source, generation).apply(new TierCommand.SetClusterRestore(restore)));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theLastPointBeforeARecoveryOrAFinalizedUpgradeIsKept(boolean isRecovery) {
        Controller controller = running();
        PointId before = points.list().getLast();

        controller.image = controller.image.apply(
                isRecovery
                        ? new RecoveryCommand.RecordRecovery(1, nowMs, List.of())
                        : new Command.SetFeature(MetadataVersions.FEATURE, MetadataVersions.SHARED_ACCESS));
        for (int round = 1; round < 5; round++) {
            controller.image = copied(controller.image, 0, round);
            controller.runAfter(1_000);
        }

        assertThat(points.list()).hasSize(4).contains(before);
    }

    @Test
    void anIdleClusterKeepsNoEarlierStateBeyondTheRetention() {
        Controller controller = running();
        PointId earlier = points.list().getLast();
        controller.image = copied(controller.image, 1, 20);

        for (int round = 0; round < 26; round++) controller.runAfter(HOUR_MS);

        assertThat(points.list()).hasSize(2).doesNotContain(earlier);
    }

    @Test
    void onePointPerHourIsKeptForTheRetentionTimeAndIsARoot() {
        // Given
        Controller controller = running();

        // When
        for (int round = 1; round <= 30 * 4 + 2; round++) {
            controller.image = copied(controller.image, 0, round);
            controller.runAfter(HOUR_MS / 4);
        }

        // Then
        Set<Long> endOffsets = new TreeSet<>();
        roots.forEachPoint(logs -> {
                    logs.forEach(log -> endOffsets.add(log.endOffset()));
                    return CompletableFuture.completedFuture(null);
                })
                .join();
        assertThat(points.list()).hasSize(24 + 2);
        assertThat(endOffsets)
                .hasSize(24 + 2 + 1)
                .contains(27L, 119L, 121L, 122L)
                .doesNotContain(23L, 120L);
    }

    @Test
    void aRequestedPointAndThoseAroundALossAreKeptForTheRetentionTimeAcrossAFailover() {
        // Given
        Controller first = running();
        first.task.hurry(false);
        first.runAfter(1);
        Controller second = new Controller("a", first.image.at(100));

        // When
        for (int endOffset : List.of(11, 12, 13, 3, 4, 5, 6)) {
            second.image = copied(second.image, 1, endOffset);
            second.runAfter(1_000);
        }

        // Then
        assertThat(points.list())
                .extracting(id -> points.read(id, null)
                        .image()
                        .tiers()
                        .remoteLog(ORDERS, 1)
                        .endOffset())
                .containsExactly(10L, 13L, 3L, 5L, 6L);
        second.runAfter(24 * HOUR_MS);
        assertThat(points.list()).hasSize(2);
        assertThat(points.kept()).extracting(KeptPoint::sinceMs).containsExactly(nowMs);
    }

    @Test
    void aPointIsKeptThatTheFormerControllerMarksAfterTheNextHasBegun() {
        // Given
        Controller first = running();
        PointId requested = points.list().getLast();
        Controller second = new Controller("a", first.image.at(100));
        second.runAfter(1_000);

        // When
        points.keep(new KeptPoint(requested, nowMs));
        for (int endOffset : List.of(11, 12, 13)) {
            second.image = copied(second.image, 1, endOffset);
            second.runAfter(1_000);
        }

        // Then
        assertThat(points.list()).contains(requested);
    }

    @Test
    void aDamagedPointStopsTheCollectorButNotTheNextBackup() {
        Controller first = running();
        store.objects().put(points.list().getLast().key(), new byte[20]);

        new Controller("a", first.image.at(100)).runAfter(1_000);

        assertThat(storedRecoveryPointMs()).isEqualTo(nowMs);
        assertThatThrownBy(roots.forEachPoint(_ -> CompletableFuture.completedFuture(null))::join)
                .hasMessageContaining("damaged");
    }

    @Test
    void aRequestedBackupWaitsForTheLastPartition() {
        // Given
        Controller controller = running();
        controller.stalledAt.put(0, START_MS);
        nowMs += 1_000;
        long requestedMs = controller.task.hurry(false).nowMs();

        // When
        controller.runAfter(100);
        controller.runAfter(100);

        // Then
        assertThat(controller.task.status().running()).isTrue();
        controller.stalledAt.clear();
        controller.runAfter(100);
        assertThat(controller.task.status().running()).isFalse();
        assertThat(storedRecoveryPointMs()).isGreaterThan(requestedMs);
        assertThat(controller.hurries).isOne();
    }

    @Test
    void missingSecretsAndNodesWithOtherSettingsAreReported() {
        Controller controller = new Controller("a", SampleImages.secured());
        controller.others.add(new NodeProgress(2, false, "", 0, nowMs, List.of(), List.of()));
        controller.others.add(new NodeProgress(3, true, "other", 0, nowMs, List.of(), List.of()));

        controller.runAfter(0);

        assertThat(String.join("\n", controller.task.status().problems()))
                .contains("node 2 does not back up", "[[1], [3]]", "lacks SCRAM credentials");
    }

    @Test
    void aKeyThatHasGoneStopsTheBackupAndANewOneIsUsedAtOnce(@TempDir Path directory) throws IOException {
        // Given
        Path file = SampleImages.keyFile(directory, SampleImages.KEY_TEXT);
        keyFile = Optional.of(file);
        Controller controller = running();

        // When
        Files.delete(file);
        controller.runAfter(1_000);

        // Then
        assertThat(storedRecoveryPointMs()).isEqualTo(START_MS);
        Files.writeString(file, SampleImages.KEY_TEXT + "-new");
        controller.runAfter(1_000);
        assertThat(points.newest(BackupKey.read(file)).timeMs()).isEqualTo(nowMs);
    }
}
