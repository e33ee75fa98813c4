package io.chronik.admin.client;

import java.util.ArrayList;
import java.util.List;

/// The response to a [ClientQuery].
///
/// @param clients sorted by id
/// @param missingNodes the nodes that are down or did not respond
/// @param isTruncated whether a node had more matching clients than fit in a response
/// @param isAtLimit whether a node has recently left out clients, topics or metrics for lack of memory
public record ClientListing(
        List<ClientInfo> clients, List<Integer> missingNodes, boolean isTruncated, boolean isAtLimit) {

    /// One sentence for each reason why the list may be incomplete.
    public List<String> warnings() {
        List<String> warnings = new ArrayList<>();
        if (!missingNodes.isEmpty())
            warnings.add("The clients of the nodes " + missingNodes + " are missing, because they did not respond.");
        if (isTruncated) warnings.add("There are too many clients to show them all. Use a filter.");
        if (isAtLimit) {
            warnings.add("Some clients, topics or metrics are not tracked, because they exceed a limit. Subscribe to"
                    + " fewer metrics, or raise chronik.memory.clients.percent.");
        }
        return warnings;
    }
}
