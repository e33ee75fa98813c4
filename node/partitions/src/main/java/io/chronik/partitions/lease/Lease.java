package io.chronik.partitions.lease;

import io.chronik.api.extension.PeerCall;
import io.chronik.base.Lane;
import io.chronik.host.liveness.LoadAwareClock;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.MetadataVersions;
import io.chronik.net.peer.PeerNetwork;
import io.chronik.net.peer.PeerNetwork.Purpose;
import io.chronik.protocol.extension.Extension.Reply;
import io.chronik.quorum.MetadataLog;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Proof that this node's roles are current. The node asks each voter where its metadata log ends. Every
/// committed entry is in the logs of a majority. So once the node has applied all that a majority has reported,
/// it knows every election from before it asked. That is a *confirmation*, and the controller has no special
/// part in it.
///
/// The lease lasts for [#SESSION_SHARE] of the session timeout from the moment of asking, in real time, so it
/// ends before the node can be fenced for silence. It is renewed only while it is used. Thread-safe.
public final class Lease {
    /// With the longest heartbeat interval, half of the session can be over when a node falls silent.
    private static final double SESSION_SHARE = 0.4;
    private static final long NEVER = Long.MIN_VALUE / 2;

    /// A moment at which a confirmation was wanted. The numbers order moments within a millisecond.
    private record Demand(long number, long atMs) {
        static final Demand NONE = new Demand(0, NEVER);
    }

    private record Waiter(long demand, Lane.Timer timeout, CompletableFuture<Boolean> confirmed) {}

    private record Answer(Demand demand, VoterStatus status) {}

    private static final class Voter {
        Demand confirmed = Demand.NONE;
        /// Names an index that this node has not applied yet.
        @Nullable
        Answer ahead;

        boolean replaced;
        boolean asked;
        boolean failed;
    }

    /// What the voters have that this node has not applied.
    public enum Lag {
        NONE,
        BEHIND,
        /// Behind a voter by whose image this node may not lead.
        REPLACED
    }

    private final int self;
    private final Lane lane;
    private final Lane timeouts;
    private final PeerNetwork peers;
    private final MetadataLog log;
    private final Supplier<ClusterImage> applied;
    private final long leaseMs;
    private final int waitMs;
    private final Map<Integer, Voter> voters = new TreeMap<>();
    /// Bounded by the requests in flight.
    private final Queue<Waiter> waiters = new ArrayDeque<>();
    private Demand latest = Demand.NONE;
    private boolean retrying;
    private volatile long confirmedMs = NEVER;
    private volatile long usedMs = NEVER;
    private volatile Lag lag = Lag.NONE;
    private volatile boolean cutOff;

    /// `lane` must show real time. `clock` only decides when a request stops waiting.
    public Lease(
            int self,
            long sessionTimeoutMs,
            Lane lane,
            LoadAwareClock clock,
            PeerNetwork peers,
            MetadataLog log,
            Supplier<ClusterImage> applied) {
        this.self = self;
        this.lane = lane;
        this.timeouts = clock.on(lane);
        this.peers = peers;
        this.log = log;
        this.applied = applied;
        this.leaseMs = (long) (SESSION_SHARE * sessionTimeoutMs);
        this.waitMs = (int) Math.max(1, sessionTimeoutMs / 2);
    }

    /// The image that the replicas have applied.
    public ClusterImage image() {
        return applied.get();
    }

    /// No other node can have replaced this one.
    boolean isAlone() {
        return log.position().voters().size() == 1 && image().nodes().size() == 1;
    }

    /// Whether the lease holds now. It is renewed in the background when half of it has passed.
    boolean use() {
        long nowMs = lane.nowMs();
        if (nowMs - usedMs > leaseMs / 2) {
            usedMs = nowMs;
            renew();
        }
        return nowMs - confirmedMs < leaseMs;
    }

    public void renew() {
        lane.execute(() -> {
            latest = nextDemand();
            advance(true);
        });
    }

    /// Completes with true on a confirmation that is younger than this call, or with false after a timeout.
    CompletableFuture<Boolean> confirm() {
        CompletableFuture<Boolean> confirmed = new CompletableFuture<>();
        lane.execute(() -> {
            latest = nextDemand();
            waiters.add(new Waiter(latest.number, timeouts.after(waitMs, () -> confirmed.complete(false)), confirmed));
            advance(false);
        });
        return confirmed;
    }

