package io.chronik.tiers.restore.time;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.log.batch.BatchHeader;
import io.chronik.log.batch.EndMarker;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.tier.ObjectAddress;
import io.chronik.metadata.tier.RemoteLog;
import io.chronik.metadata.tier.RemoteLog.OpenTransaction;
import io.chronik.objectstore.MemoryStore;
import io.chronik.objectstore.StoreFailure;
import io.chronik.tiers.backup.point.BackupPoint;
import io.chronik.tiers.backup.point.PartitionKey;
import io.chronik.tiers.backup.point.SampleImages;
import io.chronik.tiers.format.Location;
import io.chronik.tiers.format.Manifest;
import io.chronik.tiers.format.ManifestCodec;
import io.chronik.tiers.format.ObjectKey;
import io.chronik.tiers.format.SegmentBuilder;
import io.chronik.tiers.restore.load.CopyReader;
import io.chronik.tiers.restore.plan.RestoreSource;
import io.chronik.tiers.restore.plan.TopicPlanner;
import io.chronik.tiers.store.NodeStores;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Also covers [CopyReader]. Each batch has one record, whose timestamp is its offset.
class TimeCutTest {
    private final MemoryStore store = new MemoryStore();
    private final CopyReader reader = new CopyReader(new NodeStores(Optional.of(store.url()), _ -> store));
    /// By offset, the transactions that are open before it.
    private final List<List<OpenTransaction>> openAt = new ArrayList<>();

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void endsBeforeTheFirstLaterBatchAndKnowsTheOpenTransactions(long seed) {
        // Given
        RemoteLog copy = copy(new Random(seed), 120, 10);

        for (int timeMs = -1; timeMs < 119; timeMs++) {
            // When
            TopicPlanner.Cut cut = find(copy, timeMs).orElseThrow();

            // Then
            assertThat(cut.endOffset()).isEqualTo(timeMs + 1L);
            assertThat(cut.open()).containsExactlyInAnyOrderElementsOf(openAt.get(timeMs + 1));
        }
        assertThat(find(copy, 119)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {10, 900_000})
    void readsSmallAndLargeSegmentsFromAnyOffset(int valueBytes) {
        // Given
        RemoteLog copy = copy(new Random(1), 24, valueBytes);

        // When
        List<Long> offsets = offsets(copy, 5);

        // Then
        assertThat(offsets)
                .isSorted()
                .doesNotHaveDuplicates()
                .containsAll(LongStream.range(5, 24).boxed().toList());
    }

    @Test
    void anyDamagedByteIsAnError() {
        // Given
        RemoteLog copy = copy(new Random(1), 6, 10);

        for (byte[] object : store.objects().values()) {
            for (int at = 0; at < object.length; at++) {
                // When
                object[at] ^= 1;

                // Then
                assertThatThrownBy(() -> offsets(copy, 0)).isInstanceOf(StoreFailure.class);
                object[at] ^= 1;
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"19, true", "20, false", "40, false"})
    void aLaterCopyWithOtherRecordsAtTheSameOffsetsIsAnotherHistory(int electedAt, boolean isAnother) {
        PartitionKey key = new PartitionKey(SampleImages.ORDERS, 0);
        List<RestoreSource> sources = Stream.of(copy(new Random(1), 20, 10), copy(new Random(1), 40, 10, electedAt))
                .map(log -> new BackupPoint(
                        "old",
                        1,
                        log.endOffset(),
                        key.withLog(SampleImages.plain(), log),
                        Map.of(),
                        BackupPoint.Secrets.NONE))
                .map(point -> new RestoreSource(point, store.url(), store.url(), point.timeMs()))
                .toList();

        assertThat(new PartitionAtTime(reader, sources, key, 30).hasTwoHistories())
                .isEqualTo(isAnother);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anObjectBehindTheEndThatIsMissingOrDamagedGivesANote(boolean isMissing) {
        // Given
        RemoteLog copy = copy(new Random(1), 40, 10);
        String key = reader.segments(copy, 24).getFirst().key();
        if (isMissing) store.objects().remove(key);
        else requireNonNull(store.objects().get(key))[70] ^= 1;

        // When
        TopicAtTime.Result result = atTime(5, copy);

        // Then
        assertThat(requireNonNull(result.cuts().get(0)).endOffset()).isEqualTo(6);
        assertThat(result.notes()).anyMatch(note -> note.matches(".*missing or damaged.* 24 to 39 of partition 0."));
    }

    @Test
    void aPointThatIsNotUsedIsNotSearchedBehindTheEnd() {
        // Given
        RemoteLog earlier = copy(new Random(1), 20, 10);
        RemoteLog otherHistory = copy(new Random(1), 60, 10, 19);
        String lastKey = reader.segments(otherHistory, 59).getFirst().key();

        // When
        atTime(30, earlier, otherHistory);

        // Then only the search for the end has read it, which requests small objects together
        assertThat(store.calls()).filteredOn(call -> call.key().equals(lastKey)).hasSize(1);
    }

    private TopicAtTime.Result atTime(long timeMs, RemoteLog... copies) {
        var noWriter = new TopicAtTime.ManifestWriter() {
            @Override
            public boolean canWrite() {
                return false;
            }

            @Override
            public ObjectAddress write(int partition, Manifest manifest) {
                throw new UnsupportedOperationException();
            }
        };
        ClusterImage image = SampleImages.withTopic(ClusterImage.EMPTY, "orders", SampleImages.ORDERS, 1);
        List<RestoreSource> sources = Stream.of(copies)
                .map(log -> new BackupPoint(
                        "old",
                        1,
                        log.endOffset(),
                        new PartitionKey(SampleImages.ORDERS, 0).withLog(image, log),
                        Map.of(),
                        BackupPoint.Secrets.NONE))
                .map(point -> new RestoreSource(point, store.url(), store.url(), point.timeMs()))
                .toList();
        return new TopicAtTime(reader, noWriter, SampleImages.ORDERS, timeMs).of(sources);
    }

    private Optional<TopicPlanner.Cut> find(RemoteLog copy, long timeMs) {
        return TimeCut.find(
                reader,
                new JoinedCopy(copy, reader.segments(copy, 0)),
                new TimeCut.Bounds(timeMs, Long.MAX_VALUE, 0, Long.MAX_VALUE));
    }

    private List<Long> offsets(RemoteLog copy, long fromOffset) {
        List<Long> offsets = new ArrayList<>();
        reader.read(reader.segments(copy, fromOffset), fromOffset, (batches, _) -> {
            MemoryRecords.readableRecords(batches).batches().forEach(batch -> offsets.add(batch.baseOffset()));
            return true;
        });
        return offsets;
    }

    private RemoteLog copy(Random random, int count, int valueBytes) {
        return copy(random, count, valueBytes, count);
    }

    /// A second leader epoch begins at `electedAt`.
    private RemoteLog copy(Random random, int count, int valueBytes, int electedAt) {
        Map<Long, OpenTransaction> open = new LinkedHashMap<>();
        Manifest manifest = Manifest.EMPTY;
        for (int offset = 0; offset < count; ) {
            SegmentBuilder builder = new SegmentBuilder(offset, List.copyOf(open.values()), 200);
            ByteArrayOutputStream object = new ByteArrayOutputStream();
            for (int end = Math.min(count, offset + 12); offset < end; offset++) {
                openAt.add(List.copyOf(open.values()));
                ByteBuffer batch = batch(random, open, offset, valueBytes);
                BatchHeader.assign(batch, offset, offset < electedAt ? 0 : 1);
                object.writeBytes(Utils.toArray(batch));
                builder.add(batch);
            }
            SegmentBuilder.Built built = builder.build(
                    new Location(store.url(), ObjectKey.directory(new Uuid(7, 7), 0)), 0, count, offset, 0);
            object.writeBytes(built.indexBytes());
            store.objects().put(built.segment().key(), object.toByteArray());
            manifest = manifest.append(built.segment(), built.epochs());
        }
        store.objects().put(count + ".manifest", ManifestCodec.encode(manifest, store.url()));
        return new RemoteLog(
                1,
                RemoteLog.Mode.BACKUP,
                0,
                count,
                electedAt < count ? 1 : 0,
                1,
                count,
                Optional.of(new ObjectAddress("", count + ".manifest")),
                List.copyOf(open.values()),
                false,
                false,
                0);
    }

    private static ByteBuffer batch(Random random, Map<Long, OpenTransaction> open, long offset, int valueBytes) {
        long producerId = random.nextInt(4);
        SimpleRecord record = new SimpleRecord(offset, new byte[valueBytes]);
        if (producerId == 0)
            return MemoryRecords.withRecords(Compression.NONE, record).buffer();
        OpenTransaction transaction = open.get(producerId);
        if (transaction != null && random.nextInt(4) == 0) {
            open.remove(producerId);
            boolean aborts = random.nextBoolean();
            return new EndMarker(producerId, (short) 0, 0, aborts)
                    .batch(aborts ? new EndMarker.Began(transaction.firstOffset(), 0) : null, offset);
        }
        open.putIfAbsent(producerId, new OpenTransaction(producerId, (short) 0, offset));
        return MemoryRecords.withTransactionalRecords(Compression.NONE, producerId, (short) 0, 0, record)
                .buffer();
    }
}
