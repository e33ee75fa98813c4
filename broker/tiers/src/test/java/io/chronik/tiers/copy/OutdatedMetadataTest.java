package io.chronik.tiers.copy;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.MetadataVersions;
import io.chronik.metadata.TierCommand;
import io.chronik.metadata.tier.RemoteLog;
import io.chronik.metadata.tier.StoreClaim;
import io.chronik.tiers.backup.point.BackupPoint;
import io.chronik.tiers.backup.point.BackupPoints;
import io.chronik.tiers.format.ObjectKey;
import io.chronik.tiers.owner.OwnerMarker;
import io.chronik.tiers.owner.Takeover;
import io.chronik.tiers.recovery.NewerCopies;
import io.chronik.tiers.upkeep.UpkeepSettings;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The metadata of a recovered cluster names a manifest that later uploads have replaced, and the collector has
/// deleted.
class OutdatedMetadataTest extends CopyingNode {
    private static final long CHECK_MS = 100_000;
    private static final int KNOWN = 2 * PER_SEGMENT + 1;

    private ClusterImage outdated = ClusterImage.EMPTY;
    private RemoteLog known = RemoteLog.NONE;

    @BeforeEach
    void uploadTwice() {
        upkeep = new UpkeepSettings(CHECK_MS, 1 << 20, 1 << 20);
        image = image.apply(new Command.SetFeature(MetadataVersions.FEATURE, MetadataVersions.FAULT_TOLERANCE));
        startTiered();
        write(KNOWN);
        time.advance(UPLOAD_MS + TASK_MS);
        outdated = image;
        known = remote();
        write(3);
        time.advance(UPLOAD_MS + TASK_MS);
        assertThat(segments(remote()).getLast().baseOffset()).as("merged").isLessThan(KNOWN);
        store.objects().remove(segments(known).getLast().key());
        store.objects().remove(known.manifest().orElseThrow().key());
    }

    @Test
    void aRecoveryAdoptsTheLastUpload() {
        RemoteLog adopted = adopted();

        assertThat(copied(adopted)).isEqualTo(written(0, KNOWN + 3));
        assertThat(adopted)
                .usingRecursiveComparison()
                .ignoringFields("version", "copiedMs")
                .isEqualTo(remote());
    }

    @Test
    void aRecoveryFindsTheTransactionsThatAreOpenAtTheLastUpload() {
        writeInTransaction(7, 0);
        writeInTransaction(8, 0);
        endTransaction(7, false);
        time.advance(UPLOAD_MS + TASK_MS);

        assertThat(adopted().open()).isEqualTo(remote().open()).hasSize(1);
    }

    @Test
    void aRecoveryStartsBehindTheObjectsThatHaveExpiredSince() {
        store.objects().remove(segments(remote()).getFirst().key());

        assertThat(copied(adopted())).isEqualTo(written(PER_SEGMENT, KNOWN + 3));
    }

    @Test
    void aRecoveryTakesTheRetentionOfALaterBackupPoint() {
        var topic = new ConfigResource(ConfigResource.Type.TOPIC, TOPIC);
        ClusterImage survivor =
                outdated.apply(new Command.SetConfig(topic, new TreeMap<>(Map.of("retention.bytes", "1")), List.of()));
        ClusterImage later =
                image.apply(new Command.SetConfig(topic, new TreeMap<>(Map.of("retention.ms", "-1")), List.of()));
        new BackupPoints(store)
                .write(
                        new BackupPoint("cluster", 5, nowMs(), later.at(1_000), Map.of(), BackupPoint.Secrets.NONE),
                        null);

        assertThat(NewerCopies.find(this, "cluster", survivor, true).image().configOf(topic))
                .containsEntry("retention.ms", "-1")
                .doesNotContainKey("retention.bytes");
    }

    @Test
    void aRecoveryIgnoresThePointsOfAHistoryThatAColdRestoreHasAbandoned() {
        BackupPoint abandoned = new BackupPoint(
                "cluster", outdated.tiers().generation(), nowMs(), image.at(1_000), Map.of(), BackupPoint.Secrets.NONE);
        new BackupPoints(store).write(abandoned, null);
        advanceClaim(2);

        assertThat(adopted()).isEqualTo(known);
    }

