package io.chronik.quorum.address;

import io.chronik.host.config.HostPort;
import io.chronik.metadata.NodeImage;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/// Decides at which address this node contacts another one (`docs/design/membership.md`).
///
/// Usually that is the address stored in the metadata. Once this node has moved, the addresses stored until then are
/// *former* addresses: the other nodes may have moved too, and the original of a restored backup may still run there. A
/// former address is replaced by the one in the operator's list, or by the one that the node itself has announced, and
/// is otherwise not contacted.
///
/// When a node announces the very address that was stored for it, the cluster has stayed where it was, and no address
/// is former any more. A copy never concludes that.
///
/// No I/O. Thread-safe.
public final class AddressBook {
    /// How long an announcement overrides the metadata. A node repeats it until the metadata has its new address.
    static final long ANNOUNCEMENT_MS = 10_000;

    /// The addresses that the operator configured for this start.
    ///
    /// @param listed the other nodes by id (`--cluster`)
    /// @param members addresses of nodes whose ids are not given (`--join`)
    public record Configured(Map<Integer, HostPort> listed, List<HostPort> members) {
        public static final Configured NOTHING = new Configured(Map.of(), List.of());

        Set<HostPort> all() {
            Set<HostPort> all = new LinkedHashSet<>(new TreeMap<>(listed).values());
            all.addAll(members);
            return all;
        }
    }

    private record Announcement(HostPort address, long untilMs) {}

    private final NodeAddress self;
    private final Configured given;
    private final boolean copy;
    private final LongSupplier clockMs;
    private final Set<NodeAddress> former;
    private final Map<Integer, Announcement> announced = new TreeMap<>();

    /// `copy`: a node with this cluster id and node id still runs at this node's former address.
    AddressBook(
            NodeAddress self, Configured given, Collection<NodeAddress> former, boolean copy, LongSupplier clockMs) {
        this.self = self;
        this.given = given;
        this.former = new LinkedHashSet<>(former);
        this.copy = copy;
        this.clockMs = clockMs;
    }

    /// The addresses for a node whose address has never changed.
    public static AddressBook unmoved(NodeAddress self, LongSupplier clockMs) {
        return new AddressBook(self, Configured.NOTHING, List.of(), false, clockMs);
    }

    /// Where to contact the node whose address in the metadata is `stored`; empty if it must not be contacted yet.
    public synchronized Optional<HostPort> route(NodeAddress stored) {
        if (stored.nodeId() == self.nodeId()) return Optional.of(stored.address());
        Announcement announcement = announced.get(stored.nodeId());
        if (announcement != null && isCurrent(announcement)) return Optional.of(announcement.address);
        if (!former.contains(stored)) return Optional.of(stored.address());
        return Optional.ofNullable(given.listed.get(stored.nodeId())).filter(this::mayContact);
    }

    /// Whether whichever node is at `address` may be asked for the leader.
    public synchronized boolean mayContact(HostPort address) {
        if (former.stream().noneMatch(old -> old.address().equals(address))) return true;
        return !copy && given.all().contains(address);
    }

    /// Whether this is where a node was before this one moved, so that its other addresses are in doubt too.
    public synchronized boolean isFormer(NodeAddress stored) {
        return former.contains(stored);
    }

    /// Records the address that a node of this cluster has announced.
    public synchronized void onAnnounced(NodeAddress node) {
        if (node.nodeId() == self.nodeId()) return;
        if (former.contains(node)) {
            if (copy) return;
            former.clear();
        }
        announced.put(node.nodeId(), new Announcement(node.address(), clockMs.getAsLong() + ANNOUNCEMENT_MS));
    }

    /// A node that has registered, or sent heartbeats, since this one registered as `own` is part of this cluster,
    /// even if it has stayed at its former address.
    synchronized void onRegistrations(NodeImage own, Collection<NodeImage> nodes, String listener) {
        for (NodeImage node : nodes) {
            if (Math.max(node.epoch(), node.reportedIndex()) >= own.epoch())
                NodeAddress.registered(node, listener).ifPresent(former::remove);
        }
    }

    /// The nodes to announce this node's address to: the configured ones, and those that have announced themselves.
    synchronized Set<HostPort> audience() {
        Set<HostPort> audience = given.all();
        audience.removeIf(address -> !mayContact(address));
        announced.values().stream().filter(this::isCurrent).forEach(known -> audience.add(known.address));
        audience.remove(self.address());
        return audience;
    }

    public NodeAddress self() {
        return self;
    }

    public boolean isCopy() {
        return copy;
    }

    public synchronized AddressHistory history() {
        return new AddressHistory(self.address(), List.copyOf(former));
    }

    private boolean isCurrent(Announcement announcement) {
        return clockMs.getAsLong() < announcement.untilMs;
    }
}
