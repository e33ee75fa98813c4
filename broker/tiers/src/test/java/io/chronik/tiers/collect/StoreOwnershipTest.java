package io.chronik.tiers.collect;

import static io.chronik.tiers.collect.TestCluster.INTERVAL_MS;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.host.lane.VirtualTime;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.MetadataVersions;
import io.chronik.metadata.RecoveryCommand;
import io.chronik.objectstore.MemoryStore;
import io.chronik.objectstore.StoreFailure;
import io.chronik.tiers.collect.TestCluster.Node;
import io.chronik.tiers.owner.Heartbeat;
import io.chronik.tiers.owner.OwnerMarker;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StoreOwnershipTest {
    private final VirtualTime time = new VirtualTime();
    private final MemoryStore store = new MemoryStore();
    private final TestCluster cluster = new TestCluster(time, "first", 1);

    @Test
    void allNodesMayWriteToAnEmptyStoreWithinASecond() {
        List<Node> nodes = List.of(cluster.start(2, store), cluster.start(1, store));

        time.advance(1_000);

        assertThat(nodes).allSatisfy(node -> {
            assertThat(node.ownership().generation()).hasValue(cluster.generation());
            assertThat(node.findings()).isEmpty();
        });
    }

    @Test
    void claimWaitsForTheMetadataVersion() {
        cluster.image = ClusterImage.EMPTY;
        Node node = cluster.start(1, store);
        time.advance(20_000);
        assertThat(node.findings()).contains("upgrade finalize");
        assertThat(store.objects()).isEmpty();

        cluster.apply(new Command.SetFeature(MetadataVersions.FEATURE, MetadataVersions.TIERS));
        time.advance(1_000);

        assertThat(node.mayWrite()).isTrue();
    }

    @Test
    void aPageOfProbesHidesNoForeignObject() {
        String key = "photos/cat.jpg";
        store.objects().put(key, new byte[1]);
        while (store.list("", "").join().entries().stream()
                .anyMatch(entry -> entry.key().equals(key)))
            for (int i = 0; i < 1_000; i++)
                store.objects().put("checks/" + store.objects().size(), new byte[1]);
        Node node = cluster.start(1, store);

        time.advance(1_000);

        assertThat(node.mayWrite()).isFalse();
        assertThat(node.findings()).contains(key);
    }

    @Test
    void storeWithObjectsButNoOwnerIsLeftAlone() {
        store.objects().put("photos/cat.jpg", new byte[1]);
        Node node = cluster.start(1, store);

        time.advance(5 * INTERVAL_MS);

        assertThat(node.mayWrite()).isFalse();
        assertThat(node.findings()).contains("photos/cat.jpg", "no owner");
        assertThat(store.objects()).hasSize(1);
    }

    @Test
    void secondClusterNeitherWritesNorDeletesUntilItTakesOver() {
        Node first = cluster.start(1, store);
        time.advance(1_000);
        TestCopy copy = TestCopy.empty(Uuid.ONE_UUID)
                .append(store, 3, cluster.generation(), cluster.random)
                .commit(cluster);
        Node second = new TestCluster(time, "second", 2).start(1, store);
        time.advance(10 * INTERVAL_MS);
        assertThat(second.mayWrite()).isFalse();
        assertThat(second.findings()).contains("belongs to another cluster, first");
        assertThat(TestCopy.keysIn(store)).hasSameElementsAs(copy.keys());

        CompletableFuture<Long> taken = second.ownership().takeOver(time.nowMs(), 0);
        time.advance(10 * INTERVAL_MS);

        assertThat(taken).isCompleted();
        assertThat(second.mayWrite()).isTrue();
        assertThat(first.mayWrite()).isFalse();
        assertThat(first.findings()).contains("belongs to another cluster, second");
        assertThat(TestCopy.keysIn(store)).isEmpty();
    }

    @Test
    void coldCopyIsLockedOutOnceTheOriginalHasRestarted() {
        Node stopped = cluster.start(1, store);
        time.advance(1_000);
        stopped.stop();
        TestCluster copy = cluster.copy();
        Node original = cluster.start(1, store);
        time.advance(1_000);

        Node ofCopy = copy.start(1, store);
        time.advance(5 * INTERVAL_MS);

        assertThat(original.mayWrite()).isTrue();
        assertThat(ofCopy.mayWrite()).isFalse();
        assertThat(ofCopy.collector.status().sweeps()).isZero();
        assertThat(ofCopy.findings()).contains("chronik storage claim");
    }

    @Test
    void lateMarkerOfADeposedControllerChangesNothing() {
        cluster.start(1, store);
        Node successor = cluster.start(2, store);
        time.advance(1_000);
        AtomicBoolean once = new AtomicBoolean(true);
        store.hold(call -> call.key().length() > OwnerMarker.PREFIX.length()
                && call.key().startsWith(OwnerMarker.PREFIX)
                && once.getAndSet(false));
        time.advance(INTERVAL_MS);
        assertThat(store.heldCount()).isOne();
        cluster.elect(2);
        time.advance(5 * INTERVAL_MS);

        store.release();
        time.advance(2 * INTERVAL_MS);

        assertThat(successor.mayWrite()).isTrue();
        assertThat(successor.collector.status().skipped()).isEmpty();
        assertThat(store.objects()).hasSize(2);
    }

    @Test
    void nodeWithAnotherUrlOrAnUnsharedDirectoryDoesNotWriteEvenAsController() {
        cluster.start(1, new MemoryStore("file:///data"));
        MemoryStore local = new MemoryStore("file:///data");
        Node unshared = cluster.start(2, local);
        Node elsewhere = cluster.start(3, store);
        time.advance(1_000);

        for (int nodeId = 2; nodeId <= 3; nodeId++) {
            cluster.elect(nodeId);
            time.advance(2 * INTERVAL_MS);
        }

        assertThat(unshared.mayWrite() || elsewhere.mayWrite()).isFalse();
        assertThat(unshared.findings()).contains("all nodes share");
        assertThat(elsewhere.findings()).contains("its cluster has claimed file:///data");
        assertThat(local.objects()).isEmpty();
        assertThat(store.objects()).isEmpty();
    }

    @Test
    void recoveredClusterUploadsButDeletesNothingUntilItClaimsTheStore() {
        Node lost = cluster.start(1, store);
        time.advance(1_000);
        TestCopy forgotten = TestCopy.empty(Uuid.ONE_UUID).append(store, 1, cluster.generation(), cluster.random);
        lost.stop();
        cluster.apply(new RecoveryCommand.RecordRecovery(1, 0, List.of(2, 3)));
        Node node = cluster.start(1, store);
        time.advance(10 * INTERVAL_MS);
        assertThat(node.mayWrite()).isTrue();
        assertThat(node.findings()).contains("recovered from a lost majority");
        assertThat(TestCopy.keysIn(store)).hasSameElementsAs(forgotten.keys());

        var _ = node.ownership().takeOver(time.nowMs(), 0);
        time.advance(10 * INTERVAL_MS);

        assertThat(node.findings()).isEmpty();
        assertThat(TestCopy.keysIn(store)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void recoveredClusterWritesOnlyIfItsOriginalIsSilent(boolean isOriginalAlive) {
        Node original = cluster.start(1, store);
        time.advance(1_000);
        original.stop();
        cluster.apply(new RecoveryCommand.RecordRecovery(1, 0, List.of(2, 3)));
        Node node = cluster.start(1, store);

        for (int beat = 0; beat < 4; beat++) {
            new Heartbeat(cluster.generation(), 0, 300_000, 0, isOriginalAlive ? beat : 0)
                    .write(store)
                    .join();
            time.advance(10_000);
            assertThat(node.mayWrite()).isEqualTo(!isOriginalAlive && beat >= 2);
        }
        assertThat(node.findings().contains("still writes")).isEqualTo(isOriginalAlive);
    }

    @Test
    void everyFailureOfTheStoreIsNamedProbedWithBackoffAndForgotten() {
        Node node = cluster.start(1, store);
        for (StoreFailure.Kind kind : StoreFailure.Kind.values()) {
            store.fail(kind);
            int before = store.calls().size();
            time.advance(INTERVAL_MS);
            assertThat(node.mayWrite()).isFalse();
            assertThat(node.findings()).contains(store.url(), "Injected " + kind);
            assertThat(store.calls().size() - before).isLessThan(25);

            store.heal();
            time.advance(5_000);
            assertThat(node.mayWrite()).isTrue();
            assertThat(node.ownership().findings()).isEmpty();
        }
    }

    @Test
    void rejectedUploadsBackOffAlthoughTheProbeSucceeds() {
        Node node = cluster.start(1, store);
        time.advance(1_000);
        int attempts = 0;

        for (int step = 0; step < 5_000; step++) {
            if (node.mayWrite()) {
                attempts++;
                node.ownership().onFailure(new StoreFailure(StoreFailure.Kind.ACCESS_DENIED, "no PUT"));
            }
            time.advance(10);
            assertThat(node.findings()).contains("denies access: no PUT");
        }
        time.advance(20_000);

        assertThat(attempts).isBetween(10, 20);
        assertThat(node.findings()).isEmpty();
    }

    /// Requests are lost before and after their effect, and arrive minutes late, while controllers change.
    @Test
    @Tag("slow")
    void faultsNeverLockOutALoneClusterOrLetTwoCopiesSweepTheSameGeneration() {
        for (int seed = 0; seed < 100 * Integer.getInteger("test.scale", 1); seed++) {
            Random random = new Random(seed);
            VirtualTime clock = new VirtualTime();
            MemoryStore shared = new MemoryStore();
            List<TestCluster> clusters = new ArrayList<>(List.of(new TestCluster(clock, "first", seed)));
            List<Node> nodes = new ArrayList<>(List.of(
                    clusters.getFirst().start(1, shared), clusters.getFirst().start(2, shared)));
            clusters.getFirst().losesRequest = () -> random.nextInt(5) == 0;
            clusters.getFirst().losesResponse = () -> random.nextInt(5) == 0;
            shared.fail(StoreFailure.Kind.TIMEOUT, _ -> random.nextInt(8) == 0);
            shared.failAfterEffect(StoreFailure.Kind.TIMEOUT, _ -> random.nextInt(8) == 0);
            int copyAt = seed % 2 == 0 ? -1 : random.nextInt(10);
            Map<Long, TestCluster> sweepers = new HashMap<>();
            for (int step = 0; step < 30; step++) {
                if (step == copyAt) {
                    clusters.add(clusters.getFirst().copy());
                    nodes.add(clusters.getLast().start(1, shared));
                    nodes.add(clusters.getLast().start(2, shared));
                }
                if (random.nextInt(3) == 0) shared.release();
                shared.hold(_ -> random.nextInt(10) == 0);
                clusters.get(random.nextInt(clusters.size())).elect(1 + random.nextInt(2));
                for (int i = 0; copyAt >= 0 && step >= copyAt && i < nodes.size(); i++) {
                    TestCluster own = clusters.get(i / 2);
                    var _ = nodes.get(i)
                            .ownership()
                            .claims()
                            .rotate()
                            .thenAccept(generation -> sweepers.merge(
                                    generation, own, (a, b) -> a.equals(b) ? a : new TestCluster(clock, "both", 0)));
                }
                clock.advance(random.nextLong(INTERVAL_MS));
            }
            shared.heal();
            shared.release();
            clusters.getFirst().losesRequest = () -> false;
            clusters.getFirst().losesResponse = () -> false;
            clock.advance(2 * INTERVAL_MS);

            assertThat(sweepers.values()).as("seed " + seed).noneMatch(sweeper -> sweeper.id.equals("both"));
            assertThat(nodes.stream().filter(Node::mayWrite).count())
                    .as("seed " + seed)
                    .isBetween(copyAt < 0 ? 2L : 0L, 2L);
        }
    }
}
