package io.chronik.tiers.copy;

import io.chronik.base.Backoff;
import io.chronik.metadata.tier.RemoteLog;
import io.chronik.partitions.RemoteParts;
import io.chronik.replication.PartitionView;
import io.chronik.replication.ReadOnlyReplica;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// How far the copy of a [LedPartition] is behind, and why. Owned by the copier's lane, except for [#status()]. The
/// times and their -1 are those of [UploadStatus].
final class CopyHealth {
    private final Copier.Ports ports;
    private final ReadOnlyReplica partition;
    private final int leaderEpoch;
    private final UploadBacklog backlog = new UploadBacklog();
    private long pendingBytes;
    private long dueSinceMs = -1;
    private @Nullable String failure;
    private long backoffMs;
    private volatile @Nullable UploadStatus status;
    private volatile long completeMs = -1;

    CopyHealth(Copier.Ports ports, ReadOnlyReplica partition, int leaderEpoch) {
        this.ports = ports;
        this.partition = partition;
        this.leaderEpoch = leaderEpoch;
    }

    /// Empty until the first plan. Any thread.
    Optional<UploadStatus> status() {
        long complete = completeMs; // Read first, so that the end offset is no older.
        return Optional.ofNullable(status).map(published -> published.withCompleteMs(complete));
    }

    long completeMs() {
        return completeMs;
    }

    long pendingMs(long nowMs) {
        return backlog.pendingMs(nowMs);
    }

    boolean isUploadDue() {
        return dueSinceMs >= 0;
    }

    boolean isFailing() {
        return failure != null;
    }

    void onSeen(PartitionView view, RemoteLog log, long copiedEnd, long nowMs, long wallMs) {
        backlog.onSeen(view.lastStableOffset(), view.highWatermark(), copiedEnd, nowMs, wallMs);
        UploadStatus published = status;
        if (published != null && published.endOffset() != log.endOffset()) publish(log);
        completeMs = backlog.completeMs();
    }

    void onPending(long sizeBytes) {
        pendingBytes = sizeBytes;
    }

    void onUploadDue(long wallMs) {
        if (!isUploadDue()) dueSinceMs = wallMs;
    }

    /// The upload that was due is committed, or no longer needed.
    void onUploadDone() {
        dueSinceMs = -1;
        onSuccess();
    }

    void onSuccess() {
        failure = null;
        backoffMs = 0;
    }

    void onFailure(String why) {
        failure = why;
        publish(RemoteParts.logOf(partition.view()));
    }

    /// Returns the monotonic time of the next attempt.
    long backOff(CopySettings settings) {
        backoffMs = new Backoff(settings.minBackoffMs(), settings.maxBackoffMs()).after(backoffMs);
        return ports.lane().nowMs() + backoffMs;
    }

    void publish(RemoteLog log) {
        long pendingMs = pendingBytes == 0 ? -1 : pendingMs(ports.lane().nowMs());
        status = new UploadStatus(
                partition.id(),
                leaderEpoch,
                log.mode(),
                log.endOffset(),
                -1,
                pendingBytes,
                pendingMs < 0 ? -1 : ports.clock().nowMs() - pendingMs,
                dueSinceMs,
                Optional.ofNullable(failure));
    }
}
