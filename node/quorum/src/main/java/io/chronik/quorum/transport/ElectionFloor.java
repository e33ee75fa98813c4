package io.chronik.quorum.transport;

import java.util.Optional;
import org.apache.kafka.common.message.VoteRequestData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.server.common.OffsetAndEpoch;
import org.jspecify.annotations.Nullable;

/// Keeps a starting node from electing a log that lacks what another node knows to be committed. Such a log can win
/// only with the vote of a disk that was rolled back, so this never stops a sound election. Thread-safe.
///
/// It ends when the node has seen a commit. From then on a node with another history must not stop this one.
public final class ElectionFloor {
    private record Floor(int nodeId, OffsetAndEpoch end) {}

    private @Nullable Floor floor;
    private boolean ended;
    private boolean hasRejected;

    /// Node `nodeId` knows that every leader's log ends at `end` or later.
    public synchronized void raise(int nodeId, OffsetAndEpoch end) {
        if (!ended && (floor == null || floor.end.compareTo(end) < 0)) floor = new Floor(nodeId, end);
    }

    public synchronized void end() {
        ended = true;
        floor = null;
    }

    /// Whether a request may be sent or handled.
    public boolean admits(ApiMessage request) {
        return !(request instanceof VoteRequestData vote)
                || vote.topics().stream()
                        .flatMap(topic -> topic.partitions().stream())
                        .allMatch(log -> admitsLog(new OffsetAndEpoch(log.lastOffset(), log.lastOffsetEpoch())));
    }

    private synchronized boolean admitsLog(OffsetAndEpoch end) {
        boolean isComplete = floor == null || floor.end.compareTo(end) <= 0;
        hasRejected |= !isComplete;
        return isComplete;
    }

    /// A text for the operator, if this has kept a candidate from being elected.
    public synchronized Optional<String> obstacle() {
        if (floor == null || !hasRejected) return Optional.empty();
        return Optional.of("Only a voter with the metadata that node " + floor.nodeId + " has committed (offset "
                + floor.end.offset() + ") can be elected. If all that had it were restored from older snapshots, see"
                + " docs/operations/replace.md.");
    }
}
