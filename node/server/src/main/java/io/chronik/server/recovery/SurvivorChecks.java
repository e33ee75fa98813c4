package io.chronik.server.recovery;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.NodeImage;
import io.chronik.quorum.QuorumId;
import io.chronik.quorum.address.NodeAddress;
import io.chronik.quorum.directory.BootstrapNode;
import io.chronik.quorum.directory.StoredMetadata;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;

/// Decides whether a set of data directories may be recovered together. No I/O.
final class SurvivorChecks {
    private SurvivorChecks() {}

    /// The id that an interrupted recovery was giving to the cluster, if there was one.
    ///
    /// @throws RecoveryRejected if the directories do not belong together
    static Optional<QuorumId> interrupted(List<SurvivorDirectory> all) {
        Optional<SurvivorDirectory> pending =
                all.stream().filter(SurvivorDirectory::isPending).findFirst();
        SurvivorDirectory first = pending.orElse(all.getFirst());
        QuorumId quorum = first.identity().quorum();
        Map<Integer, SurvivorDirectory> byId = new TreeMap<>();
        for (SurvivorDirectory other : all) {
            QuorumId its = other.identity().quorum();
            String both = first.path() + " and " + other.path();
            if (!its.clusterId().equals(quorum.clusterId())) {
                throw new RecoveryRejected(both + " belong to different clusters, " + quorum.clusterId() + " and "
                        + its.clusterId() + "; pass the data directories of one cluster");
            }
            boolean notReached =
                    pending.isPresent() && !other.isPending() && its.generation() == quorum.generation() - 1;
            if (!its.equals(quorum) && !notReached) {
                throw new RecoveryRejected(both + " cannot be merged, because one was already recovered without the"
                        + " other; keep one, and start the other node with an empty data directory");
            }
            SurvivorDirectory same = byId.put(other.nodeId(), other);
            if (same != null) {
                throw new RecoveryRejected(same.path() + " and " + other.path() + " both belong to node "
                        + other.nodeId() + "; pass only the newer one");
            }
        }
        List<Integer> begunWith = first.properties().pendingSurvivors();
        if (pending.isPresent() && !begunWith.equals(List.copyOf(byId.keySet()))) {
            throw new RecoveryRejected("an interrupted recovery of " + first.path() + " must be completed first; run it"
                    + " again with the data directories of exactly the nodes " + begunWith);
        }
        return pending.map(_ -> quorum);
    }

    /// @throws RecoveryRejected if the cluster can start without a recovery, or `newest` is of no use
    static void checkNeeded(List<SurvivorDirectory> all, SurvivorDirectory newest) {
        StoredMetadata metadata = newest.metadata();
        ClusterImage image = metadata.image();
        if (metadata.voters().isEmpty() || image.nodes().isEmpty()) {
            throw new RecoveryRejected(newest.path() + " has no metadata, because its node never caught up with its"
                    + " cluster; pass the data directory of another node");
        }
        boolean neverRegistered = newest.properties().registeredEpoch() < 0;
        boolean hasMajority = isMajority(voterCount(all, metadata), metadata);
        if (image.recovery().generation() > 0 && (neverRegistered || hasMajority)) {
            throw new RecoveryRejected(newest.path() + " was already recovered at "
                    + RecoveryReport.time(image.recovery().timeMs()) + "; start the "
                    + (all.size() == 1 && hasMajority ? "node" : "recovered nodes") + " instead");
        }
        if (!hasMajority) return;
        throw new RecoveryRejected("no recovery is needed: "
                + (metadata.voters().size() == 1
                        ? "node " + metadata.voters().getFirst().id() + " is the cluster's only voter; start it"
                        : "these directories are a majority of the voters " + ids(metadata) + "; start their nodes, and"
                                + " replace the others (docs/operations/replace.md)"));
    }

    /// @throws RecoveryRejected if a node that holds data of this cluster runs, or might
    static void checkStopped(List<SurvivorDirectory> all, StoredMetadata metadata, List<LiveNodes.Found> found) {
        QuorumId own = all.getFirst().identity().quorum();
        List<LiveNodes.Found> members = new ArrayList<>();
        for (LiveNodes.Found node : found) {
            switch (node) {
                case LiveNodes.Found.Silent(NodeAddress at) ->
                    throw new RecoveryRejected("a process at " + at.address() + ", the address of node " + at.nodeId()
                            + ", accepts connections but does not identify itself; stop it, or pass --skip-probe if it"
                            + " is not a node of this cluster");
                case LiveNodes.Found.Member(NodeAddress at, QuorumId quorum, Optional<Uuid> directoryId) -> {
                    if (quorum.supersedes(own) || quorum.rivals(own)) {
                        throw new RecoveryRejected("the cluster was already recovered, and runs at " + at.address()
                                + "; start this node with an empty data directory to join it");
                    }
                    if (quorum.equals(own)
                            && directoryId.map(id -> isKnown(id, metadata)).orElse(true)) members.add(node);
                }
            }
        }
        if (members.isEmpty()) return;
        long runningVoters = members.stream()
                .filter(node -> ids(metadata).contains(node.at().nodeId()))
                .count();
        String running = members.stream()
                .map(node -> "node " + node.at().nodeId() + " at " + node.at().address())
                .collect(Collectors.joining(", ", "the cluster still runs: ", ". "));
        throw new RecoveryRejected(running
                + (isMajority(runningVoters + voterCount(all, metadata), metadata)
                        ? "No majority is lost, so start the stopped nodes instead"
                        : "Stop every surviving node, and pass each one's data directory with --data-dir"));
    }

    /// A node with a new, empty disk has a directory id that the metadata does not know.
    private static boolean isKnown(Uuid directoryId, StoredMetadata metadata) {
        return Stream.concat(
                        metadata.voters().stream().map(BootstrapNode::directoryId),
                        metadata.image().nodes().values().stream().map(NodeImage::directoryId))
                .anyMatch(directoryId::equals);
    }

    private static long voterCount(List<SurvivorDirectory> all, StoredMetadata metadata) {
        return metadata.voters().stream()
                .filter(voter -> all.stream()
                        .anyMatch(one -> one.identity().directoryId().equals(voter.directoryId())))
                .count();
    }

    private static boolean isMajority(long count, StoredMetadata metadata) {
        return count > metadata.voters().size() / 2;
    }

    private static List<Integer> ids(StoredMetadata metadata) {
        return metadata.voters().stream().map(BootstrapNode::id).toList();
    }
}