    /// The lag as of the voters' last responses.
    public Lag lag() {
        return lag;
    }

    /// Whether the last requests to half of the voters or more have failed.
    public boolean isCutOff() {
        return cutOff;
    }

    /// See [MetadataLog#busyMs].
    public long logBusyMs() {
        return log.busyMs();
    }

    /// [#image()] has changed.
    public void onApplied() {
        lane.execute(() -> {
            if (!voters.isEmpty()) advance(false);
        });
    }

    private Demand nextDemand() {
        return new Demand(latest.number + 1, lane.nowMs());
    }

    /// With `again`, it also asks the voters that failed, or whose last entries may never be committed.
    private void advance(boolean again) {
        Set<Integer> ids = log.position().voters();
        voters.keySet().retainAll(ids);
        for (int id : ids) voters.computeIfAbsent(id, _ -> new Voter());
        long appliedIndex = image().appliedIndex();
        voters.forEach((id, voter) -> {
            if (voter.ahead != null && voter.ahead.status.lastIndex() <= appliedIndex) {
                voter.confirmed = voter.ahead.demand;
                voter.ahead = null;
            }
            boolean due = again || (voter.ahead == null && !voter.failed);
            if (due && !voter.asked && voter.confirmed.number < latest.number) ask(id, voter);
        });
        Demand confirmed = ofMajority();
        confirmedMs = Math.max(confirmedMs, confirmed.atMs);
        lag = currentLag();
        cutOff = 2 * voters.values().stream().filter(voter -> voter.failed).count() >= voters.size();
        release(confirmed);
    }

    private Demand ofMajority() {
        return voters.values().stream()
                .map(voter -> voter.confirmed)
                .sorted(Comparator.comparingLong(Demand::number).reversed())
                .skip(voters.size() / 2)
                .findFirst()
                .orElse(Demand.NONE);
    }

    /// A minority that is ahead means nothing: its entries may never be committed.
    private Lag currentLag() {
        List<Voter> ahead =
                voters.values().stream().filter(voter -> voter.ahead != null).toList();
        if (ahead.stream().anyMatch(voter -> voter.replaced)) return Lag.REPLACED;
        return 2 * ahead.size() > voters.size() ? Lag.BEHIND : Lag.NONE;
    }

    private void release(Demand confirmed) {
        while (!waiters.isEmpty()
                && (waiters.element().demand <= confirmed.number
                        || waiters.element().confirmed.isDone())) {
            Waiter first = waiters.remove();
            first.timeout.cancel();
            first.confirmed.complete(true);
        }
        if (waiters.isEmpty() || retrying) return;
        retrying = true;
        lane.after(Math.max(1, leaseMs / 8), () -> {
            retrying = false;
            advance(!waiters.isEmpty());
        });
    }

    private void ask(int id, Voter voter) {
        Demand demand = latest;
        voter.asked = true;
        if (id == self) {
            MetadataLog.Position own = log.position();
            lane.execute(() -> onStatus(
                    voter,
                    demand,
                    Optional.of(new VoterStatus(own.lastIndex(), false)).filter(_ -> own.votes())));
            return;
        }
        var _ = new PeerCall<>(VoterStatus.EXTENSION, Purpose.LEASE, waitMs)
                .exchange(peers, id, self)
                .whenComplete((reply, _) -> lane.execute(() -> onStatus(voter, demand, statusOf(id, reply))));
    }

    /// A voter of a release without leases confirms by responding, or an upgrade would stop the first new node.
    private Optional<VoterStatus> statusOf(int id, @Nullable Reply<VoterStatus> reply) {
        if (reply == null) return Optional.empty();
        return reply.response()
                .or(() -> image().node(id)
                        .filter(node -> node.metadataVersions().newest() < MetadataVersions.LEASES)
                        .map(_ -> new VoterStatus(-1, false)));
    }

    private void onStatus(Voter voter, Demand demand, Optional<VoterStatus> response) {
        voter.asked = false;
        voter.failed = response.isEmpty();
        voter.replaced = response.filter(VoterStatus::replaced).isPresent();
        // The nearer index is kept, or a node that is always a little behind would never be confirmed.
        response.filter(status -> voter.ahead == null || status.lastIndex() <= voter.ahead.status.lastIndex())
                .ifPresent(status -> voter.ahead = new Answer(demand, status));
        advance(false);
    }
}
