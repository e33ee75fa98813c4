package io.chronik.server.replica;

import io.chronik.replication.FollowerCheck;
import io.chronik.replication.HighWatermarkListener;
import io.chronik.replication.LogEndListener;
import io.chronik.replication.Partition;
import io.chronik.replication.PartitionView;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/// Connects one partition to a follower's session: it listens to the partition and tells the session when the
/// pending fetch is ready. Used on the partition's lane, except where noted.
final class WatchedPartition implements HighWatermarkListener, LogEndListener {
    private final ReplicaKey key;
    private final Partition partition;
    private final BiConsumer<PartitionFetch, PartitionView> session;

    /// The fetch that the partition has validated. It is set on this lane, and cleared by the session when the
    /// fetch is completed. No change in between is missed, because the next fetch starts from the current view.
    private volatile @Nullable PartitionFetch open;

    private @Nullable PartitionFetch notifiedDue;
    private @Nullable PartitionFetch notifiedNews;
    private boolean listening;

    /// The fetch that the session is waiting on. Owned by the session's lane.
    @Nullable
    PartitionFetch current;

    /// `session` is called on this lane when the open fetch has records or new offsets.
    WatchedPartition(ReplicaKey key, Partition partition, BiConsumer<PartitionFetch, PartitionView> session) {
        this.key = key;
        this.partition = partition;
        this.session = session;
    }

    /// Any thread.
    ReplicaKey key() {
        return key;
    }

    /// Any thread.
    Partition partition() {
        return partition;
    }

    FollowerCheck check(PartitionFetch fetch) {
        FollowerCheck check = partition.onFollowerFetch(fetch.position);
        if (!listening) {
            listening = true;
            partition.addListener(this);
            partition.addEndListener(this);
        }
        open = check instanceof FollowerCheck.Serve ? fetch : null;
        return check;
    }

    /// Reports the follower's unchanged position again, so that it stays caught up.
    void refresh() {
        PartitionFetch fetch = open;
        if (fetch != null) partition.onFollowerFetch(fetch.position);
    }

    /// Any thread.
    void onCompleted() {
        open = null;
    }

    void stop() {
        open = null;
        partition.removeListener(this);
        partition.removeEndListener(this);
        listening = false;
    }

    @Override
    public void onChange(PartitionView view) {
        onLogEnd(view);
    }

    /// Notifies the session at most once per fetch for records, and once for new offsets.
    @Override
    public void onLogEnd(PartitionView view) {
        PartitionFetch fetch = open;
        if (fetch == null || fetch == notifiedDue) return;
        if (fetch.isDue(view)) {
            notifiedDue = fetch;
            session.accept(fetch, view);
        } else if (fetch != notifiedNews && fetch.hasNews(view)) {
            notifiedNews = fetch;
            session.accept(fetch, view);
        }
    }
}
