package io.chronik.protocol.scrub;

import java.util.List;
import java.util.Optional;

/// The scrubs and repairs of a cluster.
///
/// @param silentNodes those that did not respond, or whose release has no scrubber
/// @param skippedOffsets by this request
public record ScrubStatus(List<NodeScrub> nodes, List<Damage> damage, List<Integer> silentNodes, long skippedOffsets) {
    /// The counters are since the node's start.
    ///
    /// @param completedMs when its last scrub ended
    /// @param totalBytes the size of its replicas
    /// @param damagedRanges how many it has now. The status lists only the first of very many.
    public record NodeScrub(
            int node,
            boolean running,
            Optional<Long> completedMs,
            long doneBytes,
            long totalBytes,
            long damagedRanges,
            long foundRanges,
            long repairedRanges,
            long transferredBytes) {}

    /// Offsets of one replica, both inclusive.
    ///
    /// @param state one of the constants
    public record Damage(int node, String topic, int partition, long firstOffset, long lastOffset, String state) {
        public static final String REPAIRING = "repairing";
        public static final String NO_COPY = "no intact copy";
        public static final String DISPUTED = "replicas differ";
        public static final String TRASHED = "in the trash";

        public String skipCommand() {
            return "chronik scrub skip " + (topic.startsWith("-") ? "-- " : "") + topic + " " + partition + " "
                    + firstOffset + " " + lastOffset;
        }
    }
}
