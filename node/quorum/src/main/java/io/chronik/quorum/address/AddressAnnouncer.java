package io.chronik.quorum.address;

import io.chronik.base.Lane;
import io.chronik.host.config.HostPort;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.NodeImage;
import io.chronik.net.peer.PeerNetwork;
import io.chronik.net.peer.PeerNetwork.Purpose;
import io.chronik.quorum.MetadataLog;
import io.chronik.quorum.NodeIdentity;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.common.requests.UpdateRaftVoterRequest;
import org.apache.kafka.common.requests.UpdateRaftVoterResponse;

/// Announces this node's new address to other nodes until the metadata has it, both in the registration and, for a
/// voter, in the voter set. Only then is the address recorded in the data directory, so an interrupted move is
/// repeated. Everything runs on its lane.
public final class AddressAnnouncer {
    private static final long ANNOUNCE_MS = 250;
    private static final long REVIEW_MS = 2_000;
    private static final int TIMEOUT_MS = 1_000;

    /// This node, the name of its internal listener, and its view of the metadata.
    public record Member(NodeIdentity identity, String listener, MetadataLog log, Supplier<ClusterImage> image) {}

    private final Member member;
    private final AddressBook addresses;
    private final PeerNetwork peers;
    private final Lane lane;
    private final Consumer<AddressHistory> recorder;
    private AddressHistory recorded = AddressHistory.UNKNOWN;

    /// `recorder` must not block.
    public AddressAnnouncer(
            Member member, AddressBook addresses, PeerNetwork peers, Lane lane, Consumer<AddressHistory> recorder) {
        this.member = member;
        this.addresses = addresses;
        this.peers = peers;
        this.lane = lane;
        this.recorder = recorder;
    }

    public void start() {
        lane.execute(this::tick);
    }

    private void tick() {
        ClusterImage image = member.image.get();
        Optional<NodeImage> own = image.node(member.identity.nodeId()).filter(this::isAtOwnAddress);
        if (own.isEmpty()) {
            addresses.audience().forEach(this::announceTo);
            lane.after(ANNOUNCE_MS, this::tick);
            return;
        }
        addresses.onRegistrations(own.get(), image.nodes().values(), member.listener);
        AddressHistory history = addresses.history();
        if (!history.equals(recorded)) recorder.accept(history);
        recorded = history;
        if (!history.former().isEmpty()) lane.after(REVIEW_MS, this::tick);
    }

    private boolean isAtOwnAddress(NodeImage registration) {
        NodeAddress self = addresses.self();
        return NodeAddress.registered(registration, member.listener).equals(Optional.of(self))
                && member.log.voterAddress(self.nodeId()).orElse(self.address()).equals(self.address());
    }

    private void announceTo(HostPort peer) {
        var request =
                AddressAnnouncements.request(member.identity, addresses.self().address(), member.listener);
        var _ = peers.to(peer, Purpose.PROBE)
                .send(new UpdateRaftVoterRequest.Builder(request), TIMEOUT_MS)
                .thenAccept(answer -> {
                    answer.release().run();
                    AddressAnnouncements.named(((UpdateRaftVoterResponse) answer.body()).data())
                            .ifPresent(addresses::onAnnounced);
                });
    }
}
