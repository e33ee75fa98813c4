package io.chronik.log.sync;

import io.chronik.log.config.SyncRoute;

/// Group commit: makes the appends of all partitions in a data directory durable. It takes every client that has
/// requested a sync, syncs them together, and notifies each one. The next group forms while the current one is
/// being synced, so the disk's latency sizes it. A failed fsync is fatal; see [Listener#onSyncFailed].
public interface DiskSyncer extends AutoCloseable {
    /// Requests that everything `client`'s log has written so far becomes durable. Any thread; never blocks. A
    /// repeated request before the next group commit starts has no effect.
    void requestSync(Client client);

    /// From now on, frequent small group commits may be delayed and combined while the CPUs are short.
    default void allowSpacing() {}

    /// Completes the requested syncs and stops the threads. Idempotent.
    @Override
    void close();

    /// A partition replica, as the syncer sees it.
    interface Client {
        /// Called on a syncer thread when the group commit starts.
        SyncTask syncTask();

        /// Called on a syncer thread when the task is durable. Should post an event to the partition's lane.
        void onSynced(SyncTask task);
    }

    /// Receives the outcome of group commits.
    interface Listener {
        /// An fsync failed. Nothing in its group commit is or will be acknowledged, and the process must stop.
        void onSyncFailed(Throwable cause);

        /// The disk has not taken an append. Called on the partition's lane.
        default void onAppendFailed() {}

        default void onGroupCommitBegun(long nowNs) {}

        /// For metrics: the route of a group commit that has bytes.
        default void onRouted(SyncRoute route) {}

        /// For metrics: how many partitions and bytes a group commit had, and how long it took.
        default void onGroupCommit(int clients, long bytes, long durationNs) {}
    }
}
