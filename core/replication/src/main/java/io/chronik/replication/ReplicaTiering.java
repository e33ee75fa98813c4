package io.chronik.replication;

import io.chronik.log.disk.LogFailure;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A replica's side of tiered storage (`docs/design/tiered-storage.md`): it learns of the copy in the object store,
/// and gives up local records that the copy has.
public final class ReplicaTiering extends ReplicaPart {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaTiering.class);

    private volatile @Nullable Proposal proposal;

    private record Proposal(int leaderEpoch, long remoteVersion) {}

    ReplicaTiering(ReplicaState replica) {
        super(replica);
    }

    /// Applies the state of the partition's copy in the object store, unless it is older than the current one. Call it
    /// before [Partition#assign] with the assignment from the same image.
    public void assign(RemotePart next) {
        if (replica.isClosed() || next.version() <= replica.remote().version()) return;
        try {
            if (!next.isServed()) replica.adoptStartOf(next);
        } catch (LogFailure failure) {
            LOG.atWarn()
                    .addKeyValue("partition", replica.id)
                    .setCause(failure)
                    .log("could not store the log start offset; deleted records may be readable again");
        }
        replica.setRemote(next);
        replica.publish();
    }

    /// The leader is about to commit its log start offset as that of a tiered copy. The commit can arrive
    /// at any later time, even after tiering was switched off and on again, and would then bring deleted records
    /// back. So the start offset stays until the copy or the leader has changed. Returns false if records from
    /// `startOffset` on may be deleted already. Any thread.
    public boolean propose(int leaderEpoch, long remoteVersion, long startOffset) {
        proposal = new Proposal(leaderEpoch, remoteVersion);
        // Read afterwards: a deletion needs tiering to be off, so this view shows it, or it sees the proposal.
        PartitionView now = view();
        return now.tiered() && now.log().startOffset() <= startOffset;
    }

    /// Whether tiering is off while such a commit can still arrive. Any thread.
    public boolean isInDoubt() {
        PartitionView now = view();
        Proposal proposed = proposal;
        return proposed != null
                && !now.tiered()
                && proposed.leaderEpoch == now.leaderEpoch()
                && proposed.remoteVersion == now.remote().version();
    }

    /// Whether this replica leads, and all others are in sync and have stored `offset` as their log start offset.
    public boolean allReplicasStartAt(long offset) {
        return replica.role() instanceof Leading leading && leading.allFollowersStartAt(offset);
    }

    /// Deletes the local segments below `endOffset` that are in the object store, and returns the bytes freed.
    public long dropUploaded(long endOffset) {
        RemotePart remote = replica.remote();
        if (replica.isClosed() || !remote.isServed() || replica.awaitsHistoryCheck()) return 0;
        replica.deleteBelow(Math.min(Math.min(endOffset, remote.endOffset()), replica.deletableEndOffset()));
        return replica.partition
                .retention()
                .deleteOldSegments(replica.log.view().startOffset());
    }

    /// See [PartitionLog#roll].
    public void roll() {
        if (replica.isClosed()) return;
        replica.log.roll();
        replica.publish();
    }
}
