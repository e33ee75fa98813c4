package io.chronik.quorum.startup;

import io.chronik.quorum.membership.HistoryCheck.Verdict;
import java.util.Optional;
import java.util.function.Supplier;

/// Decides how a starting node enters the metadata quorum, from what its disk has and what the other nodes say. It
/// changes nothing. `docs/design/membership.md` has a table of the checks that supply the facts.
public final class StartPolicy {
    private StartPolicy() {}

    /// @param loss what the node's own files show to be missing from its metadata log or vote
    /// @param knowsPeers whether the configuration or the data directory names another node
    public record Stored(Optional<String> loss, boolean knowsPeers) {}

    /// @param isExcluded whether the cluster was recovered without this node, or separately from it
    /// @param forgottenOffsets how far the controller has seen this directory's log beyond its present end
    /// @param history whether the controller has this node's committed metadata; asked last, because it may wait
    public record Peers(boolean isExcluded, long forgottenOffsets, Supplier<Verdict> history) {}

    public sealed interface Decision {
        /// Joins the quorum with the stored metadata and vote.
        record Resume() implements Decision {}

        /// Fetches the metadata from a controller before it votes again.
        record Refetch(String loss) implements Decision {}

        /// Sets the metadata aside and joins with a new directory id, because the disk was rolled back.
        record Reset(long forgottenOffsets) implements Decision {}

        /// Waits with its files untouched, because following the controller would delete topics.
        record StayOut() implements Decision {}

        /// Does not start, because it is not part of the recovered cluster.
        record Excluded() implements Decision {}

        /// Does not start, because no known node has a copy of the lost metadata.
        record Unrecoverable(String loss) implements Decision {}
    }

    /// A disk that is damaged or rolled back proves nothing about the controller's history.
    public static Decision decide(Stored stored, Peers peers) {
        if (peers.isExcluded) return new Decision.Excluded();
        if (stored.loss.isPresent())
            return stored.knowsPeers
                    ? new Decision.Refetch(stored.loss.get())
                    : new Decision.Unrecoverable(stored.loss.get());
        if (peers.forgottenOffsets > 0) return new Decision.Reset(peers.forgottenOffsets);
        return switch (peers.history.get()) {
            case FORGOTTEN -> new Decision.StayOut();
            case SHARED, UNKNOWN -> new Decision.Resume();
        };
    }
}
