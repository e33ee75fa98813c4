package io.chronik.tiers.backup.verify;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.log.batch.BatchHeader;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.tier.ObjectAddress;
import io.chronik.metadata.tier.RemoteLog;
import io.chronik.objectstore.MemoryStore;
import io.chronik.objectstore.StoreFailure;
import io.chronik.tiers.backup.point.BackupPoint;
import io.chronik.tiers.backup.point.BackupPoints;
import io.chronik.tiers.backup.point.PointId;
import io.chronik.tiers.backup.point.SampleImages;
import io.chronik.tiers.backup.verify.BackupVerification.Kind;
import io.chronik.tiers.format.BlockIndex;
import io.chronik.tiers.format.Location;
import io.chronik.tiers.format.Manifest;
import io.chronik.tiers.format.ManifestCodec;
import io.chronik.tiers.format.ObjectKey;
import io.chronik.tiers.format.RemoteSegment;
import io.chronik.tiers.format.SegmentBuilder;
import io.chronik.tiers.store.NodeStores;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Test;

class BackupVerifierTest {
    private final MemoryStore store = new MemoryStore();
    private final Location location = new Location(store.url(), ObjectKey.directory(SampleImages.ORDERS, 0));
    private final String manifestKey = location.directory() + "/manifest";
    private Manifest manifest = Manifest.EMPTY;

    /// Of two blocks with one record each.
    private RemoteSegment addSegment(long baseOffset) {
        SegmentBuilder builder = new SegmentBuilder(baseOffset, List.of(), 100);
        ByteArrayOutputStream object = new ByteArrayOutputStream();
        for (long offset = baseOffset; offset < baseOffset + 2; offset++) {
            ByteBuffer batch = MemoryRecords.withRecords(offset, Compression.NONE, 0, new SimpleRecord(5, new byte[10]))
                    .buffer();
            builder.add(batch);
            object.writeBytes(Utils.toArray(batch));
        }
        SegmentBuilder.Built built = builder.build(location, 0, 1, baseOffset, 5);
        object.writeBytes(built.indexBytes());
        store.objects().put(built.segment().key(), object.toByteArray());
        manifest = manifest.append(built.segment(), built.epochs());
        return built.segment();
    }

    private void writePoint(long endOffset) {
        store.objects().put(manifestKey, ManifestCodec.encode(manifest, store.url()));
        ClusterImage image = SampleImages.copied(
                SampleImages.plain(), 0, endOffset, RemoteLog.Mode.BACKUP, new ObjectAddress("", manifestKey));
        Map<Uuid, List<Long>> completeMs = Map.of(SampleImages.ORDERS, List.of(7L, 8L));
        new BackupPoints(store).write(new BackupPoint("a", 1, 9, image, completeMs, BackupPoint.Secrets.NONE), null);
    }

    private BackupVerification verify() {
        return new BackupVerifier(new NodeStores(Optional.of(store.url()), _ -> store)).verify(null);
    }

    private byte[] bytesOf(RemoteSegment segment) {
        return requireNonNull(store.objects().get(segment.key()));
    }

    @Test
    void anIntactBackupIsCountedAndItsGapsAreNoted() {
        addSegment(0);
        addSegment(10);
        writePoint(12);

        BackupVerification result = verify();

        assertThat(result.intact()).isTrue();
        assertThat(List.of(result.segments(), result.records(), result.recoveryPointMs()))
                .containsExactly(2L, 4L, 7L);
        assertThat(result.notes()).singleElement().asString().startsWith("orders-0 lacks the offsets 2 to 9");
    }

