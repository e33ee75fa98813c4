package io.chronik.partitions.fetch;

import io.chronik.replication.Partition;
import io.chronik.replication.PartitionView;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.jspecify.annotations.Nullable;

/// One partition of a [FetchSession]: what the client asks of it, what the client was last told, and the
/// subscription to its replica. Guarded by its session, except for [#run], [#runWhen] and [#muted].
final class SessionPartition implements Runnable {
    private static final long NOT_TOLD = -1;

    final SessionTopic topic;
    private final SessionChanges changes;
    FetchTarget target;
    /// Partitions are read in ascending order of this.
    long rank;
    /// The client has removed it from the session. It stays subscribed, because clients soon add it again.
    boolean forgotten = true;
    /// Whether it is among the partitions that the session examines.
    boolean pending;
    /// Changes are not reported, because one has been reported already or the partition is forgotten.
    volatile boolean muted;

    private volatile @Nullable CompletableFuture<?> awaited;

    private volatile @Nullable Partition replica;
    private long toldHighWatermark = NOT_TOLD;
    private long toldLastStableOffset;
    private long toldLogStartOffset;

    /// Set and taken by the fetches, outside the monitor.
    volatile @Nullable ReadAhead readAhead;

    private volatile @Nullable EmptyRange empty;

    SessionPartition(SessionTopic topic, FetchTarget target, SessionChanges changes) {
        this.topic = topic;
        this.target = target;
        this.changes = changes;
    }

    /// The replica has changed.
    @Override
    public void run() {
        if (!muted) changes.add(this);
    }

    /// Reports a change when `ready` completes. Every fetch during a download calls this, and only the first registers.
    @SuppressWarnings("ReferenceEquality") // A future is equal only to itself.
    void runWhen(CompletableFuture<?> ready) {
        if (ready == awaited && !ready.isDone()) return;
        awaited = ready;
        var _ = ready.whenComplete((_, _) -> run());
    }

    /// Null if the replica has to be looked up. An idle one may have been closed and replaced.
    @Nullable
    PartitionView view() {
        PartitionView view = replica == null ? null : replica.view();
        return view == null || view.role() == PartitionView.Role.IDLE ? null : view;
    }

    /// Whether compaction may have emptied batches from `offset` on. A topic can have been compacted before it was
    /// tiered. Any thread.
    boolean mayBeCompactedAt(long offset) {
        Partition read = replica;
        return read == null
                || read.repair().mayHaveGaps()
                || offset < read.view().log().startOffset();
    }

    /// A range [fromOffset, toOffset) in which the log has only empty batches in `leaderEpoch`.
    private record EmptyRange(int leaderEpoch, long fromOffset, long toOffset) {}

    void onEmpty(FetchTarget read, int leaderEpoch, long toOffset) {
        empty = new EmptyRange(leaderEpoch, read.fetchOffset(), toOffset);
    }

    /// Records were read, so the empty batches before them are looked at again if the consumer goes back.
    void onRead() {
        if (empty != null) empty = null;
    }

    /// Where the records for `read` begin. Empty batches are not read again after a wait for the disk or the store.
    long readOffset(FetchTarget read, int leaderEpoch, long limit) {
        EmptyRange known = empty;
        if (known == null || known.leaderEpoch != leaderEpoch || known.toOffset >= limit) return read.fetchOffset();
        return known.fromOffset == read.fetchOffset() ? known.toOffset : read.fetchOffset();
    }

    /// Returns a view of `found`, after which no change is missed.
    PartitionView subscribe(Partition found) {
        unsubscribe();
        replica = found;
        found.subscribe(this);
        return found.view();
    }

    void unsubscribe() {
        if (replica != null) replica.unsubscribe(this);
        replica = null;
        empty = null;
    }

    void remember() {
        forgotten = false;
        muted = false;
        toldHighWatermark = NOT_TOLD;
    }

    void forget() {
        forgotten = true;
        muted = true;
    }

    boolean wasTold(long highWatermark, long lastStableOffset, long logStartOffset) {
        return toldHighWatermark == highWatermark
                && toldLastStableOffset == lastStableOffset
                && toldLogStartOffset == logStartOffset;
    }

    /// Records `result` as sent. Returns whether it tells the client anything new.
    boolean tell(FetchedPartition result) {
        PartitionData data = result.data();
        boolean known = wasTold(data.highWatermark(), data.lastStableOffset(), data.logStartOffset());
        boolean urgent = result.urgent();
        toldHighWatermark = urgent ? NOT_TOLD : data.highWatermark();
        toldLastStableOffset = data.lastStableOffset();
        toldLogStartOffset = data.logStartOffset();
        return !known || urgent || result.sizeBytes() > 0;
    }

    /// What the client was last told, for a full response.
    FetchedPartition unchanged(FetchTerms.Client client) {
        PartitionData data =
                PartitionCheck.offsets(target, toldHighWatermark, toldLastStableOffset, toldLogStartOffset, client);
        return new FetchedPartition(this, target, data, null);
    }
}
