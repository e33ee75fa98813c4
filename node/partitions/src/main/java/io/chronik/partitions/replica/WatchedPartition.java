package io.chronik.partitions.replica;

import io.chronik.replication.FollowerCheck;
import io.chronik.replication.HighWatermarkListener;
import io.chronik.replication.LogEndListener;
import io.chronik.replication.Partition;
import io.chronik.replication.PartitionView;
import org.jspecify.annotations.Nullable;

/// Connects one partition to a follower's session: it listens to the partition and tells the session when the
/// pending fetch is ready. Used on the partition's lane, except where noted.
final class WatchedPartition implements HighWatermarkListener, LogEndListener {
    private final ReplicaKey key;
    private final Partition partition;
    private final Inbox<PartitionFetch> session;

    /// The fetch that the session is waiting on. Written on the session's lane.
    @Nullable
    volatile PartitionFetch current;

    /// The last fetch that was valid. No change is missed between two fetches, because each starts from the current
    /// view.
    private @Nullable PartitionFetch validated;

    private boolean reportedDue;
    private boolean reportedNews;
    private boolean listening;

    /// A fetch is added to `session` when it is rejected, or has records or new offsets.
    WatchedPartition(ReplicaKey key, Partition partition, Inbox<PartitionFetch> session) {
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

    /// Validates the fetch, and records the follower's position.
    void check(PartitionFetch fetch) {
        validated = null;
        FollowerCheck check = partition.onFollowerFetch(fetch.position);
        if (!listening) {
            listening = true;
            partition.addListener(this);
            partition.addEndListener(this);
        }
        if (check instanceof FollowerCheck.Serve(PartitionView view)) {
            validated = fetch;
            reportedDue = false;
            reportedNews = false;
            onLogEnd(view);
        } else {
            fetch.rejection = fetch.errorResponse(check).orElseThrow();
            session.add(fetch);
        }
    }

    /// Reports the follower's unchanged position again, so that it stays caught up.
    void refresh() {
        PartitionFetch fetch = validated;
        if (fetch != null && fetch.isCurrent()) partition.onFollowerFetch(fetch.position);
    }

    void stop() {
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
        PartitionFetch fetch = validated;
        if (fetch == null || reportedDue || !fetch.isCurrent()) return;
        if (fetch.isDue(view)) {
            reportedDue = true;
            session.add(fetch);
        } else if (!reportedNews && fetch.hasNews(view)) {
            reportedNews = true;
            session.add(fetch);
        }
    }
}
