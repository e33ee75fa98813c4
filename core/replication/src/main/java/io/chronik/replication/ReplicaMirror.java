package io.chronik.replication;

import io.chronik.replication.append.MirrorResult;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/// The changes that a cluster link makes to a replica of its mirror (`docs/design/links.md`). Each takes effect only
/// while the replica leads in the given epoch, and has not been promoted.
public final class ReplicaMirror extends ReplicaPart {
    ReplicaMirror(ReplicaState replica) {
        super(replica);
    }

    /// Whether this replica leads in `leaderEpoch`, and takes batches from a link's source.
    public boolean mirrorsIn(int leaderEpoch) {
        return mirrorIn(leaderEpoch) != null;
    }

    /// Appends batches from a link's source; see [LogMirror#append]. A partition takes either these or
    /// its clients' batches, as its assignment says, so the two never interleave.
    public MirrorResult append(ByteBuffer batches, long endOffset, int leaderEpoch) {
        MirrorLeading mirror = mirrorIn(leaderEpoch);
        return mirror != null ? mirror.append(batches, endOffset) : new MirrorResult.NotMirroring();
    }

    /// See [LogMirror#abortInGap].
    public MirrorResult abortInGap(long producerId, int leaderEpoch) {
        MirrorLeading mirror = mirrorIn(leaderEpoch);
        return mirror != null ? mirror.abortInGap(producerId) : new MirrorResult.NotMirroring();
    }

    /// The source's log starts at `startOffset`. The mirror's follows as soon as its high watermark allows.
    public void onSourceStart(long startOffset, int leaderEpoch) {
        MirrorLeading mirror = mirrorIn(leaderEpoch);
        if (mirror != null) mirror.onSourceStart(startOffset);
    }

    private @Nullable MirrorLeading mirrorIn(int leaderEpoch) {
        Leading leading = replica.leadingIn(leaderEpoch);
        return leading != null && replica.assignment().isMirror() ? leading.mirror() : null;
    }
}
