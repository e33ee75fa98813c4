package io.chronik.partitions.handover;

import io.chronik.base.Lane;
import io.chronik.host.liveness.LoadAwareClock;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.NodeImage;
import io.chronik.metadata.controller.nodes.Impairment;
import io.chronik.metadata.controller.nodes.NodeCondition;
import io.chronik.net.ClientRequest;
import io.chronik.net.peer.PeerNetwork;
import io.chronik.net.peer.PeerNetwork.Purpose;
import io.chronik.partitions.lease.Lease;
import io.chronik.quorum.membership.ControllerSession;
import io.chronik.quorum.membership.RegistrationSettings;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Checks this node's disk, links and metadata four times per session timeout, and reports to the controller.
///
/// An idle cluster sends no pings and writes no probes. A node checks itself while it writes or has a doubt, and
/// its pings make the others do the same, so that the controller can compare them.
///
/// A node that was replaced, and cannot apply the metadata that says so, *withdraws*: it closes its client
/// connections, whose requests would otherwise wait for a leader that commits nothing. So does one whose metadata log
/// has stalled, and that cannot ask the voters: as the controller, it would go on answering its own heartbeats.
public final class SelfCheck {
    private static final Logger LOG = LoggerFactory.getLogger(SelfCheck.class);
    private static final int TICKS_PER_SESSION = 4;
    private static final int STALE_AFTER_TICKS = 6;

    private final int self;
    private final long sessionMs;
    private final Lane realTime;
    private final Lane lane;
    private final LoadAwareClock clock;
    private final PeerNetwork peers;
    private final Lease lease;
    private final ControllerSession session;
    private final DiskMonitor disk;
    private final LinkMonitor links;
    private final Set<Integer> watched = new HashSet<>();
    private boolean started;
    private long appliedIndex;
    private long progressMs;
    private boolean withdrawn;
    private volatile boolean used;
    private volatile boolean alerted;
    private volatile boolean stopped;
    private volatile long tickedMs = Long.MAX_VALUE;
    private volatile NodeCondition condition = NodeCondition.GOOD;

    /// The timers of `lane` must run on the thread that sends heartbeats.
    public SelfCheck(
            RegistrationSettings node,
            Lane lane,
            LoadAwareClock clock,
            PeerNetwork peers,
            WatchedDisk disk,
            Lease lease,
            ControllerSession session) {
        this.self = node.nodeId();
        this.sessionMs = node.sessionTimeoutMs();
        this.realTime = lane;
        this.lane = clock.on(lane);
        this.clock = clock;
        this.peers = peers;
        this.lease = lease;
        this.session = session;
        this.disk = new DiskMonitor(disk, this.lane, sessionMs);
        this.links = new LinkMonitor(peers, this.lane, sessionMs);
    }

    /// Call it once the node serves and has a peer. Idempotent. Like all public methods, for any thread.
    public void start() {
        lane.execute(() -> {
            if (started) return;
            started = true;
            tick();
        });
    }

    public void stop() {
        stopped = true;
    }

    /// A client wants to write, or replication has failed.
    public void onUse() {
        if (!used) used = true;
    }

    public void onPing(ClientRequest ping) {
        if (LinkMonitor.echo(ping)) alerted = true;
    }

    public NodeCondition condition() {
        return condition;
    }

    /// Whether the thread that sends heartbeats is blocked.
    public boolean isOverdue() {
        return !stopped && realTime.nowMs() - clock.factor() * sessionMs / 2 > tickedMs;
    }

    private void tick() {
        if (stopped) return;
        tickedMs = realTime.nowMs();
        ClusterImage image = lease.image();
        image.nodes().keySet().forEach(this::watchReplication);
        boolean alerts = disk.observe(clock.factor())
                || used
                || lease.logBusyMs() >= tickMs()
                || links.isInDoubt()
                || lease.lag() != Lease.Lag.NONE
                || session.handedOver().isPresent();
        boolean checks = alerts || alerted;
        used = false;
        alerted = false;
        if (checks) {
            disk.probe();
            links.ping(session.isServing() ? livePeers(image) : List.of(), alerts);
            lease.renew();
        }
        report(image);
        realTime.after(realTime.aligned(tickMs()), this::tick);
    }

    private long tickMs() {
        return Math.max(1, sessionMs / TICKS_PER_SESSION);
    }

    /// Idle followers find an unreachable leader in this way, before it removes them from its ISRs.
    private void watchReplication(int node) {
        if (node == self || !watched.add(node)) return;
        peers.to(node, Purpose.REPLICA).onClosed(_ -> onUse());
    }

    private List<Integer> livePeers(ClusterImage image) {
        return image.nodes().values().stream()
                .filter(node -> node.id() != self && !node.fenced())
                .map(NodeImage::id)
                .sorted()
                .toList();
    }

    private void report(ClusterImage image) {
        Lease.Lag lag = lease.lag();
        if (lag == Lease.Lag.NONE || image.appliedIndex() != appliedIndex) progressMs = lane.nowMs();
        appliedIndex = image.appliedIndex();
        long stuckMs = lane.nowMs() - progressMs;
        boolean stale = stuckMs >= STALE_AFTER_TICKS * tickMs();
        Impairment ofDisk = disk.impairment();
        boolean misleads = (ofDisk != Impairment.NONE || stuckMs >= sessionMs / 2)
                && image.node(self).filter(NodeImage::mayLead).isPresent();
        boolean isBlind = lease.isCutOff() && lease.logBusyMs() >= clock.factor() * sessionMs;
        boolean withdraws =
                isBlind || (stuckMs > 0 && (withdrawn || (lag == Lease.Lag.REPLACED && (stale || misleads))));
        if (withdraws && !withdrawn)
            LOG.atWarn()
                    .log(
                            "this node was replaced or is cut off, and cannot apply the metadata; closing client connections");
        Impairment impairment = ofDisk == Impairment.NONE && stale ? Impairment.METADATA_STALE : ofDisk;
        // A delay this short decides no comparison.
        int delayMs = disk.delayMs() < sessionMs / 16 ? 0 : Math.clamp(disk.delayMs(), 0, Integer.MAX_VALUE);
        NodeCondition found = new NodeCondition(impairment, delayMs, disk.isLowOnSpace(), links.unreachable());
        if (found.equals(condition) && withdraws == withdrawn) return;
        logChange(found);
        condition = found;
        withdrawn = withdraws;
        session.report(found, withdraws);
    }

    private void logChange(NodeCondition found) {
        if (!condition.unreachable().containsAll(found.unreachable()))
            LOG.atInfo()
                    .addKeyValue("nodes", found.unreachable())
                    .log("other nodes do not respond to this node's pings");
        if (found.impairment() == condition.impairment()) return;
        if (found.impairment() == Impairment.NONE) LOG.atInfo().log("this node is no longer impaired");
        else LOG.atWarn().log("this node is impaired: {}", found.impairment().text());
    }
}
