package io.chronik.tiers.read;

import io.chronik.base.Lane;
import io.chronik.log.read.NotLoaded;
import io.chronik.log.segment.LogDamaged;
import io.chronik.metadata.tier.RemoteLog;
import io.chronik.tiers.format.Manifest;
import io.chronik.tiers.store.Manifests;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.apache.kafka.common.TopicIdPartition;
import org.jspecify.annotations.Nullable;

/// Gives readers the manifests of their partitions, with one load at a time for each. Thread-safe.
///
/// A follower can learn of new manifests faster than it can load them. A served copy only grows at its end, so the
/// manifest that was loaded last answers for the offsets that it has, for a short time.
final class ManifestLoads {
    private final Manifests manifests;
    private final ReadSettings settings;
    private final Lane timers;
    private final Executor starter;
    private final ReadProblems problems;

    /// The loads that are in flight, or failed and not yet to be repeated.
    private final Map<TopicIdPartition, Load> loads = new HashMap<>();

    private final Map<TopicIdPartition, Listed> recent = new HashMap<>();

    /// `manifest` has every segment below `endOffset`.
    record Listed(Manifest manifest, long endOffset) {}

    private static final class Load {
        final RemoteLog log;
        final CompletableFuture<Void> ready = new CompletableFuture<>();

        @Nullable
        String damage;

        Load(RemoteLog log) {
            this.log = log;
        }
    }

    ManifestLoads(Manifests manifests, ReadSettings settings, Lane timers, Executor starter, ReadProblems problems) {
        this.manifests = manifests;
        this.settings = settings;
        this.timers = timers;
        this.starter = starter;
        this.problems = problems;
    }

    /// A manifest that reaches `endOffset`, or the end of `log`. Throws [NotLoaded] or [LogDamaged].
    Listed reaching(TopicIdPartition id, RemoteLog log, long endOffset) {
        Optional<Manifest> cached = manifests.cached(id.topicId(), id.partition(), log);
        if (cached.isPresent()) return new Listed(cached.get(), log.endOffset());
        Load added = new Load(log);
        Load load;
        Listed earlier;
        String damage;
        synchronized (this) {
            load = loads.computeIfAbsent(id, _ -> added);
            earlier = recent.get(id);
            damage = load.damage;
        }
        if (load.equals(added)) starter.execute(() -> start(id, added));
        if (earlier != null && earlier.endOffset >= Math.min(endOffset, log.endOffset())) return earlier;
        if (damage == null) throw new NotLoaded(load.ready);
        if (load.log.manifest().equals(log.manifest())) throw new LogDamaged(damage);
        synchronized (this) {
            loads.remove(id, load);
        }
        return reaching(id, log, endOffset);
    }

    private void start(TopicIdPartition id, Load load) {
        String key = load.log.manifest().orElseThrow().key();
        var _ = manifests.load(id.topicId(), id.partition(), load.log).whenComplete((manifest, failure) -> {
            if (failure == null) {
                problems.onRead(key, -1);
                onLoaded(id, load, new Listed(manifest, load.log.endOffset()));
            } else {
                boolean isDamage = problems.isConfirmedDamage(key, -1, failure);
                problems.onFailed(id, key, -1, load.log.endOffset(), failure);
                var _ = timers.after(settings.retryMs(), () -> end(id, load));
                if (isDamage) onDamaged(load, failure);
            }
        });
    }

    private void onLoaded(TopicIdPartition id, Load load, Listed listed) {
        synchronized (this) {
            recent.put(id, listed);
        }
        var _ = timers.after(settings.protectMs(), () -> forget(id, listed));
        end(id, load);
    }

    @SuppressWarnings("ReferenceEquality") // A manifest can have a million segments.
    private synchronized void forget(TopicIdPartition id, Listed listed) {
        if (recent.get(id) == listed) recent.remove(id);
    }

    private void onDamaged(Load load, Throwable failure) {
        synchronized (this) {
            load.damage = ReadProblems.messageOf(failure);
        }
        load.ready.complete(null);
    }

    private void end(TopicIdPartition id, Load load) {
        synchronized (this) {
            loads.remove(id, load);
        }
        load.ready.complete(null);
    }
}