    @ParameterizedTest
    @CsvSource({"0, 2", "9, 1"})
    void aRecoveryAddsOnlyThePartitionsOfItsOwnHistory(int laterGenerations, int partitionCount) {
        String key = remote().manifest().orElseThrow().key();
        store.objects().put(key.replace("/0/", "/1/"), store.objects().get(key));
        advanceClaim(laterGenerations);

        ClusterImage found = NewerCopies.find(this, "cluster", outdated, true).image();

        assertThat(found.topic(TOPIC).orElseThrow().partitions()).hasSize(partitionCount);
    }

    @Test
    void aLeaderDoesNotRebuildItsManifestFromThatOfAnotherOwner() {
        // Given
        String key = remote().manifest().orElseThrow().key();
        long generation = ObjectKey.parse(key).orElseThrow().generation();
        store.objects()
                .put(
                        key.replace("-" + generation + "-", "-" + (generation + 2) + "-"),
                        store.objects().remove(key));
        Takeover.record(store, generation + 2, nowMs(), 1).join();
        restartWithKnownCopy();

        // When
        time.advance(2 * CHECK_MS);

        // Then
        assertThat(store.objects())
                .doesNotContainKey(known.manifest().orElseThrow().key());
    }

    @Test
    void aRecoveryStartsBehindTheExpiredObjectsOfTheManifestThatItKnows() {
        outdated = image;
        advanceClaim(9);
        store.objects().remove(segments(remote()).getFirst().key());

        assertThat(copied(adopted())).isEqualTo(written(PER_SEGMENT, KNOWN + 3));
    }

    @Test
    void aRecoveryStartsBehindACopyThatWasDeletedAsAWholeAndSaysSo() {
        store.objects().clear();
        assertThat(adopted()).as("in a store that may be the wrong one").isEqualTo(known);

        store.objects().put(OwnerMarker.PREFIX + "1", new byte[1]);

        assertThat(adopted()).isEqualTo(known.emptyAt(KNOWN));
        assertThat(NewerCopies.find(this, "cluster", outdated, true).trimmedTopics())
                .containsExactly(TOPIC);
    }

    @Test
    void aRecoveryAdoptsAnUploadThatBeganBeforeTheLastRotation() {
        advanceClaim(1);

        assertThat(copied(adopted())).isEqualTo(written(0, KNOWN + 3));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 9})
    void aRecoveryIgnoresTheUploadsOfTheStoresFormerOwner(int generations) {
        advanceClaim(generations);
        Takeover.record(store, outdated.tiers().generation(), nowMs(), 1).join();

        assertThat(adopted()).isEqualTo(known);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void withoutThatALeaderRebuildsItsManifestAndContinuesIt(boolean wasRenamed) {
        // Given
        if (wasRenamed) {
            String key = remote().manifest().orElseThrow().key();
            store.objects()
                    .put(
                            key.replace(partition().id().topicId().toString(), new Uuid(9, 9).toString()),
                            store.objects().get(key));
            store.objects()
                    .keySet()
                    .removeIf(other -> other.endsWith(".manifest")
                            && other.contains(partition().id().topicId().toString()));
        }
        restartWithKnownCopy();

        // When
        time.advance(2 * CHECK_MS);

        // Then
        assertThat(copied(remote())).isEqualTo(written(0, KNOWN));
        assertThat(copier().objectIssues()).isEmpty();
        copyDisabled = false;
        configure(log);
        time.advance(UPLOAD_MS + TASK_MS);
        assertThat(copied(remote())).isEqualTo(written(0, KNOWN + 3));
    }

    private void restartWithKnownCopy() {
        mayWrite = false;
        setRemote(known);
        restartCopier();
        copyDisabled = true;
        configure(log);
        mayWrite = true;
    }

    private void advanceClaim(int generations) {
        long generation = outdated.tiers().generation() + generations;
        outdated = outdated.apply(
                new TierCommand.SetStoreClaim(new StoreClaim(store.url(), generation, new Uuid(1, 1), new Uuid(1, 2))));
    }

    private RemoteLog adopted() {
        return NewerCopies.find(this, "cluster", outdated, true)
                .image()
                .tiers()
                .remoteLog(partition().id().topicId(), 0);
    }
}
