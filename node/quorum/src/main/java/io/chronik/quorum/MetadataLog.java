package io.chronik.quorum;

import io.chronik.host.config.HostPort;
import io.chronik.metadata.Command;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.ApiMessage;

/// The metadata log as the rest of the node sees it. Thread-safe.
public interface MetadataLog {
    /// The leader of the metadata quorum in `epoch`.
    record Leader(int nodeId, int epoch) {
        public static final int NONE = -1;

        public boolean known() {
            return nodeId != NONE;
        }
    }

    /// The last known leader. If it is this node, everything committed in earlier epochs has been applied.
    Leader leader();

    /// This node's log, including the entries that are not committed.
    ///
    /// @param lastIndex at least the last entry that has counted towards a majority
    /// @param votes whether this node is one of `voters`, with this data directory
    record Position(long lastIndex, Set<Integer> voters, boolean votes) {}

    /// Never blocks.
    Position position();

    /// Lets another voter lead, if this node is the leader in `epoch`.
    void resign(int epoch);

    /// Appends `commands` if this node is the leader in `epoch`. Completes with the index of the last one when all
    /// are committed and applied here. If it fails with NOT_CONTROLLER, they may or may not be committed.
    CompletableFuture<Long> propose(int epoch, List<Command> commands);

    /// The index of the last entry in this node's image, or -1 before the first.
    long appliedIndex();

    /// Completes when this node's image has `index`.
    CompletableFuture<Void> applied(long index);

    /// Handles a peer's Raft request. The response has the same `version`.
    CompletionStage<ApiMessage> handle(String listener, short version, ApiMessage request);

    /// A hint that the process of `leader` has exited, because its port refuses connections.
    void onLeaderGone(Leader leader);

    /// The address of a voter's internal listener. Empty if the node is not a voter.
    Optional<HostPort> voterAddress(int nodeId);

    /// Whether the node votes, and does so with this data directory.
    default boolean isVoter(int nodeId, Uuid directoryId) {
        return voterAddress(nodeId).isPresent();
    }

    /// How long this node has been busy with one step of the log, as on a stalled disk. Meanwhile [#leader] and
    /// [#position] may be outdated. Never blocks.
    default long busyMs() {
        return 0;
    }
}
