package io.chronik.quorum.host;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.Command.RaftEpoch;
import io.chronik.metadata.MetadataVersions;
import io.chronik.metadata.NodeImage;
import io.chronik.quorum.directory.CommitMark;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/// An outline of the committed metadata log, which outlasts that log in snapshots. It tells whether another node's
/// [CommitMark] is from another history (`docs/design/metadata.md`). Thread-safe, and never blocks.
final class CommittedEpochs {
    /// Kept even if no registered node can ask for them, because a forgetful majority may have forgotten a node too.
    static final int MIN_KEPT = 1_000;

    private final NavigableMap<Long, RaftEpoch> byFirstOffset = new TreeMap<>();

    synchronized void onSnapshot(List<Command> commands) {
        byFirstOffset.clear();
        for (Command command : commands) if (command instanceof RaftEpoch span) add(span);
    }

    synchronized void onCommitted(CommitMark batch, long lastOffset) {
        RaftEpoch last =
                byFirstOffset.isEmpty() ? null : byFirstOffset.lastEntry().getValue();
        if (last != null && lastOffset <= last.lastOffset()) return;
        long timeMs = batch.timestampMs();
        if (last == null || last.epoch() != batch.epoch()) {
            add(new RaftEpoch(batch.epoch(), batch.offset(), lastOffset, timeMs, timeMs));
        } else {
            add(new RaftEpoch(
                    last.epoch(),
                    last.firstOffset(),
                    lastOffset,
                    Math.min(last.earliestMs(), timeMs),
                    Math.max(last.latestMs(), timeMs)));
        }
    }

    private void add(RaftEpoch span) {
        byFirstOffset.put(span.firstOffset(), span);
    }

    /// Whether this node has committed another batch at the mark's offset.
    synchronized boolean contradicts(CommitMark mark) {
        Map.Entry<Long, RaftEpoch> entry = byFirstOffset.floorEntry(mark.offset());
        if (entry == null || entry.getValue().lastOffset() < mark.offset()) return false;
        RaftEpoch span = entry.getValue();
        return span.epoch() != mark.epoch()
                || mark.timestampMs() < span.earliestMs()
                || mark.timestampMs() > span.latestMs();
    }

    /// Drops the epochs that no node needs, and returns those that a snapshot of `image` begins with. A node's epoch is
    /// the offset of its registration, up to which it shares this history.
    synchronized List<RaftEpoch> trimFor(ClusterImage image) {
        long sharedOffset = image.nodes().values().stream()
                .mapToLong(NodeImage::epoch)
                .min()
                .orElse(0);
        while (byFirstOffset.size() > MIN_KEPT
                && byFirstOffset.firstEntry().getValue().lastOffset() < sharedOffset) byFirstOffset.pollFirstEntry();
        return MetadataVersions.finalized(image) < MetadataVersions.RAFT_EPOCHS
                ? List.of()
                : List.copyOf(byFirstOffset.values());
    }
}
