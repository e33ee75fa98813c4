package io.chronik.cli.member;

import io.chronik.admin.cluster.ClusterNodes;
import io.chronik.admin.cluster.NodeDrainer;
import io.chronik.protocol.AdminResults;
import io.chronik.protocol.Failure;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.clients.admin.QuorumInfo.ReplicaState;
import org.apache.kafka.clients.admin.RaftVoterEndpoint;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.DuplicateVoterException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.VoterNotFoundException;

/// Adds and removes voters of the metadata quorum. The quorum allows one change at a time, and none until a new
/// leader has committed an entry, so retriable errors are retried for a while.
final class Voters {
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(15);
    private static final long PAUSE_MS = 200;

    private Voters() {}

    /// Promotes an observer to a voter. `address` is required if the cluster does not know the node's internal
    /// address.
    static void add(Admin admin, int node, Optional<RaftVoterEndpoint> address) {
        QuorumInfo quorum = AdminResults.await(admin.describeMetadataQuorum().quorumInfo());
        if (has(quorum.voters(), node)) {
            throw new Failure("node " + node + " is already a voter");
        }
        Uuid directory = directory(quorum.observers(), node).orElseThrow(() -> {
            NodeDrainer.registered(ClusterNodes.of(admin), node);
            return new Failure("node " + node + " is not replicating the metadata log; check that it is running");
        });
        Set<RaftVoterEndpoint> endpoints = address.map(Set::of).orElseGet(() -> known(quorum, node));
        withRetries(() -> admin.addRaftVoter(node, directory, endpoints).all(), DuplicateVoterException.class);
    }

    /// With `ifAny`, a node that is not a voter is not an error.
    static void remove(Admin admin, int node, boolean ifAny) {
        QuorumInfo quorum = AdminResults.await(admin.describeMetadataQuorum().quorumInfo());
        Optional<Uuid> directory = directory(quorum.voters(), node);
        if (directory.isEmpty()) {
            if (ifAny) {
                return;
            }
            NodeDrainer.registered(ClusterNodes.of(admin), node);
            throw new Failure("node " + node + " is not a voter");
        }
        if (quorum.voters().size() == 1) {
            throw new Failure(
                    "node " + node + " is the only voter; add another one first with `chronik node add-voter`");
        }
        withRetries(() -> admin.removeRaftVoter(node, directory.get()).all(), VoterNotFoundException.class);
    }

    private static boolean has(List<ReplicaState> replicas, int node) {
        return directory(replicas, node).isPresent();
    }

    private static Optional<Uuid> directory(List<ReplicaState> replicas, int node) {
        return replicas.stream()
                .filter(replica -> replica.replicaId() == node)
                // The leader also lists the node's earlier directories for a while.
                .max(Comparator.comparingLong(
                        replica -> replica.lastFetchTimestamp().orElse(-1)))
                .map(ReplicaState::replicaDirectoryId);
    }

    private static Set<RaftVoterEndpoint> known(QuorumInfo quorum, int node) {
        QuorumInfo.Node known = quorum.nodes().get(node);
        return known == null ? Set.of() : Set.copyOf(known.endpoints());
    }

    /// On a retry, the error `done` means that an earlier attempt succeeded and its response was lost.
    private static void withRetries(Supplier<KafkaFuture<Void>> change, Class<? extends Throwable> done) {
        long deadlineNs = System.nanoTime() + TIMEOUT_NS;
        for (int attempt = 0; ; attempt++) {
            Throwable cause = AdminResults.errorOf(change.get()).orElse(null);
            if (cause == null || (attempt > 0 && done.isInstance(cause))) {
                return;
            }
            if (!(cause instanceof RetriableException) || System.nanoTime() > deadlineNs) {
                throw new Failure(AdminResults.reason(cause), cause);
            }
            AdminResults.pause(PAUSE_MS);
        }
    }
}
