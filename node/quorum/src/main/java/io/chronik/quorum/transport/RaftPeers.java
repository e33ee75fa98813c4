package io.chronik.quorum.transport;

import io.chronik.host.config.HostPort;
import io.chronik.host.liveness.LoadAwareClock;
import io.chronik.quorum.RaftSettings;
import io.chronik.quorum.address.AddressBook;
import io.chronik.quorum.address.NodeAddress;

/// What the Raft host needs to reach other nodes: the transport, their addresses, the clock for its timeouts, and
/// what they have committed.
public record RaftPeers(RaftTransport transport, AddressBook addresses, LoadAwareClock clock, ElectionFloor floor) {
    /// The peers for a node that hears nothing of what other nodes have committed.
    public RaftPeers(RaftTransport transport, AddressBook addresses, LoadAwareClock clock) {
        this(transport, addresses, clock, new ElectionFloor());
    }

    /// The peers for a quorum of one.
    public static RaftPeers none(int nodeId, RaftSettings settings) {
        HostPort own = new HostPort(
                settings.address().getHostString(), settings.address().getPort());
        return new RaftPeers(
                new NoPeers(settings.listener()),
                AddressBook.unmoved(new NodeAddress(nodeId, own), () -> 0),
                LoadAwareClock.realTime());
    }
}
