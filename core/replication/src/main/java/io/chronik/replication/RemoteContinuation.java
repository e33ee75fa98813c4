package io.chronik.replication;

import io.chronik.log.producer.ProducerSnapshot;
import io.chronik.log.read.LogView;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/// Makes a new leader's log continue the partition's copy in the object store. After a clean election it already does.
/// After a restore or an unclean election, the log can end before the copy does, or differ from it.
final class RemoteContinuation {
    private static final Logger LOG = LoggerFactory.getLogger(RemoteContinuation.class);

    private RemoteContinuation() {}

    /// Empties a log that lacks the end of the copy, so that no offset is given out twice. Its records go to the
    /// quarantine. Call it before the leader epoch begins.
    static void alignLog(ReplicaState replica) {
        RemotePart remote = replica.remote();
        if (!remote.isServed() || continues(replica.log.view(), remote, replica.assignment())) return;
        LOG.atLevel(remote.cut() ? Level.DEBUG : Level.WARN)
                .addKeyValue("partition", replica.id)
                .addKeyValue("endOffset", replica.log.view().endOffset())
                .addKeyValue("remoteEndOffset", remote.endOffset())
                .log("the new leader lacks records that are in the object store; its log continues after them");
        replica.restartAfterCopy();
        replica.log.tiering().adoptProducers(new ProducerSnapshot(remote.endOffset(), List.of()));
    }

    private static boolean continues(LogView log, RemotePart remote, Assignment assignment) {
        if (log.endOffset() < remote.endOffset()) return false;
        if (remote.lastEpoch() < 0 || log.startOffset() >= remote.endOffset()) return true;
        return !mayHaveOtherHistory(remote, assignment)
                || log.epochAt(remote.endOffset() - 1).orElse(-1) == remote.lastEpoch();
    }

    /// If not, the leader has all committed records, and a leader epoch that differs from the copy's is merely wrong.
    private static boolean mayHaveOtherHistory(RemotePart remote, Assignment assignment) {
        return remote.cut() || assignment.uncleanEpoch() > remote.lastEpoch();
    }

    /// Aborts the copy's open transactions whose markers were lost. The log may not know them, so `read_committed`
    /// consumers would otherwise take them for committed. Call it after the leader epoch has begun.
    static void abortCutTransactions(ReplicaState replica) {
        RemotePart remote = replica.remote();
        Assignment assignment = replica.assignment();
        boolean mayLackMarkers = mayHaveOtherHistory(remote, assignment);
        // A log that starts above the copy's end may have deleted the markers.
        boolean hasRest = replica.log.view().startOffset() <= remote.endOffset();
        if (!remote.isServed() || remote.open().isEmpty() || !mayLackMarkers || !hasRest) return;
        replica.log
                .tiering()
                .abortCutTransactions(
                        remote.open(), remote.endOffset(), assignment.leaderEpoch(), replica.wallClock.nowMs());
    }
}
