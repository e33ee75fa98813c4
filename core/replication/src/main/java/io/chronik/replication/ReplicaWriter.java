package io.chronik.replication;

import io.chronik.log.batch.EndMarker;
import io.chronik.replication.append.AppendOutcome;
import io.chronik.replication.append.AppendReply;
import io.chronik.replication.append.CoordinatorAppendResult;
import java.util.List;
import org.apache.kafka.common.record.internal.MemoryRecords;

/// The appends that a node makes for itself: the records of its coordinators and services, and transaction markers.
public final class ReplicaWriter extends ReplicaPart {
    ReplicaWriter(ReplicaState replica) {
        super(replica);
    }

    /// Appends a coordinator's batches and immediately returns the new log end offset. The caller learns from the
    /// high watermark when they are committed.
    ///
    /// The append fails unless the coordinator's `leaderEpoch` is current. When a node regains leadership, its old
    /// coordinator can still be running for a moment, and does not know what the leaders in between have written.
    public CoordinatorAppendResult appendAsCoordinator(MemoryRecords records, int leaderEpoch) {
        Leading leading = replica.leadingIn(leaderEpoch);
        return leading != null ? leading.appendAsCoordinator(records) : new CoordinatorAppendResult.NotLeader();
    }

    /// Like [#appendAsCoordinator], for a transaction marker. `transactionVersion` is the transaction
    /// coordinator's.
    public CoordinatorAppendResult appendMarkerAsCoordinator(
            EndMarker marker, int transactionVersion, int leaderEpoch) {
        Leading leading = replica.leadingIn(leaderEpoch);
        return leading != null
                ? leading.appendMarkerAsCoordinator(marker, transactionVersion)
                : new CoordinatorAppendResult.NotLeader();
    }

    /// Appends a transaction marker, and calls `reply` when it is committed.
    public void appendMarker(EndMarker marker, int transactionVersion, int timeoutMs, AppendReply reply) {
        if (replica.role() instanceof Leading leading) {
            leading.appendMarker(marker, transactionVersion, timeoutMs, reply);
        } else reply.on(new AppendOutcome.NotLeader());
    }

    /// Appends the marker of a transaction that ended while the topic was deleted. It does not wait for
    /// `min.insync.replicas`, or the producer's next transaction could get in first and merge with the open one.
    public void appendMissedMarker(EndMarker marker, int transactionVersion, AppendReply reply) {
        if (replica.role() instanceof Leading leading) leading.appendMissedMarker(marker, transactionVersion, reply);
        else reply.on(new AppendOutcome.NotLeader());
    }

    /// Like [#appendAsCoordinator], but calls `reply` when the batches are committed.
    public void append(MemoryRecords records, int leaderEpoch, int timeoutMs, AppendReply reply) {
        Leading leading = replica.leadingIn(leaderEpoch);
        if (leading != null) leading.appendOwn(records, timeoutMs, reply);
        else reply.on(new AppendOutcome.NotLeader());
    }

    /// The replicas from which the controller can cleanly elect the next leader: the ISR, and those that have been
    /// proposed for it. Empty unless this replica leads in `leaderEpoch`.
    public List<Integer> maximalIsr(int leaderEpoch) {
        Leading leading = replica.leadingIn(leaderEpoch);
        return leading != null ? leading.maximalIsr() : List.of();
    }
}
