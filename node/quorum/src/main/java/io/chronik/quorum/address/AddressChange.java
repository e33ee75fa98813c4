package io.chronik.quorum.address;

import io.chronik.host.config.HostPort;
import io.chronik.quorum.address.AddressBook.Configured;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Detects at startup whether the data directory has moved to another internal address, and which of the stored
/// addresses may still be used.
///
/// @param moved whether the cluster has yet to learn this node's address
public record AddressChange(AddressBook addresses, boolean moved) {
    private static final Logger LOG = LoggerFactory.getLogger(AddressChange.class);

    /// `stored` reads the addresses in the metadata log; it is called only if `history` does not have this address.
    /// `isThisNode` asks whether a node with this cluster id and node id runs at an address.
    public static AddressChange of(
            NodeAddress self,
            Configured given,
            AddressHistory history,
            Supplier<Set<NodeAddress>> stored,
            Predicate<HostPort> isThisNode,
            LongSupplier clockMs) {
        Set<NodeAddress> inLog = self.address().equals(history.own()) ? Set.of() : stored.get();
        List<HostPort> others = addresses(inLog, node -> node.nodeId() != self.nodeId());
        List<HostPort> before = addresses(inLog, node -> node.nodeId() == self.nodeId() && !node.equals(self));
        boolean hasOtherAddress = !before.isEmpty() || history.own() != null;
        boolean moved = hasOtherAddress && !others.isEmpty();

        Set<NodeAddress> former = new LinkedHashSet<>(history.former());
        if (moved) former.addAll(inLog);
        former.remove(self);
        // Without a list, the stored addresses are the only place to look for the cluster.
        Configured asked = moved && given.all().isEmpty() ? new Configured(given.listed(), others) : given;
        boolean asksAtFormer = former.stream().anyMatch(old -> asked.all().contains(old.address()));
        boolean copy = asksAtFormer
                && addresses(former, node -> node.nodeId() == self.nodeId()).stream()
                        .anyMatch(isThisNode);
        if (moved) {
            LOG.atInfo()
                    .addKeyValue("address", self.address())
                    .addKeyValue("storedAddresses", inLog)
                    .log("this node's internal address has changed; announcing it to the other nodes");
        }
        if (copy) {
            LOG.atWarn()
                    .log("this data directory is a copy: its node still runs at the old address. The addresses of"
                            + " that cluster are not contacted");
        }
        return new AddressChange(new AddressBook(self, asked, former, copy, clockMs), moved);
    }

    /// Whether this node has moved now or earlier, so that an [AddressAnnouncer] has work to do.
    public boolean needsAnnouncer() {
        return moved || !addresses.history().former().isEmpty();
    }

    private static List<HostPort> addresses(Set<NodeAddress> nodes, Predicate<NodeAddress> wanted) {
        return nodes.stream()
                .filter(wanted)
                .map(NodeAddress::address)
                .distinct()
                .toList();
    }
}
