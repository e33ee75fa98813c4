package io.chronik.tiers.collect;

import static io.chronik.tiers.collect.TestCluster.INTERVAL_MS;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.base.Cap;
import io.chronik.host.lane.VirtualTime;
import io.chronik.metadata.Command;
import io.chronik.metadata.MetadataVersions;
import io.chronik.metadata.TierCommand;
import io.chronik.metadata.TrashCommand;
import io.chronik.metadata.tier.RemoteLog;
import io.chronik.objectstore.MemoryStore;
import io.chronik.objectstore.StoreFailure;
import io.chronik.objectstore.StoreMeter.Operation;
import io.chronik.quorum.controller.InMemoryMetadata;
import io.chronik.tiers.collect.TestCluster.Node;
import io.chronik.tiers.format.ObjectKey;
import io.chronik.tiers.format.RemoteSegment;
import io.chronik.tiers.owner.Heartbeat;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CollectorTest {
    private static final Uuid TOPIC = new Uuid(7, 7);

    private final VirtualTime time = new VirtualTime();
    private final MemoryStore store = new MemoryStore();
    private final TestCluster cluster = new TestCluster(time, "first", 1);
    private final Node node = cluster.start(1, store);

    @BeforeEach
    void claim() {
        time.advance(1_000);
    }

    @Test
    void segmentsBelowTheStartGoButTheirPageAndUnknownKeysStay() {
        TestCopy copy = append(TestCopy.empty(TOPIC), 2_100).from(15_005).commit(cluster);
        List<String> unknown =
                List.of("topics/readme", ObjectKey.directory(TOPIC, 0) + "/1.future", "backups/1", "other");
        unknown.forEach(key -> store.objects().put(key, new byte[1]));

        time.advance(3 * INTERVAL_MS);

        assertThat(store.objects().keySet().containsAll(unknown)
                        && store.objects().keySet().containsAll(copy.keys()))
                .isTrue();
        assertThat(node.collector.status().deletedObjects()).isEqualTo(1_500);
        assertThat(node.collector.status().deletedBytes()).isEqualTo(3_000);
        assertThat(node.collector.status().objects())
                .isEqualTo(copy.keys().size() + 2)
                .isEqualTo(TestCopy.keysIn(store).size());
    }

    @Test
    void sweepThatStallsLeavesNoGapInAPartition() {
        append(TestCopy.empty(TOPIC), 30).from(205).commit(cluster);
        List<String> before = segmentKeys();
        store.hold(call -> call.operation() == Operation.DELETE && call.key().equals(before.get(3)));

        time.advance(3 * INTERVAL_MS);

        assertThat(segmentKeys()).isEqualTo(before.subList(3, before.size()));
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void sweepOfMoreThanItSortsAtOnceLeavesNoGapEither(long seed) {
        append(TestCopy.empty(TOPIC), 1_300).from(12_005).commit(cluster);
        List<String> before = segmentKeys();
        store.hold(call -> call.operation() == Operation.DELETE && call.key().equals(before.get(100)));

        Cap.withSeed(seed, () -> {
            time.advance(3 * INTERVAL_MS);
            return seed;
        });

        assertThat(segmentKeys()).isEqualTo(before.subList(100, before.size()));
    }

    private List<String> segmentKeys() {
        return store.objects().keySet().stream()
                .filter(key -> key.endsWith(".segment"))
                .toList();
    }

    @Test
    void backupPointKeepsOlderSegmentsOfAPageThatTheTopicShares() {
        TestCopy old = append(TestCopy.empty(TOPIC), 1_030).from(100);
        append(old.from(5_000), 1).commit(cluster);
        cluster.points.add(List.of(old.log()));

        time.advance(5 * INTERVAL_MS);

        assertThat(store.objects().keySet().containsAll(old.keys())).isTrue();
        assertThat(node.collector.status().deletedObjects()).isEqualTo(10);
    }

    @Test
    void trashedTopicKeepsItsObjectsUntilItIsPurged() {
        InMemoryMetadata topics = new InMemoryMetadata();
        Uuid id = topics.addTopic("orders", 1).id();
        cluster.image = topics.image()
                .apply(new TierCommand.SetStoreClaim(
                        cluster.image.tiers().claim().orElseThrow()))
                .apply(new Command.SetFeature(MetadataVersions.FEATURE, MetadataVersions.TIERS));
        TestCopy copy = append(TestCopy.empty(id), 3).commit(cluster);
        cluster.apply(new TrashCommand.TrashTopic(id, 0));
        time.advance(5 * INTERVAL_MS);
        assertThat(TestCopy.keysIn(store)).hasSameElementsAs(copy.keys());

        cluster.apply(new TrashCommand.PurgeTopic(id));
        time.advance(2 * INTERVAL_MS);

        assertThat(TestCopy.keysIn(store)).isEmpty();
    }

    @Test
    void missingManifestStopsAllDeletion() {
        TestCopy copy = append(TestCopy.empty(TOPIC), 3).commit(cluster);
        String manifest = copy.log().manifest().orElseThrow().key();
        store.objects().remove(manifest);

        time.advance(5 * INTERVAL_MS);

        assertThat(TestCopy.keysIn(store)).hasSize(3);
        assertThat(node.findings()).contains(manifest);
        assertThat(node.collector.status().skipped()).isPresent();
    }

    @Test
    void uploadThatTheMetadataHasLostStaysUntilItsOffsetsAreUploadedAgain() {
        TestCopy committed = append(TestCopy.empty(TOPIC), 1).commit(cluster);
        String lost = append(committed, 1).manifest().segments().getLast().key();
        time.advance(5 * INTERVAL_MS);
        assertThat(store.objects()).containsKey(lost);
        assertThat(node.collector.status().objectsInDoubt()).isOne();

        TestCopy again = append(committed, 1).commit(cluster);
        time.advance(3 * INTERVAL_MS);

        assertThat(TestCopy.keysIn(store)).hasSameElementsAs(again.keys());
    }

    @Test
    void sweepThatStallsWhileAnotherClusterTakesOverDeletesNothing() {
        TestCopy copy = append(TestCopy.empty(TOPIC), 3);
        time.advance(2 * INTERVAL_MS);
        AtomicBoolean once = new AtomicBoolean(true);
        store.hold(call -> call.key().equals(ObjectKey.PREFIX) && once.getAndSet(false));
        time.advance(INTERVAL_MS);
        TestCluster restored = new TestCluster(time, "restored", 2);
        copy.commit(restored);
        var _ = restored.start(1, store).ownership().takeOver(time.nowMs(), 0);
        time.advance(1_000);

        store.release();
        time.advance(5 * INTERVAL_MS);

        assertThat(TestCopy.keysIn(store)).hasSameElementsAs(copy.keys());
    }

    @Test
    void restoredClusterWithoutAStorePinsWhatItNeedsAndThenLetsGo() {
        TestCopy copy = append(TestCopy.empty(TOPIC), 3);
        TestCluster restored = new TestCluster(time, "restored", 2);
        restored.foreign.put(store.url(), store);
        restored.start(1, null);
        TestCopy needed = copy.restoredFrom(store.url()).from(10).commit(restored);
        time.advance(1_000);
        assertThat(Pin.list(store).join()).containsExactly(new Pin("restored", 3));
        time.advance(5 * INTERVAL_MS);
        assertThat(TestCopy.keysIn(store)).hasSameElementsAs(needed.keys());

        restored.apply(new TierCommand.SetRemoteLog(TOPIC, 0, RemoteLog.NONE));
        time.advance(4 * INTERVAL_MS);

        assertThat(Pin.list(store).join()).isEmpty();
        assertThat(TestCopy.keysIn(store)).isEmpty();
    }

    @Test
    void pinCoversSegmentsThatTheRestoredClustersOwnManifestLists() {
        TestCopy source = append(TestCopy.empty(TOPIC), 2);
        TestCluster restored = new TestCluster(time, "restored", 2);
        MemoryStore own = new MemoryStore("s3://memory/restored");
        restored.foreign.put(store.url(), store);
        restored.start(1, own);
        source.restoredFrom(store.url()).commit(restored);
        time.advance(1_000);

        source.append(own, 1, restored.generation(), restored.random).commit(restored);
        time.advance(6 * INTERVAL_MS);

        assertThat(TestCopy.keysIn(store))
                .hasSameElementsAs(source.manifest().segments().stream()
                        .map(RemoteSegment::key)
                        .toList());
    }

    @Test
    void readOnlySourceIsAFindingUntilThePinIsWritten() {
        TestCluster restored = new TestCluster(time, "restored", 2);
        restored.foreign.put(store.url(), store);
        append(TestCopy.empty(TOPIC), 1).restoredFrom(store.url()).commit(restored);
        store.fail(StoreFailure.Kind.ACCESS_DENIED, call -> call.key().equals(Pin.key("restored")));
        Node reader = restored.start(1, null);
        time.advance(5_000);
        assertThat(reader.findings()).contains("cannot write its pin", store.url());

        store.heal();
        time.advance(10_000);

        assertThat(reader.findings()).isEmpty();
        assertThat(Pin.list(store).join()).hasSize(1);
    }

    @Test
    void aTakeoverDeletesNothingOfTheFormerOwnerWithinTheLongerRetention() {
        // Given
        TestCopy former = append(TestCopy.empty(TOPIC), 3).commit(cluster);
        new Heartbeat(cluster.generation(), 0, 1_000, 20 * INTERVAL_MS, 1)
                .write(store)
                .join();
        TestCluster drill = new TestCluster(time, "drill", 2);
        drill.start(2, store);

        // When
        var _ = drill.start(1, store).ownership().takeOver(time.nowMs(), INTERVAL_MS);
        time.advance(1_000);
        TestCopy.empty(TOPIC).append(store, 1, drill.generation(), drill.random);
        drill.elect(2);
        time.advance(19 * INTERVAL_MS);

        // Then
        assertThat(TestCopy.keysIn(store)).hasSameElementsAs(former.keys());
        time.advance(4 * INTERVAL_MS);
        assertThat(TestCopy.keysIn(store)).isEmpty();
    }

    @Test
    void aMissingSegmentOfAnOldPointIsReportedUntilThePointExpires() {
        TestCopy old = append(TestCopy.empty(TOPIC), 3);
        cluster.points.add(List.of(old.log()));
        store.objects().remove(old.keys().getLast());

        time.advance(INTERVAL_MS);
        assertThat(node.findings()).contains("lacked 1 of the objects");

        cluster.points.clear();
        time.advance(INTERVAL_MS);
        assertThat(node.findings()).isEmpty();
    }

    @Test
    void aMissingManifestOfAnOldPointHoldsOnlyWhatItCouldHaveListed() {
        TestCopy old = append(TestCopy.empty(TOPIC), 3);
        cluster.points.add(List.of(old.log()));
        store.objects().remove(old.keys().getFirst());
        time.advance(INTERVAL_MS);
        append(TestCopy.empty(TOPIC), 2);

        time.advance(5 * INTERVAL_MS);

        assertThat(TestCopy.keysIn(store)).hasSameElementsAs(old.keys().subList(1, 4));
        assertThat(node.findings()).contains("lacked 1 of the objects");
    }

    @Test
    void damagedPinStopsAllDeletion() {
        TestCopy copy = append(TestCopy.empty(TOPIC), 1);
        store.objects().put(Pin.key("restored"), new byte[30]);

        time.advance(5 * INTERVAL_MS);

        assertThat(TestCopy.keysIn(store)).hasSameElementsAs(copy.keys());
        assertThat(node.findings()).contains("pins/restored");
    }

    @Test
    @Tag("slow")
    void nothingInUseOrInFlightIsDeletedAndAllElseIs() {
        for (int seed = 0; seed < 60 * Integer.getInteger("test.scale", 1); seed++) new History(seed).run();
    }

    private TestCopy append(TestCopy copy, int segments) {
        return copy.append(store, segments, cluster.generation(), cluster.random);
    }

    /// Random uploads, slow commits, retention, backup points and restores, with failovers and a faulty store.
    private static final class History {
        private final VirtualTime time = new VirtualTime();
        private final MemoryStore store = new MemoryStore();
        private final long seed;
        private final Random random;
        private final TestCluster cluster;
        private final List<Node> nodes;
        private final List<TestCopy> live = new ArrayList<>();
        private final List<List<TestCopy>> points = new ArrayList<>();
        private final List<Upload> uploads = new ArrayList<>();

        private record Upload(int index, TestCopy from, TestCopy to, long generation) {}

        History(long seed) {
            this.seed = seed;
            random = new Random(seed);
            cluster = new TestCluster(time, "first", ~seed);
            nodes = List.of(cluster.start(1, store), cluster.start(2, store));
            for (int i = 0; i < 4; i++) live.add(TestCopy.empty(new Uuid(9, i)));
        }

        void run() {
            store.fail(StoreFailure.Kind.SERVER_ERROR, _ -> random.nextInt(80) == 0);
            store.failAfterEffect(StoreFailure.Kind.TIMEOUT, _ -> random.nextInt(80) == 0);
            for (int step = 0; step < 200; step++) {
                act(random.nextInt(live.size()));
                time.advance(random.nextLong(INTERVAL_MS / 2));
                Stream<TestCopy> inFlight =
                        uploads.stream().filter(this::mayCommit).map(Upload::to);
                Stream.concat(inUse(), inFlight)
                        .flatMap(copy -> copy.keys().stream())
                        .forEach(key -> {
                            if (!store.objects().containsKey(key))
                                throw new AssertionError("seed " + seed + " deleted " + key);
                        });
            }
            store.heal();
            store.release();
            time.advance(INTERVAL_MS);
            // Covers the offsets of every abandoned upload, which ends the doubt about them.
            for (int i = 0; i < live.size(); i++) commit(i, live.get(i).append(store, 3, cluster.generation(), random));
            time.advance(5 * INTERVAL_MS);
            assertThat(new TreeSet<>(TestCopy.keysIn(store)))
                    .as("seed " + seed)
                    .isEqualTo(new TreeSet<>(
                            inUse().flatMap(copy -> copy.keys().stream()).toList()));
        }

        private void act(int index) {
            TestCopy copy = live.get(index);
            switch (random.nextInt(14)) {
                case 0, 1, 2 ->
                    nodes.get(random.nextInt(2))
                            .ownership()
                            .generation()
                            .ifPresent(generation -> uploads.add(new Upload(
                                    index,
                                    copy,
                                    copy.append(store, 1 + random.nextInt(3), generation, random),
                                    generation)));
                case 3, 4, 5, 6 -> {
                    if (uploads.isEmpty()) return;
                    Upload upload = uploads.remove(random.nextInt(uploads.size()));
                    if (mayCommit(upload)) commit(upload.index, upload.to);
                }
                case 7 -> {
                    if (!copy.log().isEmpty())
                        commit(
                                index,
                                copy.from(random.nextLong(
                                        copy.log().startOffset(), copy.log().endOffset())));
                }
                case 8 -> {
                    List<TestCopy> point = List.copyOf(live);
                    time.lane().after(random.nextLong(INTERVAL_MS), () -> {
                        points.add(point);
                        cluster.points.add(point.stream().map(TestCopy::log).toList());
                    });
                }
                case 9 -> {
                    if (points.isEmpty()) return;
                    cluster.points.removeFirst();
                    List<TestCopy> expired = points.removeFirst();
                    TestCopy restored = expired.get(index % expired.size());
                    if (random.nextBoolean()) {
                        live.add(new TestCopy(new Uuid(9, live.size()), restored.log(), restored.manifest())
                                .commit(cluster));
                    }
                }
                case 10 -> cluster.elect(1 + random.nextInt(2));
                case 11 -> store.hold(_ -> random.nextInt(20) == 0);
                default -> store.release();
            }
        }

        /// The controller's rule.
        private boolean mayCommit(Upload upload) {
            return live.get(upload.index).log().equals(upload.from.log())
                    && upload.generation >= cluster.generation() - 1;
        }

        private void commit(int index, TestCopy copy) {
            live.set(index, copy.commit(cluster));
        }

        private Stream<TestCopy> inUse() {
            return Stream.concat(live.stream(), points.stream().flatMap(List::stream));
        }
    }
}
