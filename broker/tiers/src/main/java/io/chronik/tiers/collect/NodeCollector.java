package io.chronik.tiers.collect;

import io.chronik.host.lane.Lanes;
import io.chronik.server.feature.ClusterContext;
import io.chronik.server.feature.ServingContext;
import io.chronik.tiers.store.Stores;
import io.chronik.tiers.store.TierPart;
import io.chronik.tiers.store.WriteAccess;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/// A node's [StoreOwnership] and [Collector]. Both start when the node serves clients.
public final class NodeCollector implements TierPart, WriteAccess {
    private final ClusterContext cluster;
    private final Optional<StoreOwnership> ownership;
    private final Collector collector;

    public NodeCollector(ClusterContext cluster, Stores stores, BackupRoots backups) {
        this.cluster = cluster;
        CollectSettings settings = CollectSettings.withInterval(
                cluster.node().config().settings().longNumber(CollectSettings.SWEEP_INTERVAL));
        Lanes lanes = cluster.node().lanes();
        ownership = stores.own()
                .map(store -> new StoreOwnership(
                        lanes.lane("store-owner"),
                        cluster.nodeId(),
                        cluster.metadata(),
                        store,
                        new SecureRandom()::nextLong,
                        settings));
        collector = new Collector(
                lanes.lane("store-collector"),
                new Collector.Context(
                        cluster.nodeId(),
                        cluster.metadata(),
                        stores,
                        ownership,
                        backups,
                        cluster.replicas().wallClock()),
                settings);
    }

    /// Empty if the node has no store of its own.
    public Optional<StoreOwnership> ownership() {
        return ownership;
    }

    /// See [StoreOwnership#takeOver]. The node must have a store.
    public CompletableFuture<Long> takeOver() {
        return ownership
                .orElseThrow()
                .takeOver(
                        cluster.node().clock().nowMs(),
                        cluster.node().config().settings().longNumber("chronik.backup.retention.ms"));
    }

    public Collector collector() {
        return collector;
    }

    /// One sentence for each problem with the store, its ownership, its cleanup or this cluster's pins.
    public List<String> findings() {
        return Stream.concat(
                        ownership.stream().flatMap(owner -> owner.findings().stream()), collector.findings().stream())
                .toList();
    }

    @Override
    public OptionalLong generation() {
        return ownership.isPresent() ? ownership.get().generation() : OptionalLong.empty();
    }

    @Override
    public void onFailure(Throwable failure) {
        ownership.ifPresent(owner -> owner.onFailure(failure));
    }

    /// The caller may be a metadata listener, which cannot add others.
    @Override
    public void onServing(ServingContext serving) {
        cluster.node().lanes().workers().execute(() -> {
            collector.start();
            ownership.ifPresent(StoreOwnership::start);
        });
    }

    @Override
    public void close() {
        collector.close();
        ownership.ifPresent(StoreOwnership::close);
    }
}
