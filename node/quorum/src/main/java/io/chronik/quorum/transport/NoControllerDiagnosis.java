package io.chronik.quorum.transport;

import io.chronik.host.config.HostPort;
import java.util.List;
import java.util.stream.Collectors;

/// Explains to an operator why this node has no controller, and what to do about it.
///
/// @param votes whether this node is a voter
/// @param copy whether this data directory is a copy of a node that still runs
/// @param contacts the outcome of the last request to each relevant node
public record NoControllerDiagnosis(boolean votes, boolean copy, List<Contact> contacts) {
    /// `nodeId` is negative where only the address is known.
    public record Contact(int nodeId, HostPort address, Outcome outcome) {}

    public enum Outcome {
        LEADS("leads"),
        RESPONDS("responds"),
        NO_RESPONSE("does not respond"),
        OTHER_CLUSTER("belongs to another cluster"),
        OTHER_DIRECTORY("responds but cannot vote, because it has an empty disk or another node id"),
        NOT_CONTACTED("is not contacted, because that address was stored before this node moved");

        private final String text;

        Outcome(String text) {
            this.text = text;
        }
    }

    public String text() {
        StringBuilder text = new StringBuilder("no controller; waiting for a majority of the voters");
        if (!contacts.isEmpty())
            text.append(contacts.stream().map(NoControllerDiagnosis::text).collect(Collectors.joining("; ", ": ", "")));
        text.append(votes ? ". This node is a voter." : ". This node is not a voter.");
        if (copy) text.append(" Its data directory is a copy of a node that still runs at the old address.");
        if (contacts.stream().anyMatch(contact -> isMissing(contact.outcome))) {
            text.append(
                    " Start the missing nodes. If their addresses have changed, restart each node with the new list:"
                            + " --cluster ID@HOST:PORT,... (controller.quorum.voters), or --join HOST:PORT for a node that is"
                            + " not in the list.");
        }
        if (contacts.stream()
                .anyMatch(contact -> isMissing(contact.outcome) || contact.outcome == Outcome.OTHER_DIRECTORY)) {
            text.append(" If the disks of a majority are lost for good, see `chronik cluster recover`"
                    + " (docs/operations/disaster-recovery.md).");
        }
        return text.toString();
    }

    private static boolean isMissing(Outcome outcome) {
        return outcome == Outcome.NO_RESPONSE || outcome == Outcome.NOT_CONTACTED || outcome == Outcome.OTHER_CLUSTER;
    }

    private static String text(Contact contact) {
        String node = contact.nodeId < 0 ? "the node" : "node " + contact.nodeId;
        return node + " at " + contact.address + " " + contact.outcome.text;
    }
}
