package io.chronik.protocol.trash;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// The response to an [UndoRequest]. It leaves out topics that do not exist, or that the client may not describe.
///
/// @param fullNodes for each topic that the trash would not keep, the nodes that would purge it for their disk
/// @param silentNodes those with a replica that are down, did not respond, or run an older release
public record UndoOutlook(Map<String, List<Integer>> fullNodes, List<Integer> silentNodes) {
    public static final UndoOutlook NO_OBJECTION = new UndoOutlook(Map.of(), List.of());

    /// Empty if the trash would keep `topic`.
    public Optional<String> whyNotKept(String topic) {
        return Optional.ofNullable(fullNodes.get(topic))
                .map(nodes -> nodes.size() == 1
                        ? "the disk of " + named(nodes) + " is too full to keep it in the trash"
                        : "the disks of " + named(nodes) + " are too full to keep it in the trash");
    }

    /// Empty if all nodes have responded.
    public Optional<String> doubt() {
        return silentNodes.isEmpty()
                ? Optional.empty()
                : Optional.of("cannot tell whether the trash has room on " + named(silentNodes)
                        + " (down, not responding, or of an older release)");
    }

    private static String named(List<Integer> nodes) {
        return nodes.stream()
                .map(String::valueOf)
                .collect(Collectors.joining(", ", nodes.size() == 1 ? "node " : "nodes ", ""));
    }
}
