package io.chronik.tiers.copy;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.admin.backup.ObjectIssue;
import io.chronik.log.TestSettings;
import io.chronik.metadata.Command;
import io.chronik.metadata.MetadataVersions;
import io.chronik.metadata.TierCommand;
import io.chronik.metadata.tier.ObjectAddress;
import io.chronik.metadata.tier.RemoteLog;
import io.chronik.metadata.tier.TopicOrigin;
import io.chronik.objectstore.StoreFailure;
import io.chronik.objectstore.StoreMeter;
import io.chronik.tiers.format.RemoteSegment;
import io.chronik.tiers.upkeep.UpkeepSettings;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Checks, repairs, merges and imports, as a copier runs them.
class UpkeepTest extends CopyingNode {
    private static final long CHECK_MS = 100_000;

    @BeforeEach
    void checkAndMerge() {
        upkeep = new UpkeepSettings(CHECK_MS, 1 << 20, 1 << 20);
        image = image.apply(new Command.SetFeature(MetadataVersions.FEATURE, MetadataVersions.FAULT_TOLERANCE));
    }

    @Test
    void everyObjectThatIsDeletedTruncatedOrCorruptedReturnsWithTheSameBytes() {
        // Given
        startWithBackup();
        writeInTransaction(7, 0);
        write(12);
        endTransaction(7, true);
        time.advance(BACKUP_MS);
        Map<String, byte[]> intact = new TreeMap<>(store.objects());
        RemoteLog copy = remote();

        intact.forEach((key, bytes) -> {
            byte[] corrupt = bytes.clone();
            corrupt[20] ^= 1;
            for (Runnable damage : List.<Runnable>of(
                    () -> store.objects().remove(key),
                    () -> store.objects().put(key, new byte[9]),
                    () -> store.objects().put(key, corrupt))) {
                // When
                damage.run();
                time.advance(CHECK_MS);

                // Then
                assertThat(store.objects().get(key)).as(key).isEqualTo(bytes);
            }
        });
        assertThat(intact.keySet()).anyMatch(key -> key.endsWith(".page"));
        assertThat(remote()).isEqualTo(copy);
        assertThat(copier().objectIssues()).isEmpty();
    }

    @Test
    @Tag("slow")
    void aClaimOfAnEmptiedStoreRepairsAllOfALargeCopyAtOnce() {
        backUp(400);
        store.objects().clear();

        image = image.apply(claim(7));
        tick();

        assertThat(copied(remote())).isEqualTo(written(0, 400));
    }

    @Test
    void aNewLeaderThatFindsNoManifestReportsItUntilItHasCopiedTheLogAgain() {
        backUp(10);
        store.objects().clear();
        store.hold(call -> call.operation() == StoreMeter.Operation.PUT);

        restartCopier();
        time.advance(2 * TICK_MS);
        assertThat(kinds()).containsExactly(ObjectIssue.Kind.REPAIRING);

        store.release();
        tick();
        assertThat(kinds()).isEmpty();
        assertThat(copied(remote())).isEqualTo(written(0, 10));
    }

    @Test
    void aCorruptSegmentThatTheLogLacksIsFoundBySmallSamplesAndReportedUntilItsRecordsAreDeleted() {
        // Given
        upkeep = new UpkeepSettings(CHECK_MS, 1, 0);
        startTiered();
        write(13);
        time.advance(UPLOAD_MS + TASK_MS);
        applyLocalRetention();
        long readsBefore = store.count(StoreMeter.Operation.GET);
        time.advance(CHECK_MS);
        assertThat(store.count(StoreMeter.Operation.GET) - readsBefore)
                .as("manifest, page, index and block")
                .isEqualTo(4);

        // When
        requireNonNull(store.objects().get(segments(remote()).getFirst().key()))[3 * BATCH_BYTES] ^= 1;
        time.advance(7 * CHECK_MS);

        // Then
        for (int round = 0; round < 7; round++) {
            time.advance(CHECK_MS);
            assertThat(kinds()).containsExactly(ObjectIssue.Kind.LOST);
        }
        var _ = copier().deleteRecords(partition().tiering(), PER_SEGMENT);
        tick();
        copier().checkObjects();
        tick();
        assertThat(kinds()).isEmpty();
    }

