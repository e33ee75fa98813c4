package io.chronik.partitions.repair;

import io.chronik.api.extension.PeerCall;
import io.chronik.base.Tags;
import io.chronik.log.disk.LogFailure;
import io.chronik.log.segment.LogDamaged;
import io.chronik.net.ClientRequest;
import io.chronik.net.peer.PeerNetwork;
import io.chronik.partitions.PartitionRegistry;
import io.chronik.protocol.extension.Extension;
import io.chronik.replication.Assignment;
import io.chronik.replication.PartitionView;
import io.chronik.replication.ReplicaRepair;
import io.chronik.replication.fetch.ReplicaEpochs;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Lets the replicas of each compacted partition that this node leads learn the leader epochs that they have missed
/// (`docs/design/copies.md`). The leader exchanges its epochs with each follower after a change of the partition, until
/// they agree. It has a thread only meanwhile. Thread-safe.
public final class EpochExchange {
    private static final Logger LOG = LoggerFactory.getLogger(EpochExchange.class);
    private static final PeerCall<Request, Response> CALL = new PeerCall<>(
            new Extension<>(Tags.PEER_EPOCHS, "the correction of leader epochs", Request.class, Response.class),
            PeerNetwork.Purpose.SCRUB,
            10_000);

    public record Request(String topicId, String topic, int partition, int leaderEpoch, ReplicaEpochs epochs) {}

    /// @param epochs of the follower after it has adopted the leader's. Empty if it cannot take part yet.
    public record Response(Optional<ReplicaEpochs> epochs) {}

    /// The `nodes` have agreed with the leader in `partitionEpoch`.
    private record Agreement(int partitionEpoch, Set<Integer> nodes) {}

    private final PartitionRegistry registry;
    private final PeerNetwork peers;
    private final Map<ReplicaRepair, Agreement> agreements = Collections.synchronizedMap(new WeakHashMap<>());
    private final Supplier<List<ReplicaRepair>> unsettled;
    private final AtomicBoolean running = new AtomicBoolean();

    public EpochExchange(PartitionRegistry registry, PeerNetwork peers) {
        this.registry = registry;
        this.peers = peers;
        this.unsettled = registry.repairSelection(this::isDue);
    }

    private boolean isDue(ReplicaRepair replica) {
        PartitionView view = replica.view();
        return view.leading()
                && view.leaderEpoch() > 0
                && replica.mayHaveGaps()
                && !agreeing(replica, view.assignment())
                        .containsAll(view.assignment().replicas());
    }

    private Set<Integer> agreeing(ReplicaRepair leader, Assignment assignment) {
        Agreement known = agreements.get(leader);
        return known != null && known.partitionEpoch == assignment.partitionEpoch()
                ? known.nodes
                : Set.of(assignment.leader());
    }

    /// Call it regularly. Does not block.
    public void check() {
        List<ReplicaRepair> due = unsettled.get();
        if (due.isEmpty() || !running.compareAndSet(false, true)) return;
        Thread.ofPlatform().name("chronik-epochs").daemon().start(() -> {
            try {
                Set<Integer> silent = new HashSet<>();
                for (ReplicaRepair leader : due) exchange(leader, silent);
            } finally {
                running.set(false);
            }
        });
    }

    /// The nodes in `silent` are not asked, and those that do not respond are added.
    private void exchange(ReplicaRepair leader, Set<Integer> silent) {
        PartitionView view = leader.view();
        ReplicaEpochs own = leader.committedEpochs(view.leaderEpoch()).orElse(null);
        if (own == null || !view.leading()) return;
        TopicIdPartition id = leader.id();
        Request request = new Request(id.topicId().toString(), id.topic(), id.partition(), view.leaderEpoch(), own);
        Set<Integer> agreed = new HashSet<>(agreeing(leader, view.assignment()));
        for (int node : view.assignment().replicas()) {
            if (agreed.contains(node) || silent.contains(node)) continue;
            Optional<Response> response = CALL.trySend(peers, node, request).join();
            if (response.isEmpty()) silent.add(node);
            response.flatMap(Response::epochs).ifPresent(theirs -> {
                if (!own.agreesWith(theirs)) adopt(leader, theirs, view.leaderEpoch());
                else if (own.isComplete() && theirs.isComplete()) agreed.add(node);
            });
        }
        // What the leader has learnt from one follower is news to those that have agreed before.
        if (!leader.view().log().epochs().equals(view.log().epochs())) agreements.remove(leader);
        else agreements.put(leader, new Agreement(view.assignment().partitionEpoch(), agreed));
    }

    /// Serves a leader's request. Blocks.
    public void handle(ClientRequest request) {
        CALL.respond(request, this::respond);
    }

    private Response respond(Request request) {
        Optional<ReplicaRepair> follower = registry.repair(
                new TopicIdPartition(Uuid.fromString(request.topicId()), request.partition(), request.topic()));
        follower.ifPresent(replica -> adopt(replica, request.epochs(), request.leaderEpoch()));
        return new Response(follower.flatMap(replica -> replica.committedEpochs(request.leaderEpoch())));
    }

    private static void adopt(ReplicaRepair replica, ReplicaEpochs other, int leaderEpoch) {
        CompletableFuture<@Nullable Void> done = new CompletableFuture<>();
        replica.lane().execute(() -> {
            try {
                replica.adoptEpochs(other, leaderEpoch);
            } catch (LogFailure | LogDamaged failure) {
                LOG.atWarn()
                        .addKeyValue("partition", replica.id())
                        .setCause(failure)
                        .log("could not correct the leader epochs of a replica; retrying");
            } finally {
                done.complete(null);
            }
        });
        done.join();
    }
}
