package io.chronik.partitions.handover;

import io.chronik.base.Lane;
import io.chronik.base.Tags;
import io.chronik.host.liveness.LoadAwareClock;
import io.chronik.net.peer.PeerNetwork;
import io.chronik.partitions.PartitionRegistry;
import io.chronik.partitions.api.ProtocolExtensions;
import io.chronik.partitions.lease.AppliedRoles;
import io.chronik.partitions.lease.Lease;
import io.chronik.partitions.lease.LeaseGate;
import io.chronik.partitions.lease.VoterStatus;
import io.chronik.quorum.AppliedImage;
import io.chronik.quorum.MetadataLog;
import io.chronik.quorum.membership.ControllerSession;
import io.chronik.quorum.membership.RegistrationSettings;
import java.util.Map;

/// Whether this node may serve and can work: its lease and its self-check, wired together. Real and simulated
/// nodes are both built from it.
public final class Fitness {
    private final AppliedImage image;
    private final MetadataLog log;
    private final AppliedRoles roles;
    private final Lease lease;
    private final SelfCheck check;
    private final LeaseGate gate;

    /// What it runs on. The timers of `lane` must run on the thread that sends heartbeats.
    public record Environment(Lane lane, LoadAwareClock clock, PeerNetwork peers, WatchedDisk disk) {}

    public Fitness(AppliedImage image, MetadataLog log, ControllerSession session, Environment on) {
        RegistrationSettings node = session.settings();
        this.image = image;
        this.log = log;
        this.roles = new AppliedRoles(image);
        this.lease =
                new Lease(node.nodeId(), node.sessionTimeoutMs(), on.lane, on.clock, on.peers, log, roles::current);
        this.check = new SelfCheck(node, on.lane, on.clock, on.peers, on.disk, lease, session);
        this.gate = new LeaseGate(node.nodeId(), lease, check::onUse);
    }

    /// Call it when the node has been unfenced, before it serves clients.
    public void start(PartitionRegistry replicas) {
        roles.follow(replicas, () -> {
            lease.onApplied();
            if (roles.current().nodes().size() > 1) check.start();
        });
    }

    public LeaseGate gate() {
        return gate;
    }

    public SelfCheck check() {
        return check;
    }

    /// The handlers of other nodes' requests.
    public ProtocolExtensions extensions() {
        return new ProtocolExtensions(Map.of(
                Tags.PEER_VOTER_STATUS, VoterStatus.handler(log, image::current), Tags.PEER_PING, check::onPing));
    }
}