    @Test
    void everyBadSegmentIsNamedInOneRun() {
        // Given
        List<RemoteSegment> segments =
                LongStream.range(0, 6).mapToObj(index -> addSegment(2 * index)).toList();
        writePoint(12);
        store.objects().remove(segments.get(0).key());
        bytesOf(segments.get(1))[100] ^= 1;
        bytesOf(segments.get(2))[segments.get(2).dataBytes() + 10] ^= 1;
        store.objects().put(segments.get(3).key(), Arrays.copyOf(bytesOf(segments.get(3)), 50));
        store.fail(
                StoreFailure.Kind.ACCESS_DENIED,
                call -> call.key().equals(segments.get(4).key()));

        // When
        BackupVerification result = verify();

        // Then
        assertThat(result.intact()).isFalse();
        assertThat(result.problems())
                .extracting(BackupVerification.Problem::kind)
                .containsExactly(Kind.MISSING, Kind.DAMAGED, Kind.DAMAGED, Kind.DAMAGED, Kind.UNREADABLE);
        assertThat(result.problems())
                .extracting(BackupVerification.Problem::object)
                .isEqualTo(segments.stream()
                        .limit(5)
                        .map(segment -> store.url() + "/" + segment.key())
                        .toList());
        assertThat(result.segments()).isOne();
    }

    @Test
    void aBadBatchIsFoundAlsoInABlockWithAValidChecksum() {
        // Given
        RemoteSegment badRecord = addSegment(0);
        RemoteSegment badOffset = addSegment(2);
        writePoint(4);
        bytesOf(badRecord)[70] ^= 1;
        ByteBuffer.wrap(bytesOf(badOffset)).putLong(0, 3);
        List.of(badRecord, badOffset).forEach(this::recomputeIndex);

        // When
        List<BackupVerification.Problem> problems = verify().problems();

        // Then
        assertThat(problems).hasSize(2);
        assertThat(problems.get(0).reason()).endsWith("a batch with a wrong checksum at offset 0");
        assertThat(problems.get(1).reason()).endsWith("a batch out of order at offset 3");
    }

    private void recomputeIndex(RemoteSegment segment) {
        byte[] object = bytesOf(segment);
        BlockIndex index = BlockIndex.decode(Arrays.copyOfRange(object, segment.dataBytes(), object.length), segment);
        List<BlockIndex.Block> blocks = index.blocks().stream()
                .map(block -> new BlockIndex.Block(
                        block.position(),
                        block.sizeBytes(),
                        block.baseOffset(),
                        block.endOffset(),
                        block.maxTimestamp(),
                        BatchHeader.checksum(
                                ByteBuffer.wrap(object), block.position(), block.position() + block.sizeBytes())))
                .toList();
        ByteBuffer.wrap(object).put(segment.dataBytes(), new BlockIndex(blocks, List.of()).encode());
    }

    @Test
    void aManifestThatIsShortDamagedOrMissingIsNamed() {
        addSegment(0);
        writePoint(4);

        assertThat(verify().problems())
                .singleElement()
                .matches(problem -> problem.reason().contains("ends at offset 2"));
        store.objects().put(manifestKey, new byte[30]);
        assertThat(verify().problems()).singleElement().matches(problem -> problem.kind() == Kind.DAMAGED);
        store.objects().remove(manifestKey);
        assertThat(verify().problems())
                .singleElement()
                .matches(problem ->
                        problem.kind() == Kind.MISSING && problem.object().endsWith(manifestKey));
    }

    @Test
    void aStoreThatKeepsFailingEndsTheRunEarly() {
        for (int index = 0; index < 100; index++) addSegment(2L * index);
        writePoint(200);
        store.fail(StoreFailure.Kind.TIMEOUT, call -> call.key().endsWith(".segment"));

        BackupVerification result = verify();

        assertThat(result.problems()).hasSizeBetween(1, 50);
        assertThat(result.notes()).singleElement().asString().startsWith("stopped early");
    }

    @Test
    void anEmptyStoreAndARenamedPointAreErrors() {
        assertThatThrownBy(this::verify).hasMessageStartingWith("there is no backup in " + store.url());
        addSegment(0);
        writePoint(2);
        byte[] point = requireNonNull(
                store.objects().get(new BackupPoints(store).list().getLast().key()));
        store.objects().put(new PointId(2, 0, 0, 0, true).key(), point);
        assertThatThrownBy(this::verify).hasMessageContaining("it was written as");
    }
}
