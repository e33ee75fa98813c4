package io.chronik.tiers.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.log.epoch.LeaderEpochHistory;
import io.chronik.metadata.tier.ObjectAddress;
import io.chronik.metadata.tier.RemoteLog;
import io.chronik.objectstore.MemoryStore;
import io.chronik.objectstore.ObjectStore;
import io.chronik.objectstore.StoreFailure;
import io.chronik.tiers.format.Manifest;
import io.chronik.tiers.format.ManifestCodec;
import io.chronik.tiers.format.ObjectKey;
import io.chronik.tiers.format.RemoteSegment;
import io.chronik.tiers.format.Samples;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ManifestsTest implements Stores {
    private static final Uuid TOPIC = new Uuid(1, 2);

    private final MemoryStore store = new MemoryStore(Samples.URL);
    private final Manifests manifests = new Manifests(this);
    private final Manifest manifest = Samples.extended(Manifest.EMPTY, Samples.HERE, 41, 2);

    @Override
    public Optional<ObjectStore> own() {
        return Optional.of(store);
    }

    @Override
    public ObjectStore of(String url) {
        return store;
    }

    private RemoteLog written(Manifest written) {
        for (Manifest.Page page : written.pages())
            store.objects().put(page.address().key(), ManifestCodec.encode(page));
        String key = Samples.address(Samples.HERE, store.objects().size(), ObjectKey.Kind.MANIFEST)
                .key();
        store.objects().put(key, ManifestCodec.encode(written, Samples.URL));
        return new RemoteLog(
                1,
                RemoteLog.Mode.TIERED,
                0,
                1,
                0,
                1,
                1,
                Optional.of(new ObjectAddress("", key)),
                List.of(),
                false,
                false,
                1);
    }

    @Test
    void concurrentLoadsShareOneRead() {
        RemoteLog log = written(manifest);
        store.hold(_ -> true);
        CompletableFuture<Manifest> first = manifests.load(TOPIC, 3, log);
        CompletableFuture<Manifest> second = manifests.load(TOPIC, 3, log);

        store.release();

        assertThat(first).isCompletedWithValue(manifest);
        assertThat(second).isCompletedWithValue(manifest);
        assertThat(store.calls()).hasSize(21);
    }

    @Test
    void aNewerManifestReadsOnlyItsNewPagesAndLeavesTheOlderOneCached() {
        RemoteLog older = written(manifest);
        manifests.put(TOPIC, 3, older.manifest().orElseThrow(), manifest);
        Manifest longer = Samples.extended(manifest, Samples.HERE, 2, 2);

        CompletableFuture<Manifest> loaded = manifests.load(TOPIC, 3, written(longer));

        assertThat(loaded).isCompletedWithValue(longer);
        assertThat(store.calls()).hasSize(2);
        assertThat(manifests.cached(TOPIC, 3, older)).contains(manifest);
    }

    @Test
    void aFailureIsNotCached() {
        RemoteLog log = written(manifest);
        store.fail(StoreFailure.Kind.NO_SUCH_OBJECT, call -> call.key().endsWith(".page"));
        CompletableFuture<Manifest> failed = manifests.load(TOPIC, 3, log);

        store.heal();

        assertThat(failed.exceptionNow()).isInstanceOf(StoreFailure.class);
        assertThat(manifests.load(TOPIC, 3, log)).isCompletedWithValue(manifest);
    }

    @Test
    void aPartitionThatIsGoneIsForgotten() {
        RemoteLog log = written(manifest);
        manifests.load(TOPIC, 3, log).join();
        manifests.load(TOPIC, 4, log).join();

        manifests.retain((_, partition) -> partition == 4);

        assertThat(manifests.cached(TOPIC, 3, log)).isEmpty();
        assertThat(manifests.cached(TOPIC, 4, log)).isPresent();
    }

    @Test
    void segmentsAreFoundByOffsetInPagesAndTail() {
        for (int offset = 0; offset <= 410; offset += 5) {
            List<RemoteSegment> expected = manifest.segments().subList(offset / 10, 41);

            assertThat(manifest.segmentsFrom(offset)).isEqualTo(expected);
            assertThat(manifest.from(offset).segmentsFrom(offset)).isEqualTo(expected);
            assertThat(manifest.from(offset).segments().size()).isLessThanOrEqualTo(expected.size() + 1);
        }
    }

    @Test
    @Tag("slow")
    void aMillionSegmentsTakeLessThan200BytesOfHeapEach() {
        // Given
        int pageCount = 1_000;
        RemoteLog log = written(withFullPages(pageCount));
        long beforeBytes = usedHeapBytes();

        // When
        Manifest loaded = manifests.load(TOPIC, 3, log).join();

        // Then
        long bytesPerSegment =
                (usedHeapBytes() - beforeBytes) / loaded.segments().size();
        assertThat(loaded.segments()).hasSize(pageCount * Manifest.PAGE_SEGMENTS);
        assertThat(bytesPerSegment).isLessThan(200);
    }

    private static Manifest withFullPages(int count) {
        List<Manifest.Page> pages = new ArrayList<>();
        for (long page = 0; page < count; page++) {
            List<RemoteSegment> segments = LongStream.range(
                            page * Manifest.PAGE_SEGMENTS, (page + 1) * Manifest.PAGE_SEGMENTS)
                    .mapToObj(index -> Samples.segment(Samples.HERE, index))
                    .toList();
            pages.add(new Manifest.Page(Samples.address(Samples.HERE, page, ObjectKey.Kind.PAGE), segments));
        }
        return new Manifest(pages, List.of(), LeaderEpochHistory.EMPTY);
    }

    private static long usedHeapBytes() {
        MemoryMXBean memory = ManagementFactory.getMemoryMXBean();
        memory.gc();
        return memory.getHeapMemoryUsage().getUsed();
    }
}
