package io.chronik.tiers.owner;

import io.chronik.base.Lane;
import io.chronik.objectstore.ObjectStore;
import io.chronik.server.feature.ServingContext;
import io.chronik.tiers.store.TierPart;
import java.util.OptionalLong;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/// Writes the [Heartbeat] while this node is the controller of the cluster that owns the store. A store without a
/// backup cannot be restored from, and gets none. The state belongs to the lane.
public final class HeartbeatWriter implements TierPart {
    private static final long TICK_MS = 250;
    private static final long RETRY_MS = 10_000;

    private final Lane lane;
    private final ObjectStore store;
    private final Supplier<OptionalLong> generation;
    private final Settings settings;

    private long writtenGeneration = -1;
    private long dueMs;
    private volatile boolean closed;

    public record Settings(boolean backsUp, IntSupplier recoveries, long intervalMs, long retentionMs) {}

    /// `generation` is empty unless this node is the controller, and may write.
    public HeartbeatWriter(Lane lane, ObjectStore store, Supplier<OptionalLong> generation, Settings settings) {
        this.lane = lane;
        this.store = store;
        this.generation = generation;
        this.settings = settings;
    }

    @Override
    public void onServing(ServingContext serving) {
        lane.execute(settings.backsUp ? this::tick : this::startIfRestorable);
    }

    @Override
    public void close() {
        closed = true;
    }

    /// The points of a backup that was switched off stay.
    private void startIfRestorable() {
        if (closed) return;
        var _ = store.list(OwnerWatch.BACKUPS, "")
                .whenComplete((listing, failure) -> lane.execute(() -> {
                    if (failure != null) lane.after(RETRY_MS, this::startIfRestorable);
                    else if (!listing.entries().isEmpty()) tick();
                }));
    }

    private void tick() {
        if (closed) return;
        lane.after(TICK_MS, this::tick);
        OptionalLong current = generation.get();
        if (current.isEmpty() || (current.getAsLong() == writtenGeneration && lane.nowMs() < dueMs)) return;
        writtenGeneration = current.getAsLong();
        Heartbeat next = new Heartbeat(
                writtenGeneration,
                settings.recoveries.getAsInt(),
                settings.intervalMs,
                settings.retentionMs,
                lane.nowMs());
        dueMs = lane.nowMs() + next.periodMs();
        // A slow request must not delay the next. Uploads and points report a store that fails.
        var _ = next.write(store);
    }
}
