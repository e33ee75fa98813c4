package io.chronik.tiers.copy;

import io.chronik.objectstore.Content;
import io.chronik.objectstore.ObjectStore;
import io.chronik.replication.PartitionView;
import io.chronik.replication.ReadOnlyReplica;
import io.chronik.tiers.format.ObjectKey;
import io.chronik.tiers.upkeep.UpkeepContext;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongUnaryOperator;

/// Writes the objects of a [Step.Upkeep] under the same limits as uploads.
record UpkeepWriter(
        Copier.Ports ports, ReadOnlyReplica partition, Situation planned, long generation, LongUnaryOperator throttle) {
    private static final long MAX_PAUSE_MS = 1_000;

    UpkeepContext context() {
        return new UpkeepContext(
                partition.id(),
                planned.log(),
                planned.view().log(),
                ports.stores(),
                ports.manifests(),
                ports.disk(),
                planned.node().sizes().blockBytes(),
                this::key,
                this::put);
    }

    private ObjectKey key(long offset, ObjectKey.Kind kind) {
        String directory =
                ObjectKey.directory(partition.id().topicId(), partition.id().partition());
        return new ObjectKey(
                directory,
                offset,
                planned.view().leaderEpoch(),
                generation,
                ports.ids().getAsLong(),
                kind);
    }

    private CompletableFuture<Void> put(String key, Content content) {
        CompletableFuture<ObjectStore> allowed = new CompletableFuture<>();
        ports.lane().execute(() -> allow(content.sizeBytes(), allowed));
        return allowed.thenCompose(store -> store.put(key, content));
    }

    private void allow(long sizeBytes, CompletableFuture<ObjectStore> allowed) {
        PartitionView view = partition.view();
        if (ports.access().generation().isEmpty()
                || !view.leading()
                || view.leaderEpoch() != planned.view().leaderEpoch()) {
            allowed.completeExceptionally(
                    new Upload.Abandoned("This node may not write the partition's objects at the moment."));
            return;
        }
        long pauseMs = throttle.applyAsLong(sizeBytes);
        if (pauseMs == 0) allowed.complete(ports.stores().of(""));
        else ports.lane().after(Math.min(pauseMs, MAX_PAUSE_MS), () -> allow(sizeBytes, allowed));
    }
}
