package io.chronik.partitions.replica;

import io.chronik.replication.FollowerCheck;
import io.chronik.replication.HighWatermarkListener;
import io.chronik.replication.LogEndListener;
import io.chronik.replication.Partition;
import io.chronik.replication.PartitionView;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/// Connects one partition to a follower's session: it listens to the partition and tells the session when the
/// pending fetch is ready. Used on the partition's lane, except where noted.
final class WatchedPartition implements HighWatermarkListener, LogEndListener {
    private final ReplicaKey key;
    private final Partition partition;
    private final Inbox<PartitionFetch> session;
    private final IdleFetches idle;

    /// The fetch that the session is waiting on. Written on the session's lane.
    @Nullable
    volatile PartitionFetch current;

    /// The last fetch that was valid. No change is missed between two fetches, because each starts from the current
    /// view.
    private @Nullable PartitionFetch validated;

    /// Set while the fetch is idle; see [Partition#onFollowerIdle].
    private @Nullable LongConsumer endIdle;

    private boolean reportedDue;
    private boolean reportedNews;
    private boolean listening;

    /// A fetch is added to `session` when it is rejected, or has records or new offsets.
    WatchedPartition(ReplicaKey key, Partition partition, Inbox<PartitionFetch> session, IdleFetches idle) {
        this.idle = idle;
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
        wake();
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

    /// Reports it for the last time, unless something has changed since the session looked.
    void idle() {
        PartitionFetch fetch = validated;
        if (endIdle != null) return;
        boolean isValid = fetch != null
                && fetch.isCurrent()
                && partition.onFollowerFetch(fetch.position) instanceof FollowerCheck.Serve;
        if (fetch != null && isValid && fetch.mayIdle(partition.view()))
            endIdle = partition.onFollowerIdle(fetch.position.replica());
        else idle.onWoken(this);
    }

    void wake() {
        LongConsumer end = endIdle;
        endIdle = null;
        if (end != null) end.accept(idle.onWoken(this));
    }

    void stop() {
        wake();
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
        if (endIdle != null && fetch != null && !fetch.mayIdle(view)) wake();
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