    @Test
    void aCheckThatKeepsFailingIsReportedAndHoldsUpNoUpload() {
        backUp(2);
        store.fail(StoreFailure.Kind.ACCESS_DENIED, call -> call.operation() == StoreMeter.Operation.LIST);

        copier().checkObjects();
        write(1);
        time.advance(BACKUP_MS);

        assertThat(remote().endOffset()).isEqualTo(3);
        assertThat(copier().objectIssues().getFirst().problem().orElseThrow()).contains("cannot be checked");
    }

    @Test
    @Tag("slow")
    void aDayOfAQuietPartitionIsAFewObjectsAndEveryEarlierStateStaysReadable() {
        // Given
        log = TestSettings.segmentBytes(1 << 20);
        upkeep = new UpkeepSettings(Long.MAX_VALUE, 16 << 20, 1 << 20);
        startWithBackup();

        // When
        for (int upload = 0; upload < 576; upload++) {
            write(1);
            time.advance(BACKUP_MS);
        }

        // Then
        assertThat(history)
                .hasSize(576)
                .allSatisfy(copy -> assertThat(segments(copy)).hasSizeLessThan(16));
        for (int index = 0; index < 576; index += 25)
            assertThat(copied(history.get(index))).isEqualTo(written(0, index + 1));
        assertThat(history.stream()
                        .flatMap(copy -> segments(copy).stream())
                        .distinct()
                        .mapToLong(RemoteSegment::dataBytes)
                        .sum())
                .isLessThan(5 * local().sizeBytes());
    }

    @Test
    @Tag("slow")
    void aRestoredCopyMovesIntoTheOwnStoreAndIsReportedUntilThen() {
        // Given
        log = TestSettings.segmentBytes(10 * BATCH_BYTES).withRetention(log.retention());
        startTiered();
        write(700);
        time.advance(UPLOAD_MS + TASK_MS);
        applyLocalRetention();
        source.objects().putAll(store.objects());
        store.objects().clear();
        setRemote(remote().withManifest(remote().manifest().map(own -> new ObjectAddress(source.url(), own.key()))));
        image = image.apply(new TierCommand.SetTopicOrigin(
                partition().id().topicId(), new TopicOrigin(source.url(), TOPIC, 0, 0, List.of(), List.of())));
        source.fail(StoreFailure.Kind.TIMEOUT, call -> call.key().endsWith(".segment"));

        // When
        restartCopier();
        write(1);
        time.advance(UPLOAD_MS + TASK_MS);
        assertThat(remote().endOffset()).isEqualTo(701);
        assertThat(kinds()).containsExactly(ObjectIssue.Kind.FOREIGN);
        source.heal();
        time.advance(TASK_MS);

        // Then
        assertThat(kinds()).isEmpty();
        assertThat(copied(remote())).isEqualTo(written(0, 701));
    }

    @Test
    void objectsThatTheOldStoreHasLostKeepNoOtherOutOfTheOwn() {
        // Given
        startTiered();
        write(6 * PER_SEGMENT);
        time.advance(UPLOAD_MS + TASK_MS);
        applyLocalRetention();
        List<RemoteSegment> old = segments(remote());
        source.objects().putAll(store.objects());
        store.objects().clear();
        setRemote(remote().withManifest(remote().manifest().map(own -> new ObjectAddress(source.url(), own.key()))));
        image = image.apply(new TierCommand.SetTopicOrigin(
                partition().id().topicId(), new TopicOrigin(source.url(), TOPIC, 0, 0, List.of(), List.of())));

        // When
        source.objects().remove(old.get(1).key());
        requireNonNull(source.objects().get(old.get(3).key()))[20] ^= 1;
        restartCopier();
        time.advance(TASK_MS);

        // Then
        assertThat(segments(remote()))
                .filteredOn(segment -> segment.location().url().equals(source.url()))
                .extracting(RemoteSegment::id)
                .containsExactly(old.get(1).id(), old.get(3).id());
        assertThat(kinds()).containsExactly(ObjectIssue.Kind.LOST);
    }

    @Test
    void aRestoredCopyIsServedUntilEveryReplicaHasItsRecords() {
        backUp(10);
        setRemote(remote().withMode(RemoteLog.Mode.RESTORED));
        followFrom(5);
        assertThat(remote().mode()).isEqualTo(RemoteLog.Mode.RESTORED);

        followFrom(0);

        assertThat(remote().mode()).isEqualTo(RemoteLog.Mode.BACKUP);
    }

    private void backUp(int count) {
        startWithBackup();
        write(count);
        time.advance(BACKUP_MS);
    }

    private List<ObjectIssue.Kind> kinds() {
        return copier().objectIssues().stream().map(ObjectIssue::kind).toList();
    }
}
