package io.chronik.partitions.replica;

import io.chronik.log.checkpoint.LogHistory;
import io.chronik.log.checkpoint.LogStart;
import io.chronik.log.read.LogSlice;
import io.chronik.log.read.ReadResult;
import io.chronik.partitions.fetch.VerifiedRange;
import io.chronik.replication.FollowerCheck;
import io.chronik.replication.PartitionView;
import io.chronik.replication.fetch.FetchPoint;
import io.chronik.replication.fetch.FollowerPosition;
import java.util.Optional;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchResponseData.EpochEndOffset;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.FetchResponse;
import org.jspecify.annotations.Nullable;

/// One partition's fetch in a follower's session, on the leader. Compared by identity.
final class PartitionFetch {
    final WatchedPartition watched;
    final FollowerPosition position;
    private final int maxBytes;

    /// The high watermark that the follower already knows.
    private final long highWatermark;

    /// The response if the partition has rejected the fetch. Set before the fetch is added to the session's inbox.
    @Nullable
    PartitionData rejection;

    /// Whether the fetch is due, and waits in [ReadyFetches]. Owned by the session's lane.
    boolean queued;

    /// Whether it has waited since the last refresh of [IdleFetches]. Owned by the same lane.
    boolean refreshed;

    /// Whether [ColdFetches] has read its records from the disk.
    volatile boolean loaded;

    /// The records that [ColdFetches] has read. Set before `loaded`.
    @Nullable
    VerifiedRange verified;

    PartitionFetch(WatchedPartition watched, int replica, long nodeEpoch, FetchPartition requested, int maxBytes) {
        this.watched = watched;
        this.position = new FollowerPosition(
                replica,
                nodeEpoch,
                requested.currentLeaderEpoch(),
                requested.fetchOffset(),
                requested.lastFetchedEpoch(),
                requested.logStartOffset(),
                CompactionFields.settledOffsetIn(requested));
        this.maxBytes = maxBytes;
        this.highWatermark = requested.highWatermark();
    }

    int maxBytes() {
        return maxBytes;
    }

    /// False once the fetch has been completed or replaced. Any thread.
    boolean isCurrent() {
        return watched.current == this;
    }

    /// Whether the fetch should be completed now, because there are new records or the leadership has changed.
    boolean isDue(PartitionView view) {
        return !view.leading()
                || view.leaderEpoch() != position.leaderEpoch()
                || view.log().endOffset() > position.fetchOffset();
    }

    /// Whether there are records for the fetch, and reading them may have to wait for the disk.
    boolean isCold(PartitionView view) {
        long offset = position.fetchOffset();
        return !loaded
                && view.leading()
                && view.log().endOffset() > offset
                && !view.log().isInMemory(offset);
    }

    /// Reads its records, unless [ColdFetches] has just verified them.
    ReadResult read(PartitionView view, int leftBytes, boolean atLeastOne, long nowMs) {
        long offset = position.fetchOffset();
        int bytes = Math.min(leftBytes, maxBytes);
        VerifiedRange range = verified;
        LogSlice slice = range != null && range.isValid(view, offset, nowMs) ? range.slice(bytes, atLeastOne) : null;
        return slice != null ? slice : view.log().tryRead(offset, view.log().endOffset(), bytes, atLeastOne);
    }

    /// Whether the high watermark or the log start offset has advanced beyond what the follower knows.
    boolean hasNews(PartitionView view) {
        return view.highWatermark() > highWatermark || view.log().startOffset() > position.logStartOffset();
    }

    /// Whether reporting the position again would only renew the time at which the follower was caught up.
    boolean mayIdle(PartitionView view) {
        return !isDue(view)
                && !hasNews(view)
                && !view.assignment().hasElr()
                && view.assignment().isr().contains(position.replica());
    }

    /// The response for a fetch that failed validation. Empty if records should be read from the log.
    Optional<PartitionData> errorResponse(FollowerCheck check) {
        return switch (check) {
            case FollowerCheck.Serve _ -> Optional.empty();
            case FollowerCheck.Diverged(var end, var view) ->
                Optional.of(from(view)
                        .setDivergingEpoch(
                                new EpochEndOffset().setEpoch(end.epoch()).setEndOffset(end.endOffset())));
            case FollowerCheck.OutOfRange(LogStart start, long endOffset, LogHistory history) -> {
                PartitionView view = watched.partition().view();
                PartitionData response =
                        LogStartField.addRetainedBytes(LogStartField.add(outOfRange(endOffset), start), view);
                yield Optional.of(
                        HistoryFields.add(response, history, view.log().stateFormat()));
            }
            case FollowerCheck.Rejected(Errors error) -> Optional.of(failed(error));
        };
    }

    /// A response without records. Call it after they were read.
    PartitionData from(PartitionView view) {
        PartitionData response = LogStartField.add(new PartitionData(), view.localStart());

        if (position.settledOffset() != FetchPoint.NO_REPORT)
            CompactionFields.add(response, watched.partition().compaction().limitForFollowers());
        LogStartField.addRetainedBytes(response, view);
        CompactionFields.addCompactedBytes(response, view.compactedBytesFor(position.fetchOffset()));
        return HistoryFields.add(
                        response,
                        view.historyAfterRead(position.fetchOffset()),
                        view.log().stateFormat())
                .setPartitionIndex(watched.key().partition())
                .setHighWatermark(view.highWatermark())
                .setLastStableOffset(view.lastStableOffset())
                .setRecords(MemoryRecords.EMPTY);
    }

    /// Between nodes, the last stable offset of this error carries the leader's log end offset.
    private PartitionData outOfRange(long endOffset) {
        return failed(Errors.OFFSET_OUT_OF_RANGE).setLastStableOffset(endOffset);
    }

    PartitionData failed(Errors error) {
        return FetchResponse.partitionResponse(watched.key().partition(), error).setRecords(MemoryRecords.EMPTY);
    }
}
