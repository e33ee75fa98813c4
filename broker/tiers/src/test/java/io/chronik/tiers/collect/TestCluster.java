package io.chronik.tiers.collect;

import static java.util.Objects.requireNonNull;

import io.chronik.host.lane.VirtualTime;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.ImageDelta;
import io.chronik.metadata.MetadataVersions;
import io.chronik.metadata.config.KafkaConfigCatalog;
import io.chronik.metadata.controller.ControllerSettings;
import io.chronik.metadata.controller.Decision;
import io.chronik.metadata.source.ImageListener;
import io.chronik.metadata.tier.RemoteLog;
import io.chronik.objectstore.MemoryStore;
import io.chronik.objectstore.ObjectStore;
import io.chronik.quorum.controller.ControllerRequest;
import io.chronik.quorum.controller.MetadataService;
import io.chronik.quorum.quota.MutationQuotas;
import io.chronik.tiers.store.Stores;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/// A cluster's metadata, and nodes that run only the ownership and the collector, in virtual time.
final class TestCluster {
    static final long INTERVAL_MS = 60_000;
    static final CollectSettings SETTINGS = new CollectSettings(INTERVAL_MS, 10_000, 100, 5_000);

    final VirtualTime time;
    final String id;
    final Random random;
    final List<List<RemoteLog>> points = new ArrayList<>();
    final Map<String, MemoryStore> foreign = new HashMap<>();
    ClusterImage image =
            ClusterImage.EMPTY.apply(new Command.SetFeature(MetadataVersions.FEATURE, MetadataVersions.TIERS));
    int controllerId = 1;
    BooleanSupplier losesRequest = () -> false;
    BooleanSupplier losesResponse = () -> false;

    private final List<ImageListener> listeners = new ArrayList<>();

    TestCluster(VirtualTime time, String id, long seed) {
        this.time = time;
        this.id = id;
        this.random = new Random(seed);
    }

    /// The cluster that starts from a copy of this one's data directories.
    TestCluster copy() {
        TestCluster copy = new TestCluster(time, id, random.nextLong());
        copy.image = image;
        return copy;
    }

    void apply(Command command) {
        ImageDelta.Builder delta = new ImageDelta.Builder(image);
        delta.apply(command);
        ImageDelta done = delta.at(image.appliedIndex() + 1);
        image = done.after();
        listeners.forEach(listener -> listener.onImage(done));
    }

    void elect(int nodeId) {
        controllerId = nodeId;
        apply(new Command.SetFeature(MetadataVersions.FEATURE, MetadataVersions.finalized(image)));
    }

    long generation() {
        return image.tiers().claim().orElseThrow().generation();
    }

    Node start(int nodeId, @Nullable ObjectStore own) {
        return new Node(nodeId, Optional.ofNullable(own));
    }

    final class Node implements MetadataService, Stores {
        final Collector collector;
        private final Optional<ObjectStore> own;
        private final Optional<StoreOwnership> ownership;

        Node(int nodeId, Optional<ObjectStore> own) {
            this.own = own;
            ownership =
                    own.map(store -> new StoreOwnership(time.lane(), nodeId, this, store, random::nextLong, SETTINGS));
            BackupRoots roots = visitor -> new Steps(time.lane()).forEach(List.copyOf(points), 1, visitor);
            collector = new Collector(
                    time.lane(), new Collector.Context(nodeId, this, this, ownership, roots, time::nowMs), SETTINGS);
            collector.start();
            ownership.ifPresent(StoreOwnership::start);
        }

        StoreOwnership ownership() {
            return ownership.orElseThrow();
        }

        boolean mayWrite() {
            return ownership().generation().isPresent();
        }

        String findings() {
            return String.join("\n", ownership.map(StoreOwnership::findings).orElse(List.of()))
                    + String.join("\n", collector.findings());
        }

        void stop() {
            collector.close();
            ownership.ifPresent(StoreOwnership::close);
        }

        @Override
        public Optional<ObjectStore> own() {
            return own;
        }

        @Override
        public ObjectStore of(String url) {
            return own.filter(store -> url.isEmpty() || store.url().equals(url))
                    .orElseGet(() -> requireNonNull(foreign.get(url)));
        }

        @Override
        public ClusterImage image() {
            return image;
        }

        @Override
        public int controllerId() {
            return controllerId;
        }

        @Override
        public String clusterId() {
            return id;
        }

        @Override
        public void addListener(ImageListener listener) {
            listeners.add(listener);
            listener.onImage(ImageDelta.whole(ClusterImage.EMPTY, image));
        }

        @Override
        public <Q extends ApiMessage, A extends ApiMessage> CompletableFuture<A> submit(
                ControllerRequest<Q, A> spec, Q request) {
            CompletableFuture<A> lost = CompletableFuture.failedFuture(Errors.REQUEST_TIMED_OUT.exception());
            if (losesRequest.getAsBoolean()) return lost;
            var context = new ControllerRequest.Context(
                    image, ControllerSettings.defaults(), CATALOG, new MutationQuotas(Map.of(), () -> 0));
            Decision<A> decision = ((ControllerRequest.Work.Decide<Q, A>) spec.work())
                    .decider()
                    .decide(request, context);
            decision.commands().forEach(TestCluster.this::apply);
            return losesResponse.getAsBoolean() ? lost : CompletableFuture.completedFuture(decision.reply());
        }
    }

    private static final KafkaConfigCatalog CATALOG = new KafkaConfigCatalog();
}
