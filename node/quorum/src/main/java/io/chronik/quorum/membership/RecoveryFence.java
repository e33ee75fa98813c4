package io.chronik.quorum.membership;

import io.chronik.base.Lane;
import io.chronik.host.config.HostPort;
import io.chronik.quorum.QuorumId;
import io.chronik.quorum.membership.StaticBootstrap.PeerState;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// Finds out whether this node's cluster has been recovered without it.
///
/// Safety does not depend on this: a recovered cluster rejects the node anyway ([QuorumId]). But the old nodes could
/// still form a majority among themselves and serve clients, so they must notice and stop. A node only ever asks the
/// addresses that it knows itself, so a recovered copy of a backup cannot stop the original.
public final class RecoveryFence {
    static final long WATCH_MS = 1_000;

    /// The node at `address` belongs to another recovery of this cluster.
    public record Sighting(HostPort address, QuorumId quorum) {}

    private final QuorumId own;
    private final ClusterDiscovery.Query query;
    private final Predicate<HostPort> mayContact;
    private final CompletableFuture<Sighting> superseded = new CompletableFuture<>();
    private final CompletableFuture<Sighting> rival = new CompletableFuture<>();
    private final Set<HostPort> confirmed = ConcurrentHashMap.newKeySet();
    private volatile boolean stopped;

    public RecoveryFence(QuorumId own, ClusterDiscovery.Query query, Predicate<HostPort> mayContact) {
        this.own = own;
        this.query = query;
        this.mayContact = mayContact;
    }

    /// Completes when a node of a later recovery has responded.
    public CompletableFuture<Sighting> superseded() {
        return superseded;
    }

    /// A node that was recovered separately from this one, if one has responded.
    public Optional<Sighting> rival() {
        return rival.isDone() ? Optional.of(rival.join()) : Optional.empty();
    }

    /// Completes when all `addresses` have responded or timed out. It never fails.
    public CompletableFuture<Void> askAll(Collection<HostPort> addresses) {
        return CompletableFuture.allOf(
                addresses.stream().distinct().filter(mayContact).map(this::ask).toArray(CompletableFuture[]::new));
    }

    /// Completes with whether a node of this node's own quorum has responded. It never fails.
    public CompletableFuture<Boolean> ask(HostPort address) {
        return query.send(address)
                .thenApply(
                        state -> state instanceof PeerState.Member(String id) && onMember(address, QuorumId.parse(id)))
                .exceptionally(_ -> false)
                .toCompletableFuture();
    }

    private boolean onMember(HostPort address, QuorumId quorum) {
        if (quorum.supersedes(own)) superseded.complete(new Sighting(address, quorum));
        if (quorum.rivals(own)) rival.complete(new Sighting(address, quorum));
        if (quorum.equals(own)) confirmed.add(address);
        return quorum.equals(own);
    }

    /// Keeps asking the nodes that are `missing` from the cluster. A healthy cluster has none. Also asks each of the
    /// `registered` nodes until it has responded once, because an old majority that has just started would serve
    /// clients for a session timeout before it misses a recovered node.
    public void watch(Lane lane, Supplier<Collection<HostPort>> registered, Supplier<Collection<HostPort>> missing) {
        if (stopped || superseded.isDone()) return;
        lane.after(lane.aligned(WATCH_MS), () -> {
            if (stopped) return;
            List<HostPort> targets = new ArrayList<>(registered.get());
            targets.removeAll(confirmed);
            targets.addAll(missing.get());
            var _ = askAll(targets).thenRun(() -> watch(lane, registered, missing));
        });
    }

    public void stop() {
        stopped = true;
    }
}
